/** Solves a lesson, challenge, task, drill or incident with its first solution. */
import { descriptions } from '../../src/cli/descriptions.ts';
import { contentsOf } from '../../src/cli/lesson/folder.ts';
import { practiceIn } from '../../src/cli/lesson/practice.ts';
import { Learner } from '../../src/lesson/check/learner.ts';
import { playSolution } from '../../src/lesson/check/play-solution.ts';
import { Candidate } from '../../src/lesson/exam/check/candidate.ts';
import { isPractice, taskNameOf } from '../../src/lesson/exam/check/check-practice.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { readTaskToCheck } from '../../src/lesson/exam/read/read-task.ts';
import { causesOf, drawVariants, readEditions } from '../../src/lesson/incident/editions.ts';
import { Problems } from '../../src/lesson/read/problems.ts';
import { solvedStepsOf } from '../../src/lesson/results/result.ts';
import { incidentIdOf } from '../../src/lib/incident-name.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { migrateSession } from '../../src/worker/sessions/migrate-session.ts';
import { withSavedState } from '../../src/worker/sessions/with-saved-state.ts';
import {
  lessonsFolder,
  markOfScore,
  readLessonFile,
  readSource,
  type SolvedResult,
} from './solved-results.ts';

/** The time that a learner takes to hand in a solved lesson. */
const handInMs = 2_000;

const editions = readEditions(readLessonFile, new Problems());
const variants = editions.at(-1) ?? [];

/** Returns names such as `lessons/helm`, `tasks/drain-a-node` and `incidents/CAUSE`. */
export function listEntries(): string[] {
  const { lessons, challenges } = contentsOf(lessonsFolder);
  return [
    // A sandbox has nothing to solve.
    ...lessons
      .filter((id) => readSource(id).lesson.kind !== 'sandbox')
      .map((id) => `lessons/${id}`),
    ...challenges.map((id) => `challenges/${id}`),
    ...practiceIn(lessonsFolder).filter((entry) => !entry.startsWith('exams/')),
    ...causesOf(variants).map((cause) => `incidents/${cause}`),
  ];
}

/** Throws unless the solution earns the full mark. */
export function solve(entry: string): SolvedResult {
  const [kind, id = ''] = entry.split('/');
  const result = isPractice(entry)
    ? solveTask(entry)
    : solveLesson(kind === 'incidents' ? incidentWith(id) : id);
  const { engine } = migrateSession(
    result,
    (history) => new HeadlessEngine({ ...history, descriptions }),
  );
  engine.advance(result.until);
  const { record } = withSavedState(result, engine);
  if (record === undefined) throw new Error('the session has no record');
  // The final objects would be most of the file, and no mark depends on them.
  const { end: _, ...withoutEnd } = record;
  return { ...result, record: withoutEnd };
}

function solveLesson(id: string): SolvedResult {
  const source = readSource(id);
  const learner = new Learner(source.lesson);
  const [solution = ''] = Object.keys(source.proofs.solutions);
  if (learner.setUp()) playSolution(source, solution, learner, { number: 0, isCurious: false });
  learner.wait(handInMs);
  const solved = solvedStepsOf(learner.view);
  if (solved.length < source.lesson.steps.length)
    throw new Error(`the solution solves only ${solved.length} steps`);
  return { mark: { solved }, ...learner.session };
}

function solveTask(entry: string): SolvedResult {
  const { task, solutions } = valueOf(
    readTaskToCheck(readLessonFile, { ...taskNameOf(entry), seed: 1 }),
  );
  const candidate = new Candidate(task);
  if (!candidate.setUp()) throw new Error('the setup fails');
  candidate.logIn();
  candidate.act(solutions[0]?.actions ?? []);
  const { session } = candidate;
  const score = candidate.handIn();
  if (score.points < task.points) throw new Error(`the solution earns only ${score.points} points`);
  return { mark: markOfScore(score), ...session };
}

/** Returns the lesson id of the first numbered incident that has only this cause. */
function incidentWith(cause: string): string {
  for (let seed = 1; ; seed++) {
    const name = { seed: String(seed), level: 1, edition: editions.length } as const;
    if (drawVariants(variants, name)[0]?.cause === cause) return incidentIdOf(name);
  }
}
