/** Lists and reads what the user dropped or chose: files, folders and zip files. */
import { type HomeFile, ImportError } from '../../../lib/file-import.ts';
import {
  type ListedFile,
  type ListingBudget,
  plainFile,
  readHomeFile,
  type Reading,
} from '../../../lib/import/listing.ts';
import { listZipAsFolder, type NameDecoder } from '../../../lib/import/zip.ts';

/** A dropped folder is an entry. The files of a chosen folder come one by one, each with its path. */
export type Source = File | FileSystemEntry;

/** Each read waits for the browser's main process, so several are started together. */
const batchSize = 50;

async function mapInBatches<Item, Result>(
  items: readonly Item[],
  convert: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += batchSize)
    results.push(...(await Promise.all(items.slice(at, at + batchSize).map(convert))));
  return results;
}

export async function runReading<Result>(reading: Reading<File, Result>): Promise<Result> {
  let step = reading.next();
  while (step.done !== true) {
    const { source, start, length } = step.value;
    const bytes = await source
      .slice(start, start + length)
      .arrayBuffer()
      .catch(() => {
        throw new ImportError({ type: 'unreadable', path: source.name });
      });
    step = reading.next(new Uint8Array(bytes));
  }
  return step.value;
}

export const readFiles = (files: readonly ListedFile<File>[]): Promise<HomeFile[]> =>
  mapInBatches(files, (file) => runReading(readHomeFile(file)));

/** Counts all names before it asks for any size, which takes much longer. */
export async function listSources(
  sources: readonly Source[],
  budget: ListingBudget,
  decodeName: NameDecoder,
): Promise<ListedFile<File>[]> {
  const found: (readonly [Source, string])[] = [];
  const visit = async (source: Source, path: string): Promise<void> => {
    if (!budget.admit(path)) return;
    if (source instanceof File || !source.isDirectory) return void found.push([source, path]);
    const before = found.length;
    for await (const entry of entriesOf(source as FileSystemDirectoryEntry, path))
      await visit(entry, `${path}/${entry.name}`);
    if (found.length === before) found.push([new File([], source.name), `${path}/`]);
  };
  for (const source of sources)
    await visit(source, (source instanceof File && source.webkitRelativePath) || source.name);
  return (
    await mapInBatches(found, ([source, path]) => listFile(source, path, budget, decodeName))
  ).flat();
}

/** A zip is unpacked, unless it lies inside a folder. */
async function listFile(
  source: Source,
  path: string,
  budget: ListingBudget,
  decodeName: NameDecoder,
): Promise<ListedFile<File>[]> {
  const file = source instanceof File ? source : await fileOf(source as FileSystemFileEntry);
  if (file === undefined) {
    if (!path.includes('/')) throw new ImportError({ type: 'unreadable', path });
    // A broken link must not keep the rest of its folder out.
    budget.skipped.add(path);
    return [];
  }
  const zip = { name: path, size: file.size, source: file, decodeName };
  return /^[^/]*\.zip$/i.test(path)
    ? runReading(listZipAsFolder(zip, budget))
    : [plainFile(path, file.size, file)];
}

const fileOf = (entry: FileSystemFileEntry): Promise<File | undefined> =>
  new Promise((resolve) => entry.file(resolve, () => resolve(undefined)));

async function* entriesOf(
  folder: FileSystemDirectoryEntry,
  path: string,
): AsyncGenerator<FileSystemEntry> {
  const reader = folder.createReader();
  // Chromium returns at most 100 entries for each call.
  for (;;) {
    const entries = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, () => reject(new ImportError({ type: 'unreadable', path }))),
    );
    if (entries.length === 0) return;
    yield* entries;
  }
}
