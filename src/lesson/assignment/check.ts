/** Checks an assignment by playing it as a learner would get it. */
import { Learner } from '../check/learner.ts';
import type { Lesson, SetupAction } from '../lesson.ts';
import { createPack, readPack } from '../pack.ts';
import { formatProblem, type LessonSource, readLesson } from '../read/index.ts';
import { maxPointsOf } from '../results/points.ts';
import { type Assignment, setupOf, solutionOf, stepIdOf, writeLesson } from './assignment.ts';

export type AssignmentProblem =
  | { readonly type: 'setup-unfinished' | 'solved-by-waiting' | 'points-by-waiting' | 'not-solved' }
  /** The pack is not valid, for example because it is too large. */
  | { readonly type: 'invalid'; readonly detail: string }
  | { readonly type: 'cannot-repeat' | 'generated-name' | 'never-ends'; readonly action: string }
  | { readonly type: 'command-failed'; readonly action: string; readonly output: string };

export interface Verdict {
  /** Set if there is no problem. `pack` is the text that learners get. */
  readonly lesson?: { readonly id: string; readonly pack: string; readonly maxPoints: number };
  readonly problems: readonly AssignmentProblem[];
  /** By step and id, if the setup has finished. */
  readonly goals: readonly Readonly<
    Record<string, { isMetAtStart: boolean; isMetBySolution: boolean }>
  >[];
}

/** How long a learner does nothing: longer than the eviction of a failed node's Pods takes. */
const idleMs = 7 * 60_000;
const exitMark = '#exit-status';

export function checkAssignment(assignment: Assignment): Verdict {
  const refuse = (...problems: AssignmentProblem[]): Verdict => ({ problems, goals: [] });
  const unrepeatable = [
    ...assignment.start,
    ...assignment.steps.flatMap(({ solution }) => solution),
  ].flatMap(({ repeat, label: action }): AssignmentProblem[] =>
    repeat === 'unsupported'
      ? [{ type: 'cannot-repeat', action }]
      : repeat === 'generated-name'
        ? [{ type: repeat, action }]
        : [],
  );
  if (unrepeatable.length > 0) return refuse(...unrepeatable);
  const { id, read } = writeLesson(assignment);
  const { value: source, problems: errors } = readLesson(read, id);
  if (source === undefined)
    return refuse({ type: 'invalid', detail: errors.map(formatProblem)[0] ?? '' });
  const pack = `${JSON.stringify(createPack(read, [id]), null, 1)}\n`;
  const contents = readPack(pack);
  if ('problem' in contents) return refuse({ type: 'invalid', detail: contents.problem });
  const { lesson } = contents.lessons[0] as LessonSource;

  const first = new Learner(withExitMarks(lesson));
  if (!first.setUp()) return refuse({ type: 'setup-unfinished' });
  const problems = failedCommands(assignment, first.printed);
  if (problems.length > 0) return refuse(...problems);

  /** Plays the solution of a step. */
  const solve = (learner: Learner, index: number): AssignmentProblem | undefined => {
    learner.begin(stepIdOf(index));
    const actions = source.proofs.solutions['teacher']?.[stepIdOf(index)] ?? [];
    const stuck = actions.findIndex((action) => !learner.act([action]));
    if (stuck >= 0)
      return {
        type: 'never-ends',
        action: solutionOf(assignment, index)[stuck]?.action?.label ?? '',
      };
    return learner.until(() => learner.isSolved, idleMs) ? undefined : { type: 'not-solved' };
  };
  const learnerAt = (index: number): Learner => {
    const learner = new Learner(lesson);
    learner.setUp();
    for (let earlier = 0; earlier < index; earlier++) solve(learner, earlier);
    return learner;
  };

  const solver = learnerAt(0);
  const goals = assignment.steps.map((step, index) => {
    const idle = index === 0 ? first : learnerAt(index);
    const free = waitingProblem(idle, stepIdOf(index));
    const found = [free, solve(solver, index)].filter((each) => each !== undefined);
    problems.push(...found.filter(({ type }) => !problems.some((known) => known.type === type)));
    return Object.fromEntries(
      step.goals.map(({ goal }) => [
        goal.id,
        { isMetAtStart: isMet(idle, goal.id), isMetBySolution: isMet(solver, goal.id) },
      ]),
    );
  });
  const made = { id, pack, maxPoints: maxPointsOf(lesson) };
  return { ...(problems.length === 0 && { lesson: made }), problems, goals };
}

const isMet = ({ view }: Learner, id: string): boolean =>
  view.goals.some((goal) => goal.id === id && goal.isMet);

/** Begins a step and does nothing. */
function waitingProblem(idle: Learner, step: string): AssignmentProblem | undefined {
  const before = idle.view.grade?.points;
  idle.begin(step);
  if (idle.until(() => idle.isSolved, idleMs)) return { type: 'solved-by-waiting' };
  return idle.view.grade?.points === before ? undefined : { type: 'points-by-waiting' };
}

/** Returns the lesson with a setup that prints the exit status of each command. */
function withExitMarks(lesson: Lesson): Lesson {
  const run = (lesson.setup.run ?? []).flatMap((action): SetupAction[] =>
    'command' in action ? [action, { command: `echo "${exitMark} $?"` }] : [action],
  );
  return { ...lesson, setup: { ...lesson.setup, run } };
}

/** Returns the commands of the setup that fail, although they succeeded for the teacher. */
function failedCommands({ start }: Assignment, printed: string): AssignmentProblem[] {
  const commands = setupOf(start).filter(({ written }) => typeof written === 'string');
  const pieces = printed.split(new RegExp(`${exitMark} (\\d+)\n`));
  return commands.flatMap(({ action }, i) => {
    const [output = '', status = '0'] = pieces.slice(2 * i);
    if (status === '0' || action === undefined || action.hasFailed) return [];
    const last = output.trim().split('\n').at(-1) ?? '';
    return [{ type: 'command-failed', action: action.label, output: last.slice(0, 300) } as const];
  });
}
