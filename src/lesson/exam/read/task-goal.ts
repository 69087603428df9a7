/** Parses a goal of a task: its points, and a condition on the cluster or a command that tests it. */
import { readGoal } from '../../read/goal-part.ts';
import type { SourceLocation } from '../../read/problems.ts';
import type { YamlPart } from '../../read/yaml-part.ts';
import type { CommandTest, TaskGoal } from '../exam.ts';
import type { NamedValues } from '../named-values.ts';
import { readRequest } from '../../read/request-part.ts';
import { readSetupRun } from '../../read/setup-part.ts';
import { readAbout } from '../../read/review-part.ts';

const stateKeys = ['assert', 'error', 'cel', 'always', 'never', 'forbid'] as const;

export interface ParsedGoal {
  readonly goal: TaskGoal;
  readonly place: SourceLocation;
  readonly en: YamlPart;
  readonly zh: YamlPart;
}

export function readTaskGoals(parts: readonly YamlPart[], lessonId: string): ParsedGoal[] {
  const parsed: ParsedGoal[] = [];
  for (const part of parts) {
    const earlier = parsed.map(({ goal }) => goal.id);
    parsed.push(readTaskGoal(part, earlier, lessonId));
  }
  return parsed;
}

/** @param earlier the ids of the goals above it. */
function readTaskGoal(part: YamlPart, earlier: readonly string[], lessonId: string): ParsedGoal {
  const fields = part.fields(
    ['id', 'points', 'en', 'zh'],
    [
      ...stateKeys,
      'request',
      'run',
      'prints',
      'values',
      'fails',
      'needs',
      'lesson',
      'about',
      'trial',
    ],
  );
  const id = fields.id.id();
  if (earlier.includes(id)) part.report(`duplicate goal "${id}"`);
  const needs = fields.needs?.items().map((each) => each.id()) ?? [];
  for (const need of needs) {
    if (!earlier.includes(need)) part.report(`"${need}" is not a goal above this one`);
  }
  const given = [...stateKeys, 'request' as const, 'run' as const].filter(
    (key) => fields[key] !== undefined,
  );
  if (given.length !== 1)
    part.report(`goal "${id}" needs one of ${stateKeys.join(', ')}, request, run`);
  const [key = 'cel'] = given;
  const { run, prints, values, fails, en, zh } = fields;
  if (run === undefined)
    (prints ?? values ?? fails)?.report('prints, values and fails can only be used with run');
  if (prints !== undefined) values?.report('a goal has prints or values, not both');
  const test = fields.request
    ? { request: readRequest(fields.request) }
    : run === undefined
      ? { state: readGoal(part.withData({ id, [key]: fields[key]?.data() ?? 'false' })) }
      : {
          command: {
            ...readCommandTest(run, prints, fails),
            ...(values && { values: readValues(values) }),
          },
        };
  if (!('state' in test)) fields.trial?.report('trial can only be used with a goal on the state');
  const trial = fields.trial && { trial: readTrialScript(fields.trial) };
  const points = fields.points.count();
  const about =
    fields.about?.text() === 'evidence' ? ({ about: 'evidence' } as const) : readAbout(fields);
  return {
    goal: {
      id,
      points,
      needs,
      lessonId: fields.lesson?.id() ?? lessonId,
      test,
      ...about,
      ...trial,
    },
    place: part.place,
    en,
    zh,
  };
}

function readCommandTest(run: YamlPart, prints?: YamlPart, fails?: YamlPart): CommandTest {
  if (fails !== undefined && fails.data() !== true) fails.report('fails can only be true');
  return { run: run.text(), prints: prints && readPattern(prints), mustFail: fails !== undefined };
}

const readTrialScript = (part: YamlPart): string =>
  readSetupRun(part)
    .map((action) => {
      if ('command' in action) return action.command;
      if ('waitMs' in action) return `sleep ${action.waitMs / 1_000}`;
      part.report('the trial of a task can have only commands and waits');
      return '';
    })
    .join('\n');

function readValues(part: YamlPart): NamedValues {
  if (part.entries().length === 0) part.report('values needs at least one name');
  return Object.fromEntries(part.entries().map(([name, value]) => [name, readPattern(value)]));
}

function readPattern(part: YamlPart): string {
  const pattern = part.text();
  try {
    RegExp(pattern);
  } catch {
    part.report(`${part.name} must be a regular expression`);
  }
  return pattern;
}
