/** Looks after the stores once the learner has work to lose. Before that, nothing covers the page. */
import { i18n } from '../locales/i18n.svelte.ts';
import { pruneSessions } from '../session/prune.ts';
import { isEmbedded } from '../state/page-mode.ts';
import { world } from '../state/world.svelte.ts';
import { watchProblems } from './problems.ts';

const PRUNE_AFTER_MS = 20_000;

export function startUpkeep(): void {
  setTimeout(() => void pruneSessions().catch(() => undefined), PRUNE_AFTER_MS);
  void navigator.storage?.persist?.().catch(() => undefined);
  if (!isEmbedded())
    watchProblems(() => world.notify(i18n.current.saveFailed, 'bad', world.exportAction));
}
