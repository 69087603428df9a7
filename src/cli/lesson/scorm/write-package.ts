/** `lesson scorm`: writes lessons, exams and the page as a SCORM 1.2 package, for a learning platform. */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { setCodeOfExam } from '../../../lesson/exam/exam-mark.ts';
import { examFile, readExam, readExamEntry, valueOf } from '../../../lesson/exam/read/read-exam.ts';
import { bugAddressFile, formatBugAddressFile } from '../../../lib/bug-address.ts';
import { UsageError } from '../../command.ts';
import { isCompressedCopy } from '../../compression/copies.ts';
import { describeSystemError } from '../../files.ts';
import { packLessons, warnOfBuiltInId } from '../author/pack.ts';
import { loadLesson } from '../author/playthrough.ts';
import { LessonFolder } from '../folder.ts';
import {
  launchFileOf,
  launchPageOf,
  launchScript,
  manifestOf,
  type ScormLesson,
} from './documents.ts';
import { isLanguage, languageCodes, lessonLanguageFor } from '../../../lib/languages.ts';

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

const manifestFile = 'imsmanifest.xml';
const packFile = 'lessons.json';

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
  { built, bundled, folder, language, seed, bugAddress }: ScormOptions,
): Record<string, Uint8Array> {
  if (language !== undefined && !isLanguage(language))
    throw new UsageError(`--lang must be ${languageCodes.join(' or ')}`);
  if (seed !== undefined && !/^\d{1,9}$/.test(String(seed)))
    throw new UsageError('--seed must be a whole number of at most nine digits');
  const ids = [...new Set(requested.map((id) => id.replace(/^exams\//, '')))];
  const builtIn = new LessonFolder(bundled);
  const isBuiltIn = (id: string): boolean =>
    builtIn.has(id) || existsSync(join(bundled, examFile(id)));
  const lessons = ids.map((id): ScormLesson => {
    if (existsSync(join(bundled, examFile(id)))) {
      const { title } = valueOf(readExamEntry(builtIn.read, id));
      const drawn =
        seed === undefined
          ? {}
          : { seed, setCode: setCodeOfExam(valueOf(readExam(builtIn.read, id, seed))) };
      return { id, title: title[lessonLanguageFor(language)], steps: [], isExam: true, ...drawn };
    }
    if (existsSync(join(folder, examFile(id))))
      throw new UsageError(`${id} is not a built-in exam, and a package cannot add exams`, 1);
    const { lesson, words } = loadLesson(isBuiltIn(id) ? bundled : folder, id);
    if (lesson.kind === 'demo' || lesson.kind === 'sandbox')
      throw new UsageError(`${id} is a ${lesson.kind}, and has no score to report`, 1);
    return {
      id,
      title: words[lessonLanguageFor(language)].title,
      steps: lesson.steps.map((step) => step.id),
      editions: lesson.editions,
    };
  });
  if (seed !== undefined && !lessons.some(({ isExam }) => isExam))
    throw new UsageError('in a package, --seed is only for mock exams and practice sets');
  const page = pageFiles(built);
  page[bugAddressFile] = strToU8(formatBugAddressFile(bugAddress));
  const own = ids.filter((id) => !isBuiltIn(id));
  page['packs.json'] = strToU8(JSON.stringify(own.length > 0 ? [packFile] : []));
  if (own.length > 0) page[packFile] = strToU8(packLessons(folder, own));
  const launchPages = lessons.map((lesson): [string, Uint8Array] => [
    launchFileOf(lesson),
    strToU8(launchPageOf(lesson, language)),
  ]);
  const manifest = strToU8(manifestOf(lessons, Object.keys(page)));
  return { [manifestFile]: manifest, ...Object.fromEntries(launchPages), ...page };
}

/** Returns the page's files without source maps and compressed copies, because platforms limit an upload's size. */
function pageFiles(built: string): Record<string, Uint8Array> {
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
