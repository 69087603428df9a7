/** The workloads that went past a limit of Kubarium, each with the input that started it. */
import type { RunawayOrigin } from '../../host/notes/note-record.ts';
import type { Ms } from '../../kernel/index.ts';
import { isMove, type TimelineEntry } from '../../session/timeline-entry.ts';
import { describeInput } from '../../world/inputs/input.ts';
import type { Runaway } from '../protocol.ts';
import type { Timeline } from './timeline.ts';

/** Receives a runaway from any engine of a session. `causeAt` is the time of the action that started it. */
export type RunawayListener = (origin: RunawayOrigin, foundAt: Ms, causeAt: Ms) => void;

/** An action is recorded at most this long after its input. */
const maxLagMs = 1_000;

export class Runaways {
  private readonly timeline: Timeline;
  /** By the input that started them, so that a runaway holds on each branch that has its input. */
  private readonly byInput = new Map<TimelineEntry, Runaway>();

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  /** Keeps a runaway if the user can undo its cause. A lesson's setup cannot be undone. */
  readonly add: RunawayListener = ({ workload }, foundAt, causeAt) => {
    const entry = this.timeline.lastUndoable(causeAt);
    if (entry === undefined || isMove(entry) || causeAt - entry.at > maxLagMs) return;
    if (this.byInput.has(entry)) return;
    this.byInput.set(entry, {
      workload,
      foundAt,
      inputAt: entry.at,
      what: describeInput(entry.input),
    });
  };

  /** Returns the latest runaway of the current branch that was found by a time. */
  latestAt(now: Ms): Runaway | undefined {
    if (this.byInput.size === 0) return undefined;
    const { inputs } = this.timeline.current;
    return [...this.byInput].findLast(
      ([entry, { foundAt }]) => foundAt <= now && inputs.includes(entry),
    )?.[1];
  }
}
