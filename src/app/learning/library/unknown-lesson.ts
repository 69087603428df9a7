/** Handles an address that names a lesson which this release does not have. */
import { newestIncidentEdition, parseIncidentId } from '../../../lib/incident-name.ts';
import { lessonInAddress, navigate } from '../../route/address.ts';
import { invalidIncidentId } from '../../route/incident-address.ts';
import { messages as onCall } from '../on-call/messages.ts';
import { library } from '../packs/library.svelte.ts';
import { hasTask } from '../practice/library.ts';
import { hasLesson } from './lessons.ts';
import type { Notice } from '../../ui/notice.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { downloadNewerRelease } from '../../updates/newer-release.ts';
import { saveAndReload } from '../../updates/save-and-reload.ts';

/**
 * Reloads the page if a newer release has been published, and otherwise returns the notice to show.
 * Returns undefined if the lesson exists, or may exist in files that cannot be downloaded.
 */
export async function handleUnknownLesson(id: string): Promise<Notice | undefined> {
  if (id === invalidIncidentId) {
    const action = { text: onCall.current.choose, run: () => navigate('#on-call') };
    return { text: `${onCall.current.badLink} ${onCall.current.seedRule}`, kind: 'bad', action };
  }
  const incident = parseIncidentId(id);
  if (incident && incident.edition <= newestIncidentEdition) return undefined;
  if (hasLesson(id) || (await hasTask(id).catch(() => true))) return undefined;
  if ((await downloadNewerRelease()) && lessonInAddress() === id) {
    const problem = await saveAndReload();
    if (problem !== undefined) return problem;
    // Going on would replace the lesson in the address before the page is unloaded.
    await new Promise(() => undefined);
  }
  if (incident) return { text: onCall.current.newerEdition, kind: 'bad' };
  const problem = library.problems.find((text) => text.includes(id)) ?? library.problems.at(-1);
  if (problem !== undefined) return { text: problem, kind: 'bad' };
  const action = { text: i18n.current.browseLessons, run: () => navigate('#lessons') };
  return { text: i18n.current.unknownLesson(id.slice(0, 60)), kind: 'bad', action };
}
