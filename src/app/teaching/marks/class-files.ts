/** Lists the files, folders and zips that were dropped or chosen for marking. */
import {
  type ClassFile,
  ClassFileSearch,
  hasResultName,
  hasZipName,
} from '../../../lib/import/class-files.ts';
import { withZipNames } from '../../workspace/encodings/zip-names.ts';
import { runReading, type Source } from '../../workspace/home-files/read-sources.ts';

export interface ClassFiles extends Pick<ClassFileSearch, 'leftOut' | 'isCut'> {
  /** By path. */
  readonly files: readonly ClassFile<File>[];
}

/**
 * @param isSure whether the files are for marking. If not, the list is only good for `areHandedIn`. Many
 *   files of which few have the name of a result are then a repository: none is read or returned.
 */
export const listFiles = (sources: readonly Source[], isSure = true): Promise<ClassFiles> =>
  withZipNames(sources, (decodeName) =>
    findFiles(sources, isSure, new ClassFileSearch(decodeName, !isSure)),
  );

async function findFiles(
  sources: readonly Source[],
  isSure: boolean,
  search: ClassFileSearch,
): Promise<ClassFiles> {
  const given = await filesIn(sources, search);
  const named = given.filter(({ path }) => hasResultName(path));
  const isRepository = !isSure && given.length > 100 && named.length < given.length / 3;
  const files: ClassFile<File>[] = [];
  for (const { path, source } of isRepository ? [] : given) {
    const isSkipped = !isSure && hasZipName(path) && path.includes('/');
    const file = isSkipped ? undefined : await fileOf(source);
    const found = {
      path,
      size: file?.size ?? 0,
      source: file,
      depth: path.split('/').length - 1,
    };
    // Each of several zips may be named after its learner.
    const prefix = sources.length > 1 || path.includes('/') ? `${path}/` : '';
    files.push(
      ...(await runReading(search.open(found, prefix)).catch(() =>
        runReading(search.open<File>({ ...found, source: undefined })),
      )),
    );
  }
  const { leftOut, isCut } = search;
  return { files: files.toSorted((a, b) => (a.path < b.path ? -1 : 1)), leftOut, isCut };
}

async function filesIn(
  sources: readonly Source[],
  search: ClassFileSearch,
): Promise<{ path: string; source: Source }[]> {
  const found: { path: string; source: Source }[] = [];
  const visit = async (source: Source, path: string): Promise<void> => {
    if (search.isCut || !search.admit(path)) return;
    if (source instanceof File || !source.isDirectory) return void found.push({ path, source });
    for (const entry of await entriesOf(source as FileSystemDirectoryEntry))
      await visit(entry, `${path}/${entry.name}`);
  };
  for (const source of sources)
    await visit(source, (source instanceof File && source.webkitRelativePath) || source.name);
  return found;
}

/**
 * Whether files are meant to be marked: one result, or several files that are mostly sessions. One
 * exported session or one exam is the user's own, and a project may have a session among its files.
 */
export function areHandedIn(files: readonly ClassFile<File>[]): boolean {
  const kinds = files.flatMap(({ kind, path }) =>
    kind === 'pack' || path.includes('/.') ? [] : kind,
  );
  const sessions = kinds.filter((kind) => ['result', 'exam', 'session'].includes(kind)).length;
  if (kinds.includes('result') || (kinds.includes('exam') && files.length > 1))
    return 2 * sessions >= kinds.length;
  return files.length > 1 && 2 * sessions > kinds.length;
}

/** Returns undefined if the file cannot be read. */
const fileOf = async (source: Source): Promise<File | undefined> =>
  source instanceof File
    ? source
    : new Promise((resolve) =>
        (source as FileSystemFileEntry).file(resolve, () => resolve(undefined)),
      );

async function entriesOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  // Chromium returns at most 100 entries for each call.
  for (;;) {
    const entries = await new Promise<FileSystemEntry[]>((resolve) =>
      reader.readEntries(resolve, () => resolve([])),
    );
    if (entries.length === 0) return all;
    all.push(...entries);
  }
}

export const contentOf = ({ path, source = new Uint8Array() }: ClassFile<File>): File =>
  source instanceof File ? source : new File([new Uint8Array(source)], path);
