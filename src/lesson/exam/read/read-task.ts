/** Reads a task of an exam or a drill of the daily review, with the names and numbers of a seed. */
import type { Unfrozen } from '../../frozen/frozen-file.ts';
import { type EntryName, sourcePath } from '../../frozen/frozen-index.ts';
import { type FrozenRelease, joinHistory } from '../../frozen/history.ts';
import type { Lesson } from '../../lesson.ts';
import { readBlocks, readParagraph } from '../../read/blocks.ts';
import { earlierGoalKey } from '../../read/earlier-goals.ts';
import { Problems, type SourceLocation } from '../../read/problems.ts';
import { type Proofs, readWaivers } from '../../read/proofs.ts';
import type { ParseResult } from '../../read/read-lesson.ts';
import { readSyllabus } from '../../read/syllabus.ts';
import { openText, type ReadFile } from '../../read/text.ts';
import type { YamlPart } from '../../read/yaml-part.ts';
import type { Block, LessonWords } from '../../words.ts';
import { type ChosenCause, chooseCause } from '../causes/choose-cause.ts';
import { frozenEditionsOf, frozenNamesOf, frozenStepOf } from '../causes/frozen-causes.ts';
import { conditionSetup } from '../condition-setup.ts';
import { allConditions } from '../conditions.ts';
import { drillSet, lessonIdOfTask, type Task, type TaskName, taskStep } from '../exam.ts';
import { readTaskDocs } from './task-docs.ts';
import {
  checkVariablesKept,
  frozenTaskEditions,
  ownTaskEditions,
  type TaskEdition,
} from './task-editions.ts';
import type { ParsedGoal } from './task-goal.ts';
import { readTaskSetup, setupKeys } from './task-setup.ts';
import { drawerOf, parseTemplate, type Template } from './variables.ts';
import type { LessonLanguage } from '../../../lib/languages.ts';
import { readWorld, worldKeys } from '../../read/world-part.ts';

/** An action of a solution or a wrong attempt. */
export type TaskAction = { readonly command: string } | { readonly waitMs: number };

/** Actions, and the points that they must earn. */
export interface TaskAttempt {
  readonly name: string;
  readonly place: SourceLocation;
  readonly actions: readonly TaskAction[];
  readonly points: number;
  /** Whether it may also earn fewer points. A cause's wrong attempt states none of its own. */
  readonly mayEarnLess?: boolean;
}

/** A task with its tests and source locations. */
export interface TaskSource {
  readonly task: Task;
  /** Set if the seed has chosen a cause. */
  readonly cause: Pick<ChosenCause, 'name' | 'seeds'> | undefined;
  readonly solutions: readonly TaskAttempt[];
  readonly wrong: readonly TaskAttempt[];
  /** Follows the first solution. */
  readonly undo: TaskAttempt | undefined;
  /** The breaches of house rules that the parser found. */
  readonly breaches: Problems['breaches'];
  readonly waivers: Proofs['waivers'];
  readonly places: ReadonlyMap<string, SourceLocation>;
  /** Set if it differs from its frozen releases. */
  readonly unfrozen: Unfrozen | undefined;
}

const entryOf = ({ set, id }: Pick<TaskName, 'set' | 'id'>): EntryName =>
  `${set === drillSet ? 'drills' : 'tasks'}/${id}`;

export const taskFile = (name: Pick<TaskName, 'set' | 'id'>): string => sourcePath(entryOf(name));

export function readTask(read: ReadFile, name: TaskName): ParseResult<TaskSource> {
  const problems = new Problems();
  const file = taskFile(name);
  const draw = drawerOf(file, name.seed);
  const template = parseTemplate(file, openText(read, file, problems) ?? '{}', draw, problems);
  for (const [placeholder, part] of template.unused)
    part.reportBreach(`${placeholder} is not used`);
  if (problems.found.length > 0) return { problems: problems.found };
  const cause =
    name.set === drillSet ? undefined : chooseCause(read, template.written, name.seed, problems);
  if (problems.found.length > 0) return { problems: problems.found };
  const complete = cause ? { ...template, written: cause.whole, filled: cause.whole } : template;
  const value = parseTask(complete, name, cause, problems, (lessonId) => {
    const frozen = frozenTaskEditions(read, entryOf(name), draw, lessonId, problems);
    return cause ? frozenEditionsOf(cause, frozen) : frozen;
  });
  return problems.found.length > 0 ? { problems: problems.found } : { value, problems: [] };
}

