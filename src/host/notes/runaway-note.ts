/** The notes about a workload that has gone past a limit of Kubarium. */
import type { Site } from '../../kernel/index.ts';
import { formatNote } from '../../lib/notes/format.ts';
import type { ConsoleNoteRecord, RunawayOrigin } from './note-record.ts';

export type RunawayNoteId = 'slowedWorkload' | 'processLimit' | 'unschedulablePods';

/** Shows a note once for each workload. The page also offers to go back to before the workload began. */
export function showRunawayNote(site: Site, id: RunawayNoteId, runaway: RunawayOrigin): void {
  const text = formatNote(id, { workload: runaway.workload });
  site.report({ type: 'console-note', id, text, runaway } satisfies ConsoleNoteRecord);
}
