/** Builds a working cluster for a step: a new world, on which a solution solves the earlier steps. */
import type { LessonModule, Solutions } from '../../lesson/course.ts';
import { beginMove, lessonInEdition } from '../../lesson/results/editions.ts';
import { goalTimeoutMs } from '../../lesson/solution-limits.ts';
import { inputsOf } from '../../session/timeline-entry.ts';
import { homeFilesOf } from '../../views/queries/console-queries.ts';
import { mainTerminal } from '../../world/index.ts';
import type { Engine } from '../engine.ts';
import type { Timeline } from '../playback/timeline.ts';
import type { RestoreRequest } from '../protocol.ts';
import type { EarnedSteps } from './earned-steps.ts';
import { type FileCopy, keepFiles } from './kept-files.ts';
import { type PlayContext, SolutionPlayer } from './solution-player.ts';
import { fileUse } from './file-use.ts';
import { isOutdated } from '../../lesson/lesson-world.ts';
import { withEarlierValues } from '../../lesson/earlier-values.ts';
import { releaseOfWorld } from '../../lib/kubernetes/world-name.ts';
import type { Work } from '../../lib/work.ts';

type Solution = Solutions[number];

/** The branch that the learner leaves. It is only read. */
interface LeftBranch {
  readonly timeline: Timeline;
  readonly engine: Engine;
  readonly earned: EarnedSteps;
}

interface BuildContext extends PlayContext {
  /** Receives the number of steps that have been played. */
  readonly onProgress?: (steps: number) => void;
}

export interface WorkingCluster {
  /** Its engine and timeline, at the beginning of the step. */
  readonly player: SolutionPlayer;
  readonly solution: Solution;
  readonly copies: readonly FileCopy[];
}

/**
 * Uses the first solution that reaches the current step. Returns undefined if none does. An outdated
 * session gets a cluster of the lesson's release. Its demonstration is a branch and cannot, so that
 * is only built if the solution also works on the session's release.
 */
export function* buildWorkingCluster(
  { timeline, engine, earned }: LeftBranch,
  { solutions, waits, shown }: RestoreRequest,
  given: BuildContext,
): Work<WorkingCluster | undefined> {
  const written = given.lesson.world;
  const isShown = shown !== undefined;
  const isOld = isOutdated(timeline.world, written);
  const world = isOld && !isShown ? written.name : timeline.world;
  const view = engine.lesson?.view;
  const taken = lessonInEdition(given.lesson, view?.lessonEdition);
  const lesson = withEarlierValues(taken, written, releaseOfWorld(world));
  const context = { ...given, lesson };
  const index = lesson.steps.findIndex(({ id }) => id === view?.step);
  const step = lesson.steps[index];
  if (view === undefined || step === undefined) return undefined;
  const { seed, epoch } = timeline;
  const moves = [earned.carry(timeline.session(), view), beginMove(lesson, step.id)];
  if (isShown) moves.push({ do: 'show' });
  const own = isShown ? [] : homeFilesOf(engine);
  const resize = inputsOf(timeline.current.inputs).findLast(
    ({ input }) => input.type === 'resize' && input.terminal === mainTerminal,
  );
  for (const [number, solution] of (solutions.length > 0 ? solutions : [{}]).entries()) {
    if (isShown && number !== shown) continue;
    const newPlayer = (): SolutionPlayer =>
      new SolutionPlayer({ world, seed, epoch }, context, number);
    if (isShown && isOld) {
      const trial = { ...context, onProgress: () => context.onProgress?.(0) };
      if ((yield* playSteps(newPlayer(), index + 1, solution, waits, trial)) <= index) continue;
    }
    // If the learner's files alone solve the step, the second round moves them all aside.
    for (const use of [fileUse(lesson, index, solution), undefined]) {
      const player = newPlayer();
      const played = yield* playSteps(player, index, solution, waits, context);
      if (played < index || !(yield* player.prepare(step))) break;
      const working = homeFilesOf(player.engine);
      // A file that differs only by its earlier image tags has none of the learner's work.
      const earlier = withEarlierValues(working, written, releaseOfWorld(timeline.world));
      const changed = own.filter(
        ({ path, text }) => !earlier.some((file) => file.path === path && file.text === text),
      );
      const { files, copies } = keepFiles(changed, working, use);
      if (files.length > 0) yield* player.user.enter({ type: 'files', files });
      if (resize !== undefined) yield* player.user.enter(resize.input);
      yield* player.user.wait(reportMs);
      yield* player.move(...moves);
      if (player.isSolved) continue;
      // A demonstration acts at once, but its solution was checked after this pause.
      if (isShown) yield* player.user.wait(player.readingMs);
      return { player, solution, copies };
    }
  }
  return undefined;
}

/** The simulated ms in which goals learn of the copied files. */
const reportMs = 100;

/** Plays a lesson's first `count` steps. Returns how many were solved, or -1 if its setup failed. */
export function* playSteps(
  player: SolutionPlayer,
  count: number,
  solution: Solution,
  waits: LessonModule['waits'],
  { lesson, onProgress }: BuildContext,
): Work<number> {
  onProgress?.(0);
  if (!(yield* player.setUp())) return -1;
  for (const [index, step] of lesson.steps.slice(0, count).entries()) {
    if (!(yield* player.prepare(step))) return index;
    yield* player.move(beginMove(lesson, step.id));
    const actions = solution[step.id] ?? [];
    if (!(yield* player.solve(step, actions, goalTimeoutMs(waits, step.id)))) return index;
    onProgress?.(index + 1);
  }
  return count;
}
