/** Decides where a history of an earlier release starts to follow the current revision. */
import type { RecordedChoices } from '../kernel/index.ts';
import { currentRevision, revisionOf } from '../lib/corrections.ts';
import type { Input } from '../world/inputs/input.ts';
import { isMove, type TimelineEntry } from './timeline-entry.ts';

interface History {
  readonly book?: RecordedChoices | undefined;
  /** The entries before the new input. */
  readonly inputs: readonly TimelineEntry[];
}

const revisionIn = (entry: TimelineEntry | undefined): number | undefined =>
  entry && !isMove(entry) && entry.input.type === 'revision' ? entry.input.revision : undefined;

export const isRevisionInput = (entry: TimelineEntry | undefined): boolean =>
  revisionIn(entry) !== undefined;

/** Returns what to enter just before a history's next input, at the same time: one input, or none. */
export function revisionInputs({ book, inputs }: History): Input[] {
  const isCurrent =
    revisionOf(book) >= currentRevision ||
    inputs.some((entry) => (revisionIn(entry) ?? 0) >= currentRevision);
  return isCurrent ? [] : [{ type: 'revision', revision: currentRevision }];
}

/** Whether an entry acts on the world. A page that only shows a session also enters widths and goals' requests. */
export const continuesHistory = (entry: TimelineEntry): boolean =>
  isMove(entry)
    ? entry.move.do === 'setup'
    : entry.input.type !== 'resize' && entry.input.type !== 'goal-request';
