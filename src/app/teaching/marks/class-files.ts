/** Finds the results, lesson packs and class lists among files, folders and zips that were dropped or chosen. */
import { ListingBudget } from '../../../lib/import/listing.ts';
import { listZip } from '../../../lib/import/zip.ts';
import { runReading, type Source } from '../../workspace/home-files/read-sources.ts';

export interface ClassFile {
  /** The file's name, after the names of the folders that it came in. */
  readonly path: string;
  readonly file: File;
  /** In bytes. A file in a zip that is too large to unpack has this size, but is empty. */
  readonly size: number;
  /** A submission counts as a `result`. */
  readonly kind: 'result' | 'exam' | 'session' | 'pack' | 'list' | 'progress' | 'other';
}

/** A folder is searched only up to this many files. */
export const maxFiles = 2_000;
/** A session has its format at its start, and a result its `result` at its end. */
const sampleBytes = 16_384;
/** The limit for all that is unpacked from a zip, and from the zips in it. */
const maxZipBytes = 512 * 2 ** 20;
/** The limit for one file in a zip. */
const maxEntryBytes = 32 * 2 ** 20;
/** A zip of a term may hold a platform's zips, which hold the learners'. */
const maxZipDepth = 3;

/** The names of results. Only such files, and zips, are unpacked from a zip. */
const resultName = /\.(json|txt)$/i;
const zipName = /\.zip$/i;
const listName = /\.(csv|tsv|xlsx?|ods)$/i;
/** Blackboard adds such a file to each attempt. */
const receiptName = /_attempt_[\d-]{19}\.txt$/;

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
  const found = await findFiles(sources, isSure);
  const named = found.filter(({ path }) => resultName.test(path));
  if (!isSure && found.length > 100 && named.length < found.length / 3) return [];
  const files: ClassFile[] = [];
  for (const { path, open } of found) {
    const { file, size } = await open();
    files.push({ path, file, size, kind: await kindOf(file, path) });
  }
  return files;
}

async function findFiles(sources: readonly Source[], isSure: boolean): Promise<UnreadFile[]> {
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
    const isZip = zipName.test(path) && (isSure || !path.includes('/'));
    // Each of several zips may be named after its learner.
    const prefix = sources.length > 1 || path.includes('/') ? `${path}/` : '';
    const budget = { bytes: maxZipBytes, files: maxFiles - found.length };
    const unpacked = isZip ? await unzip((await open()).file, prefix, budget) : undefined;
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
  const sessions = kinds.filter((kind) => ['result', 'exam', 'session'].includes(kind)).length;
  if (kinds.includes('result') || (kinds.includes('exam') && files.length > 1))
    return 2 * sessions >= kinds.length;
  return files.length > 1 && 2 * sessions > kinds.length;
}

const isHidden = (path: string): boolean =>
  /\/(\.|(node_modules|__MACOSX)(\/|$)|Thumbs\.db$|desktop\.ini$)/.test(path);

/** Returns the files of a zip, as learning platforms hand them out, or undefined if it cannot be read. */
async function unzip(
  zip: File,
  prefix: string,
  budget: { bytes: number; files: number },
  depth = 1,
): Promise<UnreadFile[] | undefined> {
  const { name, size: zipSize } = zip;
  const prefersChinese = globalThis.document?.documentElement.lang.startsWith('zh');
  const listing = listZip(
    { name, size: zipSize, source: zip, prefersChinese },
    new ListingBudget(),
  );
  const entries = await runReading(listing).catch(() => undefined);
  if (entries === undefined) return undefined;
  const found: UnreadFile[] = [];
  for (const { path: inner, size, read } of entries) {
    if (inner.endsWith('/') || isHidden(`/${inner}`) || receiptName.test(inner)) continue;
    if (budget.files <= 0) break;
    const path = prefix + inner;
    const isZip = zipName.test(inner) && depth < maxZipDepth;
    const isWanted =
      (isZip || resultName.test(inner)) && size <= Math.min(maxEntryBytes, budget.bytes);
    if (isWanted) budget.bytes -= size;
    const open: UnreadFile['open'] = async () => {
      const bytes = isWanted ? await runReading(read()).catch(() => []) : [];
      return { size, file: new File([new Uint8Array(bytes)], path, { lastModified: 0 }) };
    };
    const unpacked = isZip && (await unzip((await open()).file, `${path}/`, budget, depth + 1));
    if (!unpacked) budget.files -= 1;
    found.push(...(unpacked || [{ path, open }]));
  }
  return found;
}

async function kindOf(file: File, path: string): Promise<ClassFile['kind']> {
  const parts = [file.slice(0, sampleBytes), file.slice(-sampleBytes)];
  // Without its zero bytes, UTF-16 reads as ASCII.
  const text = (await new Blob(parts).text().catch(() => '')).replaceAll('\0', '');
  // A progress file contains sessions and exams.
  if (/"format"\s*:\s*"kubarium-progress"/.test(text)) return 'progress';
  if (/"format"\s*:\s*"kubarium-submission"/.test(text)) return 'result';
  if (/"format"\s*:\s*"kubarium-lessons"/.test(text)) return 'pack';
  if (/"format"\s*:\s*"kubarium-exam"/.test(text)) return 'exam';
  if (!/"format"\s*:\s*"kubarium-session"/.test(text)) {
    const isPlainText = /^[^/]*\.txt$/i.test(path) && !text.includes('{');
    return text !== '' && (listName.test(path) || isPlainText) ? 'list' : 'other';
  }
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
