/** Gate G17: no step is a dead end. It is outside `lesson/check` because it runs the director's code. */
import type { Descriptions } from '../../api/open-api.ts';
import { adminRequests } from '../../lesson/check/admin-requests.ts';
import type { Findings } from '../../lesson/check/findings.ts';
import { distinctSolutions, type Solutions } from '../../lesson/course.ts';
import type { Step } from '../../lesson/lesson.ts';
import { solutionsOf } from '../../lesson/page-parts.ts';
import type { LessonSource } from '../../lesson/read/index.ts';
import { beginMove } from '../../lesson/results/editions.ts';
import { solvedStepsOf } from '../../lesson/results/result.ts';
import { goalTimeoutMs } from '../../lesson/solution-limits.ts';
import type { HomeFile } from '../../lib/file-import.ts';
import { usersManifests } from '../../session/migration/saved-state.ts';
import { restoreOf } from '../../session/own-work.ts';
import { homeFilesOf, readFileAt } from '../../views/queries/console-queries.ts';
import { type Input, worldByName } from '../../world/index.ts';
import { unlimited } from '../engine.ts';
import { Timeline } from '../playback/timeline.ts';
import { EarnedSteps, replayAttempt } from './earned-steps.ts';
import { inCopyFolder } from '../../lib/copy-folders.ts';
import { type PlayContext, SolutionPlayer } from './solution-player.ts';
import { buildWorkingCluster, playSteps } from './working-cluster.ts';
import { finish } from '../../lib/work.ts';

export function checkRestore(
  source: LessonSource,
  findings: Findings,
  descriptions: () => Descriptions,
): void {
  const check = new RestoreCheck(source, findings, descriptions);
  if (check.restoreEachStep()) check.showEachSolution();
}

class RestoreCheck {
  private readonly source: LessonSource;
  private readonly findings: Findings;
  private readonly context: PlayContext;
  private readonly solutions: Solutions;
  private readonly earned = new EarnedSteps();
  /** The solution that has built the last step's cluster and solved that step. */
  private proven: Solutions[number] | undefined;

  constructor(source: LessonSource, findings: Findings, descriptions: () => Descriptions) {
    this.source = source;
    this.findings = findings;
    this.context = { lesson: source.lesson, descriptions, limits: () => unlimited };
    this.solutions = solutionsOf(source);
  }

  /** Plays a learner who breaks the cluster in every step, and then solves it on a working one. */
  restoreEachStep(): boolean {
    const { lesson } = this.source;
    let player = this.newPlayer(0);
    finish(player.setUp());
    for (const step of lesson.steps) {
      finish(player.prepare(step));
      finish(player.move(beginMove(lesson, step.id)));
      const next = this.restoreAndSolve(player, step);
      if (typeof next === 'string') return this.report(step, next);
      player = next;
    }
    // Each attempt is a world of its own, so only the longest is replayed.
    const attempt = restoreOf(player.timeline.current.inputs)?.move.attempts?.at(-1);
    const last = lesson.steps.findLast(({ id }) => player.view.earned?.includes(id));
    if (!attempt || !last || finish(replayAttempt(attempt, this.context)).includes(last.id))
      return true;
    return this.report(last, 'a replay does not confirm that it was solved');
  }

  /** Show me plays a step after the earlier steps of the same solution, so one play proves them all. */
  showEachSolution(): void {
    const { lesson, proofs } = this.source;
    for (const [number, solution] of this.solutions.entries()) {
      const count =
        1 +
        lesson.steps.findLastIndex(({ id }) =>
          distinctSolutions(this.solutions, id).includes(solution),
        );
      if (count === 0 || solution === this.proven) continue;
      const player = this.newPlayer(number);
      const played = finish(playSteps(player, count, solution, proofs.waits, this.context));
      const step = lesson.steps[Math.max(0, played)];
      const name = Object.keys(proofs.solutions)[number];
      if (played < count && step !== undefined)
        this.report(
          step,
          `Show me does not solve it with solution "${name}"${missedGoals(player)}`,
        );
    }
  }

  /** Returns the player of the working cluster, or what went wrong. */
  private restoreAndSolve(left: SolutionPlayer, step: Step): SolutionPlayer | string {
    const { earned, solutions, context } = this;
    const { waits } = this.source.proofs;
    const { timeline, engine } = left;
    deleteObjects(left);
    const damaged = damageFiles(left, step);
    const before = solvedStepsOf(left.view);
    const built = finish(
      buildWorkingCluster({ timeline, engine, earned }, { solutions, waits }, context),
    );
    if (built === undefined)
      return 'no solution builds a working cluster on which it begins unsolved';
    const { player, solution, copies } = built;
    player.engine.lesson?.setEarned(finish(earned.verify(player.timeline.current.inputs, context)));
    if (solvedStepsOf(player.view).join() !== before.join())
      return 'a working cluster changes which steps count as solved';
    const lost = damaged.find(({ path, text }) => {
      const moved = copies.find((each) => each.path === path && each.of === 'learner');
      return readFileAt(player.engine, moved?.copy ?? path) !== text;
    });
    if (lost !== undefined) return `a working cluster loses the learner's ${lost.path}`;
    this.proven = solution;
    return finish(player.solve(step, solution[step.id] ?? [], goalTimeoutMs(waits, step.id)))
      ? player
      : `the solution does not solve it on a working cluster${missedGoals(player)}`;
  }

  private newPlayer(number: number): SolutionPlayer {
    const { name, seed } = this.source.lesson.world;
    return new SolutionPlayer(
      Timeline.fresh(name, seed, worldByName(name)?.openAt ?? 0),
      this.context,
      number,
    );
  }

  private report({ id }: Step, cause: string): false {
    const { places, lesson } = this.source;
    const place = places.get(id) ??
      places.get('id') ?? { file: `${lesson.id}/lesson.yaml`, line: 1 };
    this.findings.report('G17', place, `step "${id}": ${cause}`);
    return false;
  }
}

/** Deletes the objects that the setups and the earlier steps have created. */
function deleteObjects(player: SolutionPlayer): void {
  const { engine } = player;
  const client = {
    world: engine.world,
    state: engine.observer.cluster,
    enter: (input: Input): void => finish(player.user.enter(input)),
  };
  for (const object of usersManifests(engine))
    adminRequests(client, object.cluster)('DELETE', object, undefined);
  finish(player.user.wait(1_000));
}

/** Overwrites the visible files of the home folder, and adds one. Returns them. */
function damageFiles(player: SolutionPlayer, { id }: Step): readonly HomeFile[] {
  const paths = homeFilesOf(player.engine)
    .map(({ path }) => path)
    .filter((path) => !/(^|\/)\.|\/$/.test(path) && !inCopyFolder.test(path));
  const files = [...paths, `notes-on-${id}.txt`].map((path) => ({
    path,
    text: `[damaged in ${id}\n`,
  }));
  finish(player.user.enter({ type: 'files', files }));
  return files;
}

function missedGoals({ view }: SolutionPlayer): string {
  const missed = view.goals.filter(({ isMet }) => !isMet).map(({ id }) => id);
  return missed.length === 0 ? '' : `: it misses ${missed.join(', ')}`;
}
