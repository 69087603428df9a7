/** Starts and shares incidents. */
import {
  incidentIdOf,
  type IncidentLevel,
  newestIncidentEdition,
} from '../../../lib/incident-name.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { linkTo } from '../../route/address.ts';
import { can } from '../../route/capabilities.ts';
import { copyText } from '../../ui/clipboard.ts';
import { withLinkWarning } from '../../ui/link-warning.ts';
import { showNotice } from '../../ui/notices.svelte.ts';
import { play } from '../catalogue/state.svelte.ts';
import { prepareLesson } from '../library/prepare-lesson.ts';
import { fragmentOfLesson } from '../../route/incident-address.ts';
import { messages } from './messages.ts';

/** Returns a seed of six digits, which is easy to dictate. */
const drawSeed = (): string => String(100_000 + Math.floor(Math.random() * 900_000));

let nextSeed = drawSeed();

const nextIncident = (level: IncidentLevel): string =>
  incidentIdOf({ seed: nextSeed, level, edition: newestIncidentEdition });

/** Prepares the incident that `startRandomIncident` will open. Use it in an effect. */
export const prepareRandomIncident = (level: IncidentLevel): (() => void) | undefined =>
  prepareLesson(nextIncident(level));

export function startRandomIncident(level: IncidentLevel): void {
  void play(nextIncident(level));
  nextSeed = drawSeed();
}

/** Copies a link to the start of an incident, without the learner's work. */
export async function copyIncidentLink(id: string): Promise<void> {
  const page = linkTo(can.joinClass ? '?class' : '');
  const isCopied = await copyText(page + (fragmentOfLesson(id) ?? ''));
  const text = isCopied ? messages.current.linkCopied : i18n.current.shareInAddress;
  showNotice(withLinkWarning({ text, kind: 'good' }));
}
