/** Finds the results and lesson packs among files, folders and zips that were dropped or chosen. */
import { ListingBudget } from '../../../lib/import/listing.ts';
import { listZip } from '../../../lib/import/zip.ts';
import { runReading, type Source } from '../../workspace/home-files/read-sources.ts';

export interface ClassFile {
  /** The file's name, after the names of the folders that it came in. */
  readonly path: string;
  readonly file: File;
  /** In bytes. A file in a zip that is too large to unpack has this size, but is empty. */
  readonly size: number;
  readonly kind: 'result' | 'exam' | 'session' | 'pack' | 'other';
}

/** A folder is searched only up to this many files. */
export const maxFiles = 2_000;
/** A session has its format at its start, and a result its `result` at its end. */
const sampleBytes = 16_384;
/** The limit for a zip, and for all that is unpacked from it. */
const maxZipBytes = 64 * 2 ** 20;

/** The names of results. Only such files are unpacked from a zip. */
const resultName = /\.(json|txt)$/i;

interface UnreadFile extends Pick<ClassFile, 'path'> {
  readonly open: () => Promise<Pick<ClassFile, 'file' | 'size'>>;
}

/**
 * Returns the files by path. Hidden files in folders are left out.
 *
 * @param isSure whether the files are for marking. If not, many files of which few have the name of a
 *   result are a repository: none is read or returned.
 */
export async function listFiles(sources: readonly Source[], isSure = true): Promise<ClassFile[]> {
  const found = await findFiles(sources);
  const named = found.filter(({ path }) => resultName.test(path));
  if (!isSure && found.length > 100 && named.length < found.length / 3) return [];
  const files: ClassFile[] = [];
  for (const { path, open } of found) {
    const { file, size } = await open();
    files.push({ path, file, size, kind: await kindOf(file) });
  }
  return files;
}

async function findFiles(sources: readonly Source[]): Promise<UnreadFile[]> {
  const found: UnreadFile[] = [];
  const visit = async (source: Source, path: string): Promise<void> => {
    if (found.length >= maxFiles || isHidden(path)) return;
    if (!(source instanceof File) && source.isDirectory) {
      for (const entry of await entriesOf(source as FileSystemDirectoryEntry))
        await visit(entry, `${path}/${entry.name}`);
      return;
    }
    const open: UnreadFile['open'] = async () => {
      const file = source instanceof File ? source : await fileOf(source as FileSystemFileEntry);
      return { file, size: file.size };
    };
    const unpacked = /^[^/]*\.zip$/i.test(path) ? await unzip((await open()).file) : undefined;
    found.push(...(unpacked ?? [{ path, open }]));
  };
  for (const source of sources)
    await visit(source, (source instanceof File && source.webkitRelativePath) || source.name);
  return found.toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

/**
 * Whether files are meant to be marked: one result, or several files that are mostly sessions. One
 * exported session or one exam is the user's own, and a project may have a session among its files.
 */
export function areHandedIn(files: readonly Pick<ClassFile, 'kind'>[]): boolean {
  const kinds = files.map(({ kind }) => kind).filter((kind) => kind !== 'pack');
  const sessions = kinds.filter((kind) => kind !== 'other').length;
  if (kinds.includes('result') || (kinds.includes('exam') && files.length > 1))
    return 2 * sessions >= kinds.length;
  return files.length > 1 && 2 * sessions > kinds.length;
}

const isHidden = (path: string): boolean =>
  /\/(\.|(node_modules|__MACOSX)(\/|$)|Thumbs\.db$|desktop\.ini$)/.test(path);

/** Returns the files of a zip, as learning platforms hand them out, or undefined if it cannot be read. */
async function unzip(zip: File): Promise<UnreadFile[] | undefined> {
  if (zip.size > maxZipBytes) return undefined;
  let left = maxZipBytes;
  try {
    const listing = listZip({ name: zip.name, size: zip.size, source: zip }, new ListingBudget());
    return (await runReading(listing))
      .filter(({ path }) => !path.endsWith('/') && !isHidden(`/${path}`))
      .slice(0, maxFiles)
      .map(({ path, size, read }) => {
        const isWanted = resultName.test(path) && size <= left / 2;
        if (isWanted) left -= size;
        const open: UnreadFile['open'] = async () => {
          const bytes = isWanted ? await runReading(read()).catch(() => []) : [];
          return { size, file: new File([new Uint8Array(bytes)], path, { lastModified: 0 }) };
        };
        return { path, open };
      });
  } catch {
    return undefined;
  }
}

async function kindOf(file: File): Promise<ClassFile['kind']> {
  const parts = [file.slice(0, sampleBytes), file.slice(-sampleBytes)];
  // Without its zero bytes, UTF-16 reads as ASCII.
  const text = (await new Blob(parts).text().catch(() => '')).replaceAll('\0', '');
  // A progress file contains sessions and exams.
  if (/"format"\s*:\s*"kubarium-progress"/.test(text)) return 'other';
  if (/"format"\s*:\s*"kubarium-lessons"/.test(text)) return 'pack';
  if (/"format"\s*:\s*"kubarium-exam"/.test(text)) return 'exam';
  if (!/"format"\s*:\s*"kubarium-session"/.test(text)) return 'other';
  return /"result"\s*:\s*\{\s*"(name|at|reached|edition|release|goalEditions)"/.test(text)
    ? 'result'
    : 'session';
}

/** A file that cannot be read counts as an empty one, so that it gets a row. */
const fileOf = (entry: FileSystemFileEntry): Promise<File> =>
  new Promise((resolve) => entry.file(resolve, () => resolve(new File([], entry.name))));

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
