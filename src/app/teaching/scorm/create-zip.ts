/** Makes the SCORM package of a course plan or an assignment from the page's own files. */
import { strToU8, Zip, ZipDeflate } from 'fflate';
import type { PackageSubject, ScormPackage } from '../../../worker/for-lessons.ts';
import { tasksOf } from '../../../worker/for-plans.ts';
import { loadLesson } from '../../learning/library/lessons.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { bugAddress, refreshBugAddress } from '../../session/bug-address.svelte.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { scormMessages } from './messages.ts';
import { downloadPageFiles } from './page-files.ts';

export interface ScormSource {
  /** The text of the learners' pack, with a plan or with one lesson. */
  readonly pack: string;
  /** The id of an assignment's first version. */
  readonly firstId?: string | undefined;
}

export interface ScormZip {
  readonly title: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly grade: ScormPackage['grade'];
}

const taskTimeoutMs = 120_000;

/** Rejects with a sentence for the user. */
export async function createScormZip(
  source: ScormSource,
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<ScormZip> {
  const [subject] = await Promise.all([subjectOf(source), refreshBugAddress()]);
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((_, chunk) => chunks.push(chunk as Uint8Array<ArrayBuffer>));
  const paths: string[] = [];
  const add = (path: string, bytes: Uint8Array): void => {
    const entry = new ZipDeflate(path);
    zip.add(entry);
    entry.push(bytes, true);
    paths.push(path);
  };
  await downloadPageFiles((path, bytes, share) => {
    add(path, bytes);
    onProgress(share);
  }, signal);
  const options = {
    pageFiles: paths.toSorted(),
    pack: source.pack,
    bugAddress: bugAddress()?.text,
  };
  const { files, grade } = await runTask('createScormPackage', [subject, options], taskTimeoutMs);
  for (const [path, text] of Object.entries(files)) add(path, strToU8(text));
  zip.end();
  const title =
    'plan' in subject ? subject.plan.title : subject.lesson.words[subject.language].title;
  return { title, grade, bytes: new Uint8Array(await new Blob(chunks).arrayBuffer()) };
}

async function subjectOf({ pack, firstId }: ScormSource): Promise<PackageSubject> {
  const words = scormMessages.current;
  const contents = await runTask('unpack', [pack], taskTimeoutMs);
  if ('problem' in contents) throw new Error(words.invalid(contents.problem));
  const { plan } = contents;
  const packed = contents.lessons.map(({ module }) => module);
  if (plan === undefined) {
    const [lesson] = packed as [(typeof packed)[number]];
    return { lesson, language: i18n.lessonLanguage, firstId: firstId ?? lesson.lesson.id };
  }
  const tasks = [...tasksOf(plan), ...plan.retired];
  const ids = new Set(tasks.flatMap((task) => (task.kind === 'exam' ? [] : [task.lesson])));
  const lessons = [...ids].map(
    async (id) =>
      packed.find(({ lesson }) => lesson.id === id) ??
      loadLesson(id).catch(() => Promise.reject(new Error(words.noLesson(id)))),
  );
  return { plan, lessons: await Promise.all(lessons), exams: examEntries };
}
