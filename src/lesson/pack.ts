/**
 * A lesson pack: the source files of some lessons, in one JSON file. It is parsed like a folder, so
 * it can contain nothing that the lesson format does not allow.
 */
import { decodeTextFile } from '../api/text-file.ts';
import { bytesOf } from '../kernel/bytes.ts';
import { catalogueEntryOf } from './catalogue-entry.ts';
import { checkExpressions } from './check/expressions.ts';
import { Findings } from './check/findings.ts';
import type { CatalogueEntry, LessonModule, Solutions } from './course.ts';
import { formatIndex, frozenPath, indexFile, readIndex } from './frozen/frozen-index.ts';
import { withLearnerCopies } from './learner-copy.ts';
import { moduleOf, solutionsOf } from './page-parts.ts';
import type { CoursePlan } from './plan/plan.ts';
import { readPlan } from './plan/read-plan.ts';
import {
  formatProblem,
  type LessonSource,
  Problems,
  type ReadFile,
  readLesson,
} from './read/index.ts';
import { allStepsOf } from './results/editions.ts';

export interface LessonPack {
  readonly format: 'kubarium-lessons';
  /** 2 if it has frozen editions, which a reader of version 1 would ignore; 3 with a plan. */
  readonly version: 1 | 2 | 3;
  readonly plan?: CoursePlan;
  /** Only in the teacher's own file of a plan: the fields of `OwnPlan` that a pack lacks. */
  readonly teacher?: object;
  /** The ids of its lessons, in order. With a plan, there may be none. */
  readonly lessons: readonly string[];
  /** Texts by their path. A lesson's folder is named after its id. */
  readonly files: Readonly<Record<string, string>>;
}

/** A pack's lesson, as the page uses it. */
export interface PackedLesson {
  readonly module: LessonModule;
  readonly solutions: Solutions;
  readonly entry: CatalogueEntry;
}

export type PackContents<Lesson> =
  | {
      readonly lessons: readonly Lesson[];
      readonly plan?: CoursePlan;
      /** The plan may have notes, and changes that the class does not have. */
      readonly isTeachersFile?: true;
    }
  | { readonly problem: string };

const maxPackLength = 4 * 2 ** 20;
const maxLessons = 200;
/** The page lays out a step's text at once, so these limits keep it responsive. */
const maxSteps = 50;
const maxStepLength = 40_000;

