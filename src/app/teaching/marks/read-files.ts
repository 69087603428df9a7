/** Turns handed-in files into the records of a gradebook. A worker parses them, so none can stop the page. */
import type { ClassFile } from '../../../lib/import/class-files.ts';
import {
  type HandedInFile,
  problemOfError,
  refusalOf,
  withoutWork,
} from '../../../worker/for-gradebook.ts';
import { TaskWorker } from '../../state/connection/task-worker.ts';
import { contentOf } from './class-files.ts';
import { readText, stores, valuesIn } from './store.ts';

export async function readFiles(
  files: readonly ClassFile<File>[],
  onProgress: (done: number) => void,
): Promise<HandedInFile[]> {
  const worker = new TaskWorker();
  const parse = async (file: ClassFile<File>): Promise<HandedInFile> => {
    const bytes = new Uint8Array(await contentOf(file).arrayBuffer());
    return worker.call((marker) => marker.read(file.path, bytes));
  };
  const read: HandedInFile[] = [];
  for (const file of files) {
    onProgress(read.length);
    read.push(
      refusalOf(file) ??
        (await parse(file).catch((error: unknown) =>
          withoutWork(file, problemOfError(file.path, error)),
        )),
    );
  }
  worker.stop();
  return read;
}

/** Adds the `workId` to the records that release 1.2.0 stored, so that their duplicates are recognized. */
export async function addWorkIds(book: string): Promise<void> {
  const worker = new TaskWorker();
  const ids = new Map<string | undefined, string | undefined>();
  for (const { digest, workId } of valuesIn(stores.files, book)) {
    if (digest === undefined || workId !== undefined || ids.has(digest)) continue;
    const bytes = new TextEncoder().encode(await readText(book, digest).catch(() => ''));
    const read = await worker.call((marker) => marker.read('', bytes)).catch(() => undefined);
    ids.set(digest, read?.records[0]?.workId);
  }
  worker.stop();
  if (ids.size === 0) return;
  const files = stores.files.under(`${book}/`).filter(([, { digest }]) => ids.has(digest));
  await stores.files.set(
    files.map(([key, file]) => [key, { ...file, workId: ids.get(file.digest) }]),
  );
}
