/** Reads what the user dropped or chose: files, folders and zip files. */
import { type HomeFile, type ImportBudget, ImportError } from '../../../lib/file-import.ts';
import { textOf } from '../../../worker/saved.ts';
import { readZip } from './zip.ts';

/** A dropped folder is an entry. The files of a chosen folder come one by one, each with its path. */
export type Source = File | FileSystemEntry;

/** A zip may be larger than the limit of an import, because of folders that are left out. */
const maxZipBytes = 64 * 2 ** 20;

export async function readSources(
  sources: readonly Source[],
  budget: ImportBudget,
): Promise<HomeFile[]> {
  const files: HomeFile[] = [];
  for (const source of sources) {
    const path = (source instanceof File && source.webkitRelativePath) || source.name;
    files.push(...(await read(source, path, budget)));
  }
  return files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

async function read(source: Source, path: string, budget: ImportBudget): Promise<HomeFile[]> {
  if (budget.skips(path)) return [];
  try {
    if (source instanceof File) return await readFile(source, path, budget);
    if (source.isDirectory)
      return await readFolder(source as FileSystemDirectoryEntry, path, budget);
    const file = await new Promise<File>((resolve, reject) =>
      (source as FileSystemFileEntry).file(resolve, reject),
    );
    return await readFile(file, path, budget);
  } catch (problem) {
    throw problem instanceof ImportError ? problem : new ImportError({ type: 'unreadable', path });
  }
}

/** A zip is unpacked, unless it lies inside a folder. */
async function readFile(file: File, path: string, budget: ImportBudget): Promise<HomeFile[]> {
  const isZip = /^[^/]*\.zip$/i.test(path);
  if (!isZip) budget.count(file.size);
  else if (file.size > maxZipBytes) throw new ImportError({ type: 'too-large' });
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (isZip) return readZip(path, bytes, budget);
  const text = textOf(bytes);
  // Browsers do not tell a file's mode.
  return [{ path, text, ...(text.startsWith('#!') && { isExecutable: true as const }) }];
}

async function readFolder(
  folder: FileSystemDirectoryEntry,
  path: string,
  budget: ImportBudget,
): Promise<HomeFile[]> {
  const reader = folder.createReader();
  const files: HomeFile[] = [];
  // Chromium returns at most 100 entries for each call.
  for (;;) {
    const entries = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (entries.length === 0) break;
    for (const entry of entries)
      files.push(...(await read(entry, `${path}/${entry.name}`, budget)));
  }
  if (files.length > 0) return files;
  budget.count(0);
  return [{ path: `${path}/`, text: '' }];
}
