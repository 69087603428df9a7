/** Turns handed-in files into the records of a gradebook. A worker parses them, so none can stop the page. */
import { hexIdFrom } from '../../../kernel/fnv.ts';
import { type HandedInFile, keyOfSender } from '../../../worker/for-gradebook.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';
import { FILE_MAX } from '../../session/read-file.ts';
import type { ClassFile } from './class-files.ts';
import { problemOf, problemOfError } from './problems.ts';
import type { Problem, StoredFile } from './store.ts';

export interface ReadFile {
  /** The plan that a submission names. */
  readonly plan?: HandedInFile['plan'] | undefined;
  readonly records: readonly StoredFile[];
  /** The text of each piece of work, by digest. */
  readonly texts: ReadonlyMap<string, string>;
}

export async function readFiles(
  files: readonly ClassFile[],
  onProgress: (done: number) => void,
): Promise<ReadFile[]> {
  const worker = new TaskWorker();
  const read: ReadFile[] = [];
  for (const file of files) {
    onProgress(read.length);
    read.push(
      await readFile(file, worker).catch((error: unknown) =>
        unreadable(file, problemOfError(file.path, error)),
      ),
    );
  }
  worker.stop();
  return read;
}

const unreadable = ({ path, size }: ClassFile, problem: Problem): ReadFile => ({
  records: [{ id: hexIdFrom(`${path} ${size}`), sender: { path }, problem }],
  texts: new Map(),
});

async function readFile(source: ClassFile, worker: TaskWorker): Promise<ReadFile> {
  const { path, size, file, kind } = source;
  if (kind === 'pack') return unreadable(source, problemOf('learnersPack', path));
  if (size > FILE_MAX) return unreadable(source, problemOf('tooLarge', path));
  if (size > file.size) return unreadable(source, problemOf('notUnpacked', path));
  const bytes = new Uint8Array(await file.arrayBuffer());
  const { name, learnerId, plan, work } = await worker.call((marker) => marker.read(path, bytes));
  const sender = { name, id: learnerId, path };
  // Each week's submission repeats the earlier work, under another path.
  const idOf = (content: string): string =>
    hexIdFrom(`${keyOfSender(sender)} ${plan ? '' : path} ${content}`);
  const texts = new Map<string, string>();
  const records = work.map((each): StoredFile => {
    const { lesson, seed } = each;
    if ('refusal' in each) {
      const problem = { is: 'refused', refusal: each.refusal, message: each.message } as const;
      return { id: idOf(`${lesson} ${each.refusal.detail}`), sender, lesson, seed, problem };
    }
    const { digest, at, attempt, lines, text } = each;
    const id = idOf(digest);
    if (lesson === undefined) return { id, sender, problem: problemOf('noLesson', path) };
    texts.set(digest, text);
    return { id, sender, lesson, seed, attempt, at, digest, lines };
  });
  if (work.length === 0) records.push({ id: idOf(''), sender, problem: problemOf('noWork', path) });
  return { plan, records, texts };
}
