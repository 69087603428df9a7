/** Parses a goal of a task: its points, and a condition on the cluster or a command that tests it. */
import { readGoal } from '../../read/goal-part.ts';
import type { SourceLocation } from '../../read/problems.ts';
import type { YamlPart } from '../../read/yaml-part.ts';
import type { CommandTest, TaskGoal } from '../exam.ts';
import { readRequest } from '../../read/request-part.ts';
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
    [...stateKeys, 'request', 'run', 'prints', 'fails', 'needs', 'lesson', 'about'],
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
  const { run, prints, fails, en, zh } = fields;
  if (run === undefined) (prints ?? fails)?.report('prints and fails can only be used with run');
  const test = fields.request
    ? { request: readRequest(fields.request) }
    : run === undefined
      ? { state: readGoal(part.withData({ id, [key]: fields[key]?.data() ?? 'false' })) }
      : { command: readCommandTest(run, prints, fails) };
  const points = fields.points.count();
  const about =
    fields.about?.text() === 'evidence' ? ({ about: 'evidence' } as const) : readAbout(fields);
  return {
    goal: { id, points, needs, lessonId: fields.lesson?.id() ?? lessonId, test, ...about },
    place: part.place,
    en,
    zh,
  };
}

function readCommandTest(run: YamlPart, prints?: YamlPart, fails?: YamlPart): CommandTest {
  if (fails !== undefined && fails.data() !== true) fails.report('fails can only be true');
  try {
    RegExp(prints?.text() ?? '');
  } catch {
    prints?.report('prints must be a regular expression');
  }
  return { run: run.text(), prints: prints?.text(), mustFail: fails !== undefined };
}
