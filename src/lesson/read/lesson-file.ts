/** Parses `lesson.yaml`: the steps, their goals, and the solutions that test them. */
import { type ControlGroup, controlGroups } from '../../lib/controls.ts';
import type { Lesson, LessonKind } from '../lesson.ts';
import { maxPointsOf } from '../results/points.ts';
import { checkGradingKeys } from './assignment-rules.ts';
import type { SourceLocation, Problems } from './problems.ts';
import { type Proofs, readRejects, readSolutions, readWaivers } from './proofs.ts';
import { readSetup } from './setup-part.ts';
import { type SourceLocations, readStep } from './step-part.ts';
import { withSubjects } from './step-subjects.ts';
import { readSyllabus, syllabusKeys } from './syllabus.ts';
import type { ReadBeside } from './text.ts';
import { parseYamlFile, type YamlPart } from './yaml-part.ts';
import { readWorld, worldKeys } from './world-part.ts';
import { findEditionProblem } from './step-editions.ts';

export interface LessonFile {
  readonly lesson: Lesson;
  readonly proofs: Proofs;
  /**
   * Source locations by key: `id`, `world`, `until`, `names/NAME`, `STEP`, `STEP/predict`,
   * `STEP/option/ID`, `STEP/goal/ID`, `STEP/hint/ID`, `STEP/quiz/ID`, `STEP/cue/ID`,
   * `STEP/fault/NUMBER`, `solutions/NAME`, `rejects/NAME`.
   */
  readonly places: ReadonlyMap<string, SourceLocation>;
  /** The YAML of each step's goals, by edition. It is kept until the frozen editions are added. */
  readonly goalParts?: ReadonlyMap<string, readonly (readonly YamlPart[])[]> | undefined;
}

/** The keys that a sandbox must not have. */
const tasks = ['steps', 'solutions', 'rejects'] as const;

export function readLessonFile(
  file: string,
  text: string,
  readBeside: ReadBeside,
  problems: Problems,
): LessonFile {
  const places = new Map<string, SourceLocation>();
  const whole = parseYamlFile(file, text, problems);
  const fields = whole.fields(
    ['format', 'id', 'minutes', 'world', 'setup'],
    [
      'kind',
      ...syllabusKeys,
      'names',
      'subject',
      'pane',
      'controls',
      'chart',
      'narration',
      ...tasks,
      'waive',
    ],
  );
  places.set('id', fields.id.place);
  if (fields.format.count() !== 1) fields.format.report('format must be 1');
  const kind = fields.kind && readKind(fields.kind);
  // The learners' copy of an assignment has no solutions. The checker asks for them.
  const required = kind === 'assignment' ? ['steps'] : ['steps', 'solutions'];
  for (const key of tasks) {
    if (kind === 'sandbox') fields[key]?.report(`a sandbox cannot have "${key}"`);
    else if (required.includes(key) && fields[key] === undefined)
      whole.report(`the file needs "${key}"`);
  }
  for (const step of fields.steps?.isList() ? fields.steps.items() : [])
    checkGradingKeys(kind, step);
  const steps = fields.steps?.items().map((part) => readStep(part, places, readBeside)) ?? [];
  if (steps.length === 0) fields.steps?.report('a lesson needs at least one step');
  const editionProblem = findEditionProblem(steps.map(({ step }) => step));
  if (editionProblem !== undefined) fields.steps?.report(editionProblem);
  const lesson: Lesson = {
    id: fields.id.id(),
    ...(kind === undefined ? {} : { kind }),
    ...readSyllabus(fields, places),
    ...(fields.controls && { controls: fields.controls.items().map(readControlGroup) }),
    ...(fields.chart && { chart: fields.chart.oneOf(['folded'] as const) }),
    ...(fields.narration && { narration: fields.narration.oneOf(['own'] as const) }),
    minutes: fields.minutes.count(),
    world: readLessonWorld(fields.world, places),
    setup: readSetup(fields.setup, places, readBeside),
    names: fields.names === undefined ? {} : readNames(fields.names, places),
    steps:
      kind === 'sandbox' ? [{ id: kind, goals: [], hints: [] }] : steps.map(({ step }) => step),
  };
  const proofs = {
    waits: Object.fromEntries(steps.map(({ step, waitMs }) => [step.id, waitMs])),
    outcomes: Object.fromEntries(steps.map(({ step, outcome }) => [step.id, outcome])),
    solutions:
      fields.solutions === undefined
        ? {}
        : readSolutions(fields.solutions, lesson.steps, readBeside),
    rejects: fields.rejects === undefined ? {} : readRejects(fields.rejects, readBeside),
    waivers: fields.waive === undefined ? {} : readWaivers(fields.waive),
  };
  for (const key of ['solutions', 'rejects'] as const) {
    const part = fields[key];
    if (part === undefined) continue;
    places.set(key, part.place);
    for (const [name, { place }] of part.entries()) places.set(`${key}/${name}`, place);
  }
  if (fields.subject) places.set('/subject', fields.subject.place);
  if (kind === 'assignment' && problems.found.length === 0 && maxPointsOf(lesson) === 0)
    fields.steps?.report('an assignment needs at least one point');
  // An assignment looks the same with and without its solutions.
  const [solution] = kind === 'assignment' ? [] : Object.values(proofs.solutions);
  const stepParts = steps.map(({ viewParts }) => viewParts);
  return {
    lesson: { ...lesson, steps: withSubjects(lesson, fields, stepParts, solution) },
    proofs,
    places,
    goalParts: new Map(steps.map(({ step, goalParts }) => [step.id, goalParts])),
  };
}

const kinds: readonly string[] = [
  'lesson',
  'challenge',
  'demo',
  'sandbox',
  'assignment',
] satisfies LessonKind[];

function readKind(part: YamlPart): LessonKind {
  const kind = part.text();
  if (!kinds.includes(kind)) part.report(`unknown kind "${kind}"; available: ${kinds.join(', ')}`);
  return kind as LessonKind;
}

function readControlGroup(part: YamlPart): ControlGroup {
  const group = part.text() as ControlGroup;
  if (!controlGroups.includes(group))
    part.report(`unknown controls "${group}"; available: ${controlGroups.join(', ')}`);
  return group;
}

function readLessonWorld(part: YamlPart, places: SourceLocations): Lesson['world'] {
  const { name, seed, ...versions } = part.fields(['name', 'seed'], worldKeys);
  places.set('world', name.place);
  return readWorld(name.text(), seed.count(), versions);
}

export function readNames(part: YamlPart, places: SourceLocations): Lesson['names'] {
  const names = part.entries().map(([name, expression]) => {
    places.set(`names/${name}`, expression.place);
    if (!/^[a-z][A-Za-z0-9]*$/.test(name)) {
      expression.report(`"${name}" is not a valid name: use letters and digits (likeThis)`);
    }
    return [name, expression.text()] as const;
  });
  return Object.fromEntries(names);
}
