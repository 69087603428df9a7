/** Tidies the stores, and shows their problems. */
import { can } from '../../route/capabilities.ts';
import { pruneSessions } from '../../session/prune.ts';
import { sessionParts } from '../../state/parts.ts';
import { saver } from '../../state/sessions/saver.ts';
import { storageMessages } from '../../storage/messages.ts';
import type { StorageProblem } from '../../storage/problems.ts';
import { notify } from '../../ui/notices.svelte.ts';

const PRUNE_AFTER_MS = 20_000;

export function startUpkeep(): void {
  setTimeout(() => void pruneSessions().catch(() => undefined), PRUNE_AFTER_MS);
}

export async function showProblem(problem: StorageProblem): Promise<void> {
  // Many browsers block storage in every frame, where the host page records the progress.
  if (problem === 'blocked' && !can.keepResults) return;
  // A first visit has nothing to lose yet.
  if (problem === 'blocked') await saver.worked;
  const { problems, exportProgress: text } = storageMessages.current;
  const run = (): void => void sessionParts.current.exportProgress();
  notify(problems[problem], 'bad', { text, run });
}
