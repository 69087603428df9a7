/** Starts and shares incidents. */
import {
  incidentIdOf,
  type IncidentLevel,
  newestIncidentEdition,
} from '../../../lib/incident-name.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { isInClass } from '../../state/page-mode.ts';
import { world } from '../../state/world.svelte.ts';
import { copyText } from '../../ui/clipboard.ts';
import { play } from '../catalogue/state.svelte.ts';
import { fragmentOfLesson } from './incident-address.ts';
import { messages } from './messages.ts';

/** Opens an incident with a seed of six digits, which is easy to dictate. */
export function startRandomIncident(level: IncidentLevel): void {
  const seed = String(100_000 + Math.floor(Math.random() * 900_000));
  void play(incidentIdOf({ seed, level, edition: newestIncidentEdition }));
}

/** Copies a link to the start of an incident, without the learner's work. */
export async function copyIncidentLink(id: string): Promise<void> {
  const page = location.origin + location.pathname + (isInClass() ? '?class' : '');
  const isCopied = await copyText(page + (fragmentOfLesson(id) ?? ''));
  world.notify(isCopied ? messages.current.linkCopied : i18n.current.shareInAddress, 'good');
}
