/** Takes the history for a test from a session's timeline, and shows one of the test's runs as a branch. */
import type { Ms } from '../../kernel/index.ts';
import { revisionInputs } from '../../session/revision-input.ts';
import { inputsOf, nextInputTime } from '../../session/timeline-entry.ts';
import type { Timeline } from '../playback/timeline.ts';
import type { ExperimentRun, TestedHistory } from './tested-history.ts';

/** Returns undefined in a lesson, where experiments could give an answer away. */
export function testedHistory(timeline: Timeline, now: Ms): TestedHistory | undefined {
  const { world, seed, epoch, lesson, current } = timeline;
  if (lesson !== undefined) return undefined;
  const { book } = current;
  const inputs = inputsOf(current.inputs.slice(0, timeline.entryCountAt(now)));
  // The experiments continue the history, so they follow the current revision.
  const at = nextInputTime(Math.max(now, inputs.at(-1)?.at ?? 0));
  const revision = revisionInputs({ book, inputs }).map((input) => ({ at, input }));
  return { world, seed, epoch, book, inputs: [...inputs, ...revision], until: at };
}

/**
 * Makes a run the current branch. Returns false if the history is from another session.
 * @param left where the user is now.
 */
export function startExperimentBranch(
  timeline: Timeline,
  { history, run, name }: { history: TestedHistory; run: ExperimentRun; name: string },
  left: { readonly at: Ms; readonly isPlaying: boolean },
): boolean {
  if (timeline.lesson !== undefined || !timeline.hasSameWorld(history)) return false;
  const { at, isPlaying } = timeline.current.experiment ?? left;
  const own = timeline.ownBranch;
  timeline.switchTo(own);
  timeline.startBranch([...history.inputs, ...run.inputs], run.until);
  const { current } = timeline;
  // With the same object, the checkpoints stay usable.
  const hasSameBook = JSON.stringify(own.book) === JSON.stringify(history.book);
  current.book = hasSameBook ? own.book : history.book;
  current.experiment = { name, original: own.id, isChanged: false, at, isPlaying };
  return true;
}
