/** The rules for copying a user's own files into the laptop's home folder, on the page and in `kubarium run`. */

/** A file in the home folder. Its text holds any bytes (see kernel/bytes.ts). */
export interface HomeFile {
  /** Relative to the home folder, with `/`. An empty folder's path ends in `/`. */
  readonly path: string;
  readonly text: string;
  readonly isExecutable?: true;
}

/** The limits of one import. The files are stored in the session, and replayed with it. */
export const maxImportFiles = 2_000;
export const maxImportMegabytes = 20;
/** Up to this size, an import has all files. A larger one has those that a deployment or an exercise needs. */
export const maxWholeMegabytes = 4;

/** The limits of the folder or the zip from which the files are selected. */
export const maxListedEntries = 50_000;
export const maxZipGigabytes = 2;
export const maxPathDepth = 40;
export const maxPathLength = 1_000;

/** A number of files, and their size. */
export interface Amount {
  readonly count: number;
  readonly bytes: number;
}

export const fitsImport = ({ count, bytes }: Amount): boolean =>
  count <= maxImportFiles && bytes <= maxImportMegabytes * 2 ** 20;

/** The folder in the home folder that keeps the files which an import has replaced. */
export const replacedFolder = '.replaced';

const leftOutNames = {
  media: 'pictures, videos and fonts',
  documents: 'documents',
  binaries: 'archives and compiled programs',
  generated: 'libraries and generated files',
  large: 'large files',
  linked: 'copies for symbolic links',
  chapters: 'other chapters',
};

export type LeftOutKind = keyof typeof leftOutNames;

/** The files of one kind that are not copied. */
export interface LeftOut extends Amount {
  readonly kind: LeftOutKind;
  /** The path of the largest one. */
  readonly largest: string;
}

export type ImportProblem =
  | { readonly type: 'empty' | 'too-many' | 'too-many-entries' | 'too-large' | 'session-full' }
  | {
      readonly type:
        | 'conflict'
        | 'unsafe-path'
        | 'long-path'
        | 'no-chapter'
        | 'large-zip'
        | 'unreadable'
        | 'damaged-zip'
        | 'encrypted-zip'
        | 'unsupported-zip';
      readonly path: string;
    };

/** Nothing is copied if this is thrown. */
export class ImportError extends Error {
  readonly problem: ImportProblem;

  constructor(problem: ImportProblem) {
    super(problem.type);
    this.problem = problem;
  }
}

/**
 * Returns the paths whose content an import replaces. Throws an `ImportError` if it has no files, or
 * needs a folder where a file is, or a file where a folder is.
 */
export function checkImport(files: readonly HomeFile[], home: readonly HomeFile[]): string[] {
  if (files.length === 0) throw new ImportError({ type: 'empty' });
  const all = [...home, ...files];
  const folders = new Set(all.flatMap(({ path }) => foldersOf(path)));
  const conflict = all.find(({ path }) => folders.has(path));
  if (conflict !== undefined) throw new ImportError({ type: 'conflict', path: conflict.path });
  const old = new Map(home.map(({ path, text }) => [path, text]));
  return files.filter(({ path, text }) => (old.get(path) ?? text) !== text).map(({ path }) => path);
}

/** The first bytes of a file with a byte order mark (UTF-8, UTF-16), or its first line with CRLF. */
const windowsStart = /^(?:\ufeff|\udcff\udcfe|\udcfe\udcff|[^\n]*\r\n)/;

/**
 * Returns the paths of the shell scripts that were saved in a Windows format. They fail as they do on
 * Linux, where the errors do not name the cause.
 */
export const windowsScriptsOf = (files: readonly HomeFile[]): string[] =>
  files
    .filter(({ path, text }) => /\.(?:ba)?sh$/i.test(path) || /^\ufeff?#!.{0,40}sh\b/.test(text))
    .filter(({ text }) => windowsStart.test(text))
    .map(({ path }) => path);

/** Returns the English message about such scripts. */
export const describeWindowsScripts = (names: string): string =>
  `A Linux shell cannot read CRLF line ends, a BOM or UTF-16. Save as plain UTF-8 with LF: ${names}`;

/** Returns `a` and `a/b` for `a/b/c`. */
export const foldersOf = (path: string): string[] =>
  [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/** Returns `a` for `a/b/c`. */
export const topNameOf = (path: string): string => path.split('/', 1)[0] ?? '';

export const formatSize = (bytes: number): string =>
  bytes < 2 ** 20 ? `${Math.ceil(bytes / 1024)} kB` : `${(bytes / 2 ** 20).toFixed(1)} MB`;

export const importLimitText = `${maxImportFiles} files and ${maxImportMegabytes} MB`;

export const describeAmount = ({ count, bytes }: Amount): string =>
  `${count} ${count === 1 ? 'file' : 'files'}, ${formatSize(bytes)}`;

export const describeLeftOut = ({ kind, largest, ...amount }: LeftOut): string =>
  `${leftOutNames[kind]}${kind === 'large' ? ` such as ${largest}` : ''} (${describeAmount(amount)})`;

export const describeSkippedLinks = (count: number): string =>
  `${count} symbolic ${count === 1 ? 'link' : 'links'} that cannot be followed`;

/** Returns the English message for a problem. */
export function describeImportProblem(problem: ImportProblem): string {
  switch (problem.type) {
    case 'empty':
      return 'there are no files to copy';
    case 'too-many':
      return `the limit is ${maxImportFiles} files at a time`;
    case 'too-large':
      return `the limit is ${maxImportMegabytes} MB at a time`;
    case 'too-many-entries':
      return `there are more than ${maxListedEntries} files and folders; add only the folder that you need`;
    case 'large-zip':
      return `${problem.path} has more than ${maxZipGigabytes} GB, or too long a list of files; unpack it, and add the folder that you need`;
    case 'long-path':
      return `the path ${problem.path} has more than ${maxPathDepth} levels or ${maxPathLength} characters`;
    case 'no-chapter':
      return `it has no folder ${problem.path}`;
    case 'session-full':
      return 'this session would become too large to open again';
    case 'conflict':
      return `${problem.path} would be both a file and a folder`;
    case 'unsafe-path':
      return `the path ${problem.path} leads out of the folder`;
    case 'unreadable':
      return `${problem.path} cannot be read`;
    case 'damaged-zip':
      return `${problem.path} is damaged or is not a zip file`;
    case 'encrypted-zip':
      return `${problem.path} needs a password; unpack it, and add the folder`;
    case 'unsupported-zip':
      return `${problem.path} uses ZIP64 or a rare compression method; unpack it, and add the folder`;
  }
}
