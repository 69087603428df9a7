/** `lesson scorm`: writes lessons and exams, or a course plan, with the page as a SCORM 1.2 package, for a learning platform. */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { setCodeOfExam } from '../../lesson/exam/exam-mark.ts';
import { examFile, readExam, readExamEntry, valueOf } from '../../lesson/exam/read/read-exam.ts';
import { UsageError } from '../command.ts';
import { isCompressedCopy } from '../compression/copies.ts';
import { describeSystemError } from '../files.ts';
import { packLessons, warnOfBuiltInId } from './author/pack.ts';
import { loadLesson } from './author/playthrough.ts';
import { LessonFolder } from './folder.ts';
import {
  isLanguage,
  languageCodes,
  type LessonLanguage,
  lessonLanguageFor,
} from '../../lib/languages.ts';
import type { ExamEntry } from '../../lesson/exam/exam.ts';
import { readPack } from '../../lesson/pack.ts';
import { tasksOf } from '../../lesson/plan/plan.ts';
import type { ReadFile } from '../../lesson/read/index.ts';
import { launchScript } from '../../lesson/scorm/documents.ts';
import {
  itemOfLesson,
  outlineOfItems,
  outlineOfPlan,
  type ScormItem,
  type ScormOutline,
} from '../../lesson/scorm/outline.ts';
import { packageFiles } from '../../lesson/scorm/package-files.ts';

export interface ScormOptions {
  /** The folder of the built page. */
  readonly built: string;
  /** The folder of the lessons that the page has. */
  readonly bundled: string;
  /** The folder of the teacher's own lessons. */
  readonly folder: string;
  readonly language?: string | undefined;
  /** The seed of the exams and practice sets. Without it, each attempt is drawn anew. */
  readonly seed?: number | undefined;
  readonly bugAddress?: string | undefined;
}

export function writeScormPackage(
  ids: readonly string[],
  file: string,
  options: ScormOptions,
): number {
  const zip = zipSync(scormFiles(ids, options));
  try {
    if (existsSync(file) && !readFileSync(file).includes(launchScript))
      throw new Error("it exists, and is not one of Kubarium's SCORM packages");
    writeFileSync(file, zip);
  } catch (problem) {
    throw new UsageError(`cannot write ${file}: ${describeSystemError(problem)}`, 1);
  }
  for (const id of ids) warnOfBuiltInId(options.folder, id);
  const size = `${Math.ceil(zip.length / 2 ** 20)} MB`;
  console.log(`Wrote ${file} (${size}). Upload it to your platform as a SCORM 1.2 package.`);
  return 0;
}

/** Returns the package's files by path. */
export function scormFiles(
  requested: readonly string[],
  options: ScormOptions,
): Record<string, Uint8Array> {
  const { built, language, seed, bugAddress } = options;
  if (language !== undefined && !isLanguage(language))
    throw new UsageError(`--lang must be ${languageCodes.join(' or ')}`);
  if (seed !== undefined && !/^\d{1,9}$/.test(String(seed)))
    throw new UsageError('--seed must be a whole number of at most nine digits');
  const planFile = requested.find(isPlanFile);
  if (planFile !== undefined && (requested.length > 1 || seed !== undefined))
    throw new UsageError("a plan's file has all tasks and seeds: name no other, and omit --seed");
  const { outline, pack } =
    planFile === undefined
      ? contentsOfIds(requested, options, lessonLanguageFor(language))
      : contentsOfPlan(planFile, options);
  const page = readPageFiles(built);
  const own = packageFiles(outline, { pageFiles: Object.keys(page), pack, language, bugAddress });
  const bytes = Object.fromEntries(
    Object.entries(own).map(([path, text]) => [path, strToU8(text)]),
  );
  // The manifest comes first in the zip, and the package's files replace the page's.
  return { ...bytes, ...page, ...bytes };
}

interface Contents {
  readonly outline: ScormOutline;
  readonly pack: string | undefined;
}

