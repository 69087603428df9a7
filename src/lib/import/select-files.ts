/** Decides from names and sizes which files of a folder or a zip are copied, on the page and in `kubarium run`. */
import {
  type Amount,
  fitsImport,
  foldersOf,
  ImportError,
  type LeftOut,
  type LeftOutKind,
  maxImportFiles,
  maxWholeMegabytes,
} from '../file-import.ts';
import { kindOf } from './file-kinds.ts';
import { groupFiles, type SizedFile, topFolderOf } from './listing.ts';

/** A folder that can be chosen, with the amount of the files that exercises need. */
export interface Chapter extends Amount {
  /** The path in the repository. `.` and `FOLDER/.` stand for the files that are in no subfolder. */
  readonly name: string;
}

export interface Selection<File> {
  /** Sorted, so that the session is the same on every computer. Undefined if the user must choose chapters, or fewer. */
  readonly files: readonly File[] | undefined;
  readonly leftOut: readonly LeftOut[];
  readonly chapters: readonly Chapter[];
}

/** A file that is not needed is copied up to this size, if there is room. A README may be larger. */
const maxExtraBytes = 32 * 1024;
/** The limit for all such files, since each one makes the session slower to save. */
const maxTotalExtraBytes = 512 * 1024;

const amountOf = (files: readonly SizedFile[]): Amount => ({
  count: files.length,
  bytes: files.reduce((sum, { size }) => sum + size, 0),
});
const fits = (files: readonly SizedFile[]): boolean => fitsImport(amountOf(files));
const isSmall = (files: readonly SizedFile[]): boolean =>
  fits(files) && amountOf(files).bytes <= maxWholeMegabytes * 2 ** 20;
const isReadme = ({ path }: SizedFile): boolean => /(^|\/)readme[^/]*\.(md|rst|adoc)$/i.test(path);

/**
 * Selects all files if they are small. Otherwise it selects those that exercises need, and fills the room
 * with READMEs and small files. Throws an `ImportError` if no choice of chapters can help.
 *
 * @param chosen the names of chapters, or any other paths. With none, the whole listing is wanted.
 */
export function selectFiles<File extends SizedFile>(
  listed: readonly File[],
  chosen: readonly string[] = [],
): Selection<File> {
  const all = listed.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const top = topFolderOf(all);
  const kinds = classify(all);
  const isNeeded = (file: File): boolean => kinds.get(file) === 'needed';
  const chapters = chaptersOf(all.filter(isNeeded), top, '');
  const wanted = chosen.length === 0 ? all : filesOfChapters(all, top, chosen);

  const originals = wanted.filter(({ isLinked }) => isLinked !== true);
  const needed = wanted.filter(isNeeded);
  // A picture or a data file that comes alone is what the user wants.
  const base =
    [wanted, originals].find(isSmall) ??
    (needed.length === 0 ? [wanted, needed] : [needed, originals.filter(isNeeded)]).find(fits);
  if (base === undefined && chapters.some(fitsImport))
    return { files: undefined, leftOut: [], chapters };
  const kept = base === undefined ? new Set<File>() : fillRoom(base, wanted, isNeeded);
  if (kept.size === 0 && wanted.length > 0)
    throw new ImportError({ type: wanted.length > maxImportFiles ? 'too-many' : 'too-large' });

  const inChapters = new Set(wanted);
  const groups = groupFiles(all, (file): LeftOutKind[] => {
    if (kept.has(file) || file.path.endsWith('/')) return [];
    if (!inChapters.has(file)) return ['chapters'];
    const kind = kinds.get(file) ?? 'needed';
    return [kind === 'needed' ? 'linked' : kind];
  });
  const leftOut = [...groups].map(([kind, files]) => ({
    kind,
    ...amountOf(files),
    largest: files.reduce((a, b) => (b.size > a.size ? b : a)).path.slice(top.length),
  }));
  return {
    files: all.filter((file) => kept.has(file)),
    leftOut: leftOut.sort((a, b) => b.bytes - a.bytes),
    chapters,
  };
}

/** A template can read any file of its chart, so a chart that fits is needed whole. */
function classify(files: readonly SizedFile[]): Map<SizedFile, LeftOutKind | 'needed'> {
  const paths = new Set(files.map(({ path }) => `/${path}`));
  const charts = groupFiles(files, ({ path }) =>
    foldersOf(`/${path}`).filter((folder) => paths.has(`${folder}/Chart.yaml`)),
  );
  const inCharts = new Set([...charts.values()].filter(fits).flat());
  return new Map(
    files.map((file) => {
      const kind = inCharts.has(file) ? 'needed' : kindOf(file);
      return [file, kind === 'needed' && !fits([file]) ? 'large' : kind];
    }),
  );
}

/** Returns `base`, and as many of the other useful files as fit. */
function fillRoom<File extends SizedFile>(
  base: readonly File[],
  wanted: readonly File[],
  isNeeded: (file: File) => boolean,
): Set<File> {
  const kept = new Set(base);
  let { bytes } = amountOf(base);
  const add = (files: readonly File[], maxBytes = Infinity): void => {
    for (const file of files) {
      const total = { count: kept.size + 1, bytes: bytes + file.size };
      if (kept.has(file) || total.bytes > maxBytes || !fitsImport(total)) continue;
      kept.add(file);
      bytes = total.bytes;
    }
  };
  const small = wanted.filter(({ size }) => size <= maxExtraBytes).sort((a, b) => a.size - b.size);
  add(wanted.filter(isNeeded));
  add(wanted.filter(isReadme));
  add(small, bytes + maxTotalExtraBytes);
  return kept;
}

const naturalKeyOf = (name: string): string =>
  name.toLowerCase().replaceAll(/\d+/g, (digits) => digits.padStart(8, '0'));

/** Lists a folder's subfolders in natural order. One that is too large is replaced by its own. */
function chaptersOf(files: readonly SizedFile[], top: string, folder: string): Chapter[] {
  const start = top.length + folder.length;
  const groups = groupFiles(files, ({ path }) => [
    /^[^/]+(?=\/)/.exec(path.slice(start))?.[0] ?? '.',
  ]);
  const folders = [...groups].map(([name, inside]) => ({ name, inside, key: naturalKeyOf(name) }));
  return folders
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .flatMap(({ name, inside }) => {
      return name === '.' || fits(inside)
        ? [{ name: folder + name, ...amountOf(inside) }]
        : chaptersOf(inside, top, `${folder}${name}/`);
    });
}

/** A name may start with the top folder or `./`, and may have backslashes or a final slash. */
function filesOfChapters<File extends SizedFile>(
  files: readonly File[],
  top: string,
  chosen: readonly string[],
): File[] {
  const byName = groupFiles(files, ({ path }) => [
    ...foldersOf(path),
    `${path.slice(0, path.lastIndexOf('/') + 1)}.`,
    path,
  ]);
  const found = chosen.flatMap((given) => {
    const name = given.replaceAll('\\', '/').replace(/\/$/, '').replace(/^\.\//, '');
    const inside = byName.get(top + name) ?? byName.get(name);
    if (inside === undefined) throw new ImportError({ type: 'no-chapter', path: given });
    return inside;
  });
  // These say which of the chapters' files are private.
  const rules = new Set(found.flatMap(({ path }) => foldersOf(`/${path}`)));
  const isRule = ({ path }: File): boolean =>
    /(^|\/)\.gitignore$/.test(path) && rules.has(`/${path}`.slice(0, -'/.gitignore'.length));
  return [...new Set([...found, ...files.filter(isRule)])];
}