/** Reads a task as the checker plays it. One with `docs` is written for exam conditions. */
export function readTaskToCheck(read: ReadFile, name: TaskName): ParseResult<TaskSource> {
  const relaxed = readTask(read, name);
  const hasDocs = (relaxed.value?.task.docs.length ?? 0) > 0;
  return hasDocs ? readTask(read, { ...name, conditions: allConditions }) : relaxed;
}

function parseTask(
  template: Template,
  name: TaskName,
  cause: ChosenCause | undefined,
  problems: Problems,
  readFrozen: (lessonId: string) => FrozenRelease<TaskEdition>[],
): TaskSource {
  const whole = template.filled;
  const fields = whole.fields(
    [...(['minutes', 'lesson', 'title', 'text', 'goals', 'explanation'] as const), 'solutions'],
    [
      ...setupKeys,
      ...worldKeys,
      'vary',
      'wrong',
      'undo',
      'bullets',
      'world',
      'host',
      'docs',
      'repair',
      'wait',
      'waive',
      'earlierGoals',
    ],
  );
  const places = new Map<string, SourceLocation>([['world', whole.place]]);
  for (const [key, part] of whole.entries()) places.set(key, part.place);
  for (const key of ['setup', 'until', 'wrong']) places.set(key, places.get(key) ?? whole.place);
  for (const key of Object.keys(cause?.names ?? {})) places.set(`names/${key}`, whole.place);
  for (const key of ['vary', 'undo'] as const)
    if (!cause && fields[key] === undefined) whole.reportBreach(`the file needs "${key}"`);
  if (name.set === drillSet) fields.docs?.report('a drill shows no docs');
  if (fields.repair?.data() !== true) fields.repair?.report('repair can only be true');
  const lessonId = fields.lesson.id();
  const host = fields.host?.text() ?? (name.set === drillSet ? undefined : 'control-plane');
  const frozenStep = frozenStepOf(cause?.name);
  const own = {
    world: readWorld(fields.world?.text() ?? 'three-nodes', 1, fields),
    steps: new Map([
      [frozenStep, ownTaskEditions(template, lessonId, cause && frozenNamesOf(cause))],
    ]),
  };
  if (cause && cause.world !== own.world.name)
    whole.report(`"${cause.name}" runs in ${cause.world}: give the task the same version`);
  const frozen = readFrozen(lessonId);
  const { world, steps, unfrozen } = joinHistory(own, frozen, whole.place, problems);
  const earlier = [...(steps.get(frozenStep) ?? [])];
  const today = earlier.pop() as TaskEdition;
  for (const { goal, place } of today.goals) places.set(`${taskStep}/goal/${goal.id}`, place);
  const points = pointsOf(today.goals);
  for (const [i, { goals }] of earlier.entries()) {
    for (const { goal, place } of goals)
      places.set(earlierGoalKey(taskStep, i + 1, goal.id), place);
    if (pointsOf(goals) !== points) {
      (fields.earlierGoals ?? fields.goals).report(
        `edition ${i + 1} has ${pointsOf(goals)} points, but the task has ${points}`,
      );
    }
  }
  checkVariablesKept(
    template,
    frozen.filter((release) => release.world.name === world.name),
  );
  const { conditions = [] } = name;
  const lesson: Lesson = {
    id: lessonIdOfTask(name),
    kind: 'task',
    minutes: fields.minutes.count(),
    world,
    setup: readTaskSetup(fields, host, conditionSetup(conditions, world.name, host)),
    names: cause?.names ?? {},
    // The empty editions make a session record the task's edition when it begins.
    steps: [{ id: taskStep, goals: [], earlierGoals: earlier.map(() => []), hints: [] }],
  };
  const wordsIn = (language: LessonLanguage, goals: readonly ParsedGoal[]): LessonWords => {
    const [title, text, explanation] = [fields.title, fields.text, fields.explanation].map(
      (part) => part.fields(['en', 'zh'])[language],
    ) as [YamlPart, YamlPart, YamlPart];
    const goalWords = goals.map(({ goal, [language]: part }) => [
      goal.id,
      readParagraph([{ text: part.text(), place: part.place }], problems),
    ]);
    const step = {
      task: [...blocksOf(text, problems), ...(cause?.text[language] ?? [])],
      done: [...(cause?.explanation[language] ?? []), ...blocksOf(explanation, problems)],
      goals: Object.fromEntries(goalWords),
      ...{ fails: {}, hints: {}, cues: {}, notes: {} },
    };
    return { title: title.text(), about: '', steps: { [taskStep]: step }, end: [] };
  };
  const editionWith = ({
    goals,
    settleMs,
    written,
  }: TaskEdition): Task['earlierEditions'][number] => ({
    isRepair: written.repair === true,
    settleMs,
    goals: goals.map(({ goal }) => goal),
    module: { lesson, words: { en: wordsIn('en', goals), zh: wordsIn('zh', goals) }, par: {} },
  });
  const solutions = fields.solutions.entries().map(([key, part]) => attempt(key, part, points));
  const wrong = (fields.wrong?.entries() ?? []).map(([key, part]) => {
    const own = part.fields(['run', 'points']);
    return { ...attempt(key, own.run, own.points.count()), ...(cause && { mayEarnLess: true }) };
  });
  checkAttemptNames([...solutions, ...wrong], problems);
  const task: Task = {
    ...{ id: name.id, lessonId, host, conditions, points },
    ...(cause && { hasCauses: true }),
    docs: readTaskDocs(fields.docs),
    ...editionWith(today),
    edition: earlier.length + 1,
    earlierEditions: earlier.map(editionWith),
    bullets: readSyllabus(fields.bullets ? { bullets: fields.bullets } : {}, places).bullets ?? [],
    solutions: solutions.map(({ actions }) => ({ [taskStep]: actions })),
  };
  const waivers = fields.waive === undefined ? {} : readWaivers(fields.waive);
  return {
    task,
    cause: cause && { name: cause.name, seeds: cause.seeds },
    solutions,
    wrong,
    waivers,
    undo: fields.undo && attempt('undo', fields.undo, 0),
    breaches: problems.breaches,
    places,
    unfrozen,
  };
}

const pointsOf = (goals: readonly ParsedGoal[]): number =>
  goals.reduce((sum, { goal }) => sum + goal.points, 0);

/** `lesson play` selects an attempt by its name, and has two names of its own. */
function checkAttemptNames(attempts: readonly TaskAttempt[], problems: Problems): void {
  for (const [i, { name, place }] of attempts.entries()) {
    if (name === 'undo' || name === 'nothing')
      problems.add(place, `the name "${name}" is reserved for lesson play: choose another`);
    else if (attempts.findIndex((other) => other.name === name) < i)
      problems.add(place, `"${name}" is also the name of a solution`);
  }
}

/** Parses Markdown without buttons. */
function blocksOf(part: YamlPart, problems: Problems): readonly Block[] {
  const lines = part.text().split('\n');
  const placed = lines.map((text) => ({ text, place: part.place }));
  return readBlocks(placed, problems, false);
}

const attempt = (name: string, part: YamlPart, points: number): TaskAttempt => ({
  ...{ name, place: part.place, points },
  actions: part
    .items()
    .map((each) =>
      each.isText() ? { command: each.text() } : { waitMs: each.fields(['wait']).wait.duration() },
    ),
});