/** A pack has challenges in `broken`. */
const pathInPack = (path: string): string => path.replace(/^challenges\//, 'broken/');

/** Returns a pack with the files that the lessons read. Assignments lose their solutions. */
export function createPack(source: ReadFile, ids: readonly string[]): LessonPack {
  const read = withLearnerCopies(source, ids);
  const files = new Map<string, string>();
  const recorded: ReadFile = (path) => {
    const bytes = read(path);
    const text = bytes && decodeTextFile(bytes);
    // Of a prerequisite, a lesson only needs to know that it exists.
    const prerequisite = /^([^/]+)\/lesson\.yaml$/.exec(path)?.[1];
    const isNeeded = prerequisite === undefined || ids.includes(prerequisite);
    if (typeof text === 'string') files.set(pathInPack(path), isNeeded ? text : '');
    return bytes;
  };
  for (const id of ids) readLesson(recorded, id);
  const frozen = readIndex(read, new Problems()).filter((line) => files.has(frozenPath(line)));
  if (frozen.length > 0) files.set(indexFile, formatIndex(frozen));
  else files.delete(indexFile);
  const version = frozen.length > 0 ? 2 : 1;
  return { format: 'kubarium-lessons', version, lessons: ids, files: Object.fromEntries(files) };
}

/** Parses the text of a pack. Returns its lessons, or the first problem. */
export function readPack(text: string): PackContents<LessonSource> {
  if (text.length > maxPackLength) return { problem: 'the limit for a pack is 4 MB' };
  const pack = parsePack(text);
  if (typeof pack === 'string') return { problem: pack };
  const plan = pack.version === 3 ? readPlan(pack.plan) : undefined;
  if (plan !== undefined && 'problem' in plan) return plan;
  const lessons: LessonSource[] = [];
  for (const id of new Set(pack.lessons)) {
    const { value: source, problems } = readLesson(readerOfPack(pack), id);
    const findings = new Findings(source?.proofs.waivers ?? {});
    if (source !== undefined) checkExpressions(source, findings);
    const [first] = [...problems, ...findings.found];
    if (first !== undefined)
      return { problem: formatProblem({ ...first, file: pathInPack(first.file) }) };
    if (source === undefined) continue;
    if (source.lesson.kind === 'assignment' && hasTests(source))
      return { problem: `${id}: an assignment in a pack cannot have solutions; use "lesson pack"` };
    const excess = excessOf(source);
    if (excess !== undefined) return { problem: `${id}: ${excess}` };
    lessons.push(source);
  }
  if (plan === undefined) return { lessons };
  return { lessons, plan, ...(pack.teacher !== undefined && { isTeachersFile: true }) };
}

/** Parses the text of a pack for the page. */
export function unpack(text: string): PackContents<PackedLesson> {
  const contents = readPack(text);
  if ('problem' in contents) return contents;
  const lessons = contents.lessons.map((source) => ({
    module: moduleOf(source),
    solutions: solutionsOf(source),
    entry: catalogueEntryOf(source),
  }));
  return { ...contents, lessons };
}

/** Returns the files of each of some lessons of a valid pack, by the lesson's id. */
export function splitPack(
  text: string,
  ids: readonly string[],
): Record<string, LessonPack['files']> {
  const pack = parsePack(text);
  if (typeof pack === 'string') throw new Error(pack);
  return Object.fromEntries(ids.map((id) => [id, createPack(readerOfPack(pack), [id]).files]));
}

export const readerOfPack =
  ({ files }: LessonPack): ReadFile =>
  (path) => {
    const stored = [path, pathInPack(path)].find((each) => Object.hasOwn(files, each));
    return stored === undefined ? undefined : bytesOf(files[stored] ?? '');
  };

/** Returns the pack, or the reason why the text is none. */
function parsePack(text: string): LessonPack | string {
  let value: Partial<Record<keyof LessonPack, unknown>> | null;
  try {
    value = JSON.parse(text.replace(/^\ufeff/, '')) as typeof value;
  } catch {
    return 'it is not valid JSON';
  }
  if (value?.format !== 'kubarium-lessons') return 'it is not a lesson pack';
  const { version, lessons, files } = value;
  if (version !== 1 && version !== 2 && version !== 3)
    return 'it is from a newer version of Kubarium';
  const isId = (id: unknown): boolean =>
    typeof id === 'string' && /^[a-z0-9-]{1,63}$/.test(id) && !(id in {});
  if (!Array.isArray(lessons) || (lessons.length === 0 && version !== 3) || !lessons.every(isId))
    return '"lessons" must list the ids of its lessons';
  if (lessons.length > maxLessons) return `the limit for a pack is ${maxLessons} lessons`;
  const texts = typeof files === 'object' && files !== null ? Object.values(files) : [undefined];
  if (!texts.every((each) => typeof each === 'string')) return '"files" must map paths to texts';
  return value as LessonPack;
}

const hasTests = ({ proofs }: LessonSource): boolean =>
  Object.keys({ ...proofs.solutions, ...proofs.rejects }).length > 0;

function excessOf({ lesson, words }: LessonSource): string | undefined {
  if (allStepsOf(lesson).length > maxSteps) return `the limit for a lesson is ${maxSteps} steps`;
  const parts = [words.en, words.zh].flatMap(({ steps, terms: _, ...rest }) => [
    rest,
    ...Object.values(steps).flatMap(({ earlierEditions = [], ...today }) => [
      today,
      ...earlierEditions,
    ]),
  ]);
  return parts.some((part) => JSON.stringify(part).length > maxStepLength)
    ? `the text of a step is too long; the limit is about ${maxStepLength / 2} characters`
    : undefined;
}