const isPlanFile = (argument: string): boolean => /\.json$/i.test(argument);

function contentsOfPlan(file: string, { bundled }: ScormOptions): Contents {
  const pack = readPlanText(file);
  const contents = readPack(pack);
  if ('problem' in contents) throw new UsageError(`cannot open ${file}: ${contents.problem}`, 1);
  const { plan, lessons: own, isTeachersFile } = contents;
  if (plan === undefined) throw new UsageError(`${file} has lessons, but no course plan`, 1);
  if (isTeachersFile)
    throw new UsageError(`${file} is the teacher's copy, with notes: use the file for learners`, 1);
  const { read } = new LessonFolder(bundled);
  const tasks = [...tasksOf(plan), ...plan.retired];
  const lessons = tasks.flatMap((task) =>
    task.kind === 'exam'
      ? []
      : (own.find(({ lesson }) => lesson.id === task.lesson) ?? loadLesson(bundled, task.lesson)),
  );
  const exams = tasks.flatMap((task) =>
    task.kind === 'exam' ? loadExamEntry(read, task.exam) : [],
  );
  return { outline: outlineOfPlan(plan, { lessons, exams }), pack };
}

function loadExamEntry(read: ReadFile, id: string): ExamEntry {
  if (read(examFile(id)) === undefined) throw new UsageError(`there is no exam "${id}"`, 1);
  return valueOf(readExamEntry(read, id));
}

function readPlanText(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch (problem) {
    throw new UsageError(`cannot read ${file}: ${describeSystemError(problem)}`, 1);
  }
}

function contentsOfIds(
  requested: readonly string[],
  { bundled, folder, seed }: ScormOptions,
  language: LessonLanguage,
): Contents {
  const ids = [...new Set(requested.map((id) => id.replace(/^exams\//, '')))];
  const builtIn = new LessonFolder(bundled);
  const isBuiltIn = (id: string): boolean =>
    builtIn.has(id) || existsSync(join(bundled, examFile(id)));
  const items = ids.map((id): ScormItem => {
    if (existsSync(join(bundled, examFile(id)))) {
      const { title } = valueOf(readExamEntry(builtIn.read, id));
      const drawn =
        seed === undefined
          ? {}
          : { seed, setCode: setCodeOfExam(valueOf(readExam(builtIn.read, id, seed))) };
      return { id, title: title[language], lesson: id, isExam: true, ...drawn };
    }
    if (existsSync(join(folder, examFile(id))))
      throw new UsageError(`${id} is not a built-in exam, and a package cannot add exams`, 1);
    const source = loadLesson(isBuiltIn(id) ? bundled : folder, id);
    const { lesson } = source;
    if (lesson.kind === 'demo' || lesson.kind === 'sandbox')
      throw new UsageError(`${id} is a ${lesson.kind}, and has no score to report`, 1);
    return itemOfLesson(source, language);
  });
  if (seed !== undefined && !items.some(({ isExam }) => isExam))
    throw new UsageError('in a package, --seed is only for mock exams and practice sets');
  const own = ids.filter((id) => !isBuiltIn(id));
  return {
    outline: outlineOfItems(items),
    pack: own.length > 0 ? packLessons(folder, own) : undefined,
  };
}

/** Returns the page's files without source maps and compressed copies, because platforms limit an upload's size. */
function readPageFiles(built: string): Record<string, Uint8Array> {
  const paths = readdirSync(built, { recursive: true, encoding: 'utf8' })
    .filter((path) => !path.endsWith('.map') && !isCompressedCopy(path))
    .filter((path) => statSync(join(built, path)).isFile())
    .map((path) => path.replaceAll(sep, '/'));
  if (!paths.includes(launchScript))
    throw new UsageError('the built page is out of date: run `npm run build` first', 1);
  return Object.fromEntries(
    paths.toSorted().map((path) => [path, readFileSync(join(built, path))]),
  );
}
