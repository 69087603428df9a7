/** Lets a seed choose one of a task's `causes`, and completes the task's file with it. */
import { readEditions } from '../../incident/editions.ts';
import { challengeFile } from '../../read/challenge.ts';
import type { Problems } from '../../read/problems.ts';
import { openText, type ReadFile } from '../../read/text.ts';
import { parseYamlFile, type YamlPart } from '../../read/yaml-part.ts';
import { readBilingual } from '../../read/yaml-texts.ts';
import { worldKeys } from '../../read/world-part.ts';
import { drawerOf } from '../read/variables.ts';
import { readChallengeCause } from './challenge-cause.ts';
import { actionsOnHost } from './host-actions.ts';
import { readIncidentCause } from './incident-cause.ts';
import type { CauseContext, TaskCause, WrittenGoal } from './task-cause.ts';

const sharedFile = 'practice/causes.yaml';
const textKeys = ['shop', 'complaint', 'goals', 'manifests', 'rules'] as const;
/** The only node that has a kubeconfig. */
const host = 'control-plane';

export interface ChosenCause extends Pick<TaskCause, 'world' | 'names' | 'text' | 'explanation'> {
  readonly name: string;
  /** The list in the task's file. */
  readonly list: YamlPart;
  /** Every cause of the task, in order, with the lowest seed that chooses it. */
  readonly seeds: ReadonlyMap<string, number>;
  /** The task's file with this cause's setup, goals and attempts. */
  readonly whole: YamlPart;
}

/** Returns undefined for a task without causes, and after reporting a problem. */
export function chooseCause(
  read: ReadFile,
  file: YamlPart,
  seed: number,
  problems: Problems,
): ChosenCause | undefined {
  if (!new Map(file.entries()).has('causes')) return undefined;
  const { causes: list, points } = file.fields(
    ['causes', 'points', 'minutes', 'title', 'text', 'explanation'],
    [...worldKeys, 'bullets', 'docs', 'wait'],
  );
  const items = list.items();
  const names = items.map((item) => item.text());
  if (names.length < 2) list.report('causes needs at least two items');
  for (const [i, name] of names.entries())
    if (names.indexOf(name) < i) items[i]?.report(`duplicate cause "${name}"`);
  if (points.count() < 2) points.report('a task with causes needs at least 2 points');
  const shared = readShared(read, problems);
  if (problems.found.length > 0) return undefined;
  const indexOf = (each: number): number =>
    drawerOf(file.place.file, each)('causes') % items.length;
  const lowestSeed = (index: number): number => {
    for (let each = 1; ; each++) if (indexOf(each) === index) return each;
  };
  const item = items[indexOf(seed)] as YamlPart;
  const cause = readListedCause(item, { read, host, problems, ...shared });
  if (cause === undefined) return undefined;
  const { rules } = shared.texts;
  return {
    ...{ world: cause.world, names: cause.names, explanation: cause.explanation },
    name: item.text(),
    list,
    seeds: new Map(names.map((name, i) => [name, lowestSeed(i)])),
    whole: file
      .without(['causes', 'points'])
      .withFields(taskFieldsOf(cause, points.count(), item, problems), item),
    text: { en: [...cause.text.en, ...rules.en], zh: [...cause.text.zh, ...rules.zh] },
  };
}

function readShared(read: ReadFile, problems: Problems): Pick<CauseContext, 'texts' | 'lessons'> {
  const text = openText(read, sharedFile, problems) ?? '{}';
  const fields = parseYamlFile(sharedFile, text, problems).fields(textKeys, ['lessons']);
  return {
    texts: Object.fromEntries(
      textKeys.map((key) => [key, readBilingual(fields[key], problems)]),
    ) as CauseContext['texts'],
    lessons: new Map(fields.lessons?.entries().map(([id, lesson]) => [id, lesson.id()])),
  };
}

function readListedCause(item: YamlPart, context: CauseContext): TaskCause | undefined {
  const { read, problems } = context;
  const name = item.text();
  const challenge = /^challenges\/([a-z0-9-]+)$/.exec(name)?.[1];
  if (challenge !== undefined && read(challengeFile(challenge)) !== undefined)
    return readChallengeCause(challenge, context);
  const variants = name.startsWith('incidents/') ? readEditions(read, problems).flat() : [];
  const variant = variants.find(({ cause, place }) => name === `incidents/${cause}@${place}`);
  if (variant !== undefined) return readIncidentCause(variant, context);
  item.report(
    `unknown cause "${name}": write challenges/ID, or incidents/CAUSE@PLACE from incidents/editions.yaml`,
  );
  return undefined;
}

function taskFieldsOf(
  cause: TaskCause,
  points: number,
  item: YamlPart,
  problems: Problems,
): Record<string, unknown> {
  const run = cause.run.flatMap((action) => {
    if ('command' in action) return action.command;
    if ('waitMs' in action) return `sleep ${action.waitMs / 1000}`;
    item.report(`"${item.text()}" needs faults or visitors, which a task does not have`);
    return [];
  });
  if (cause.lessonId === undefined)
    item.report(`"${item.text()}" needs a lesson: add one under "lessons" in ${sharedFile}`);
  return {
    lesson: cause.lessonId,
    repair: true,
    files: cause.files.map(({ path, text, machine = 'laptop' }) => ({ path, text, on: machine })),
    run,
    ...(cause.until !== undefined && { until: cause.until }),
    goals: goalsWithPoints(cause, points),
    solutions: Object.fromEntries(
      cause.repairs.map(([name, actions]) => [name, actionsOnHost(actions, host, problems)]),
    ),
    wrong: Object.fromEntries(
      cause.wrong.map(([name, actions]) => [
        name,
        { run: actionsOnHost(actions, host, problems), points: points - 1 },
      ]),
    ),
  };
}

/**
 * Shares the points among the stages, and a stage's among its goals. Some goals of the first stage may be
 * met from the start, so its last goal has all its points, and needs the others.
 */
function goalsWithPoints({ guards, stages }: TaskCause, points: number): WrittenGoal[] {
  const [first = [], ...later] = stages.filter((stage) => stage.length > 0);
  const goals: WrittenGoal[] = [...guards, ...first.slice(0, -1)].map((goal) => ({
    ...goal,
    points: 0,
  }));
  const scored = [first.slice(-1), ...later];
  for (const [i, stage] of scored.entries()) {
    const needs = goals.map(({ id }) => id);
    const own = shareOf(points, i, scored.length);
    goals.push(
      ...stage.map((goal, j) => ({ ...goal, points: shareOf(own, j, stage.length), needs })),
    );
  }
  return goals;
}

/** Returns one of `count` whole shares that add up to the total. The later ones get the remainder. */
const shareOf = (total: number, index: number, count: number): number =>
  Math.floor((total + index) / count);
