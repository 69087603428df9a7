/**
 * Finds lessons, challenges and courses on disk. The parser and the checker name a file by its id
 * (see `ReadFile`); only this module knows in which folder it is.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { frozenFolder, indexFile } from '../../lesson/frozen/frozen-index.ts';
import { formatProblem, type Problem, Problems } from '../../lesson/read/problems.ts';
import { notFound, openText, type ReadFile } from '../../lesson/read/text.ts';
import { parseYamlFile } from '../../lesson/read/yaml-part.ts';
import { pathsIn, readIfPresent } from './disk.ts';
import { FrozenFiles } from './frozen-files.ts';

/** Returns the folder of the lessons that ship with the program. */
export const bundledLessons = (): string =>
  join(dirname(fileURLToPath(import.meta.url)), '..', 'lessons');

/** The ids of all lessons, challenges and courses. */
export type FolderContents = Record<'lessons' | 'challenges' | 'courses', string[]>;

export interface FolderEntry {
  readonly kind: keyof FolderContents;
  readonly id: string;
  /** The path of its YAML file on disk. */
  readonly file: string;
}

/** The folders that have one file for each id. Teachers' folders may have challenges in `broken`. */
const collections = new Map<string, FolderEntry['kind']>([
  ['challenges', 'challenges'],
  ['broken', 'challenges'],
  ['courses', 'courses'],
]);

/** The index of a lessons folder, as it is when the index is created. */
export class LessonFolder {
  readonly entries: readonly FolderEntry[];
  readonly frozen: FrozenFiles;
  private readonly root: string;
  private readonly bundledRoot: string;
  private bundledFolder: LessonFolder | undefined;

  constructor(root: string, bundledRoot: string = bundledLessons()) {
    this.root = root;
    this.bundledRoot = bundledRoot;
    this.entries = foldersIn(root).flatMap(entriesIn);
    this.frozen = new FrozenFiles(root, bundledRoot, (path) => this.isBundled(path));
  }

  readonly read: ReadFile = (path) =>
    path === indexFile ? this.frozen.readIndex() : readIfPresent(this.locate(path));

  /** Returns the sorted ids of one kind. */
  ids(kind: FolderEntry['kind']): string[] {
    const ids = new Set(this.entries.filter((each) => each.kind === kind).map(({ id }) => id));
    if (kind === 'challenges') ids.delete('shared');
    return [...ids].toSorted();
  }

  /** Whether the folder itself has a lesson or a challenge with this id. */
  has(id: string): boolean {
    return this.entries.some((each) => each.id === id && each.kind !== 'courses');
  }

  /** Returns the entry for a path on disk: its YAML file, or a lesson's folder. */
  entryAt(path: string): FolderEntry | undefined {
    const files = [resolve(path), resolve(path, 'lesson.yaml')];
    return this.entries.find(({ file }) => files.includes(resolve(file)));
  }

  /**
   * Returns where a file is on disk. A lesson, a challenge, the glossary, `practice` or
   * `incidents` that the folder lacks is looked up in the bundled lessons.
   */
  locate(path: string): string {
    if (path.split('/')[0] === frozenFolder && !this.has(frozenFolder))
      return this.frozen.locate(path);
    return this.locateOwn(path) ?? this.bundled.locateOwn(path) ?? join(this.root, path);
  }

  /** Formats a problem with the paths that its files have on disk. */
  describe({ file, line, cause }: Problem): string {
    const missing = cause.startsWith(notFound) && this.locate(cause.slice(notFound.length));
    return formatProblem({
      file: this.locate(file),
      line,
      cause: missing ? notFound + this.nameOf(missing) : cause,
    });
  }

  /** Returns a problem for each entry that repeats the id of another one of its kind. */
  duplicates(isWanted: (entry: FolderEntry) => boolean = () => true): Problem[] {
    return this.entries
      .filter((entry) => isWanted(entry) && entry !== this.find(entry.kind, entry.id))
      .map(({ kind, id, file }) => ({
        file: kind === 'lessons' ? `${id}/lesson.yaml` : `${kind}/${id}.yaml`,
        line: 1,
        cause: `${this.nameOf(file)} also has the id "${id}": give one of them another id`,
      }));
  }

  /** Returns a path on disk relative to the folder, with forward slashes. */
  nameOf(file: string): string {
    return relative(this.root, file).replaceAll(sep, '/');
  }

  private get bundled(): LessonFolder {
    return (this.bundledFolder ??= new LessonFolder(this.bundledRoot));
  }

  /** Whether a file is the bundled one, or has the same text. */
  private isBundled(path: string): boolean {
    const textIn = ({ read }: LessonFolder): string | undefined =>
      openText(read, path, new Problems());
    return this.locateOwn(path) === undefined || textIn(this) === textIn(this.bundled);
  }

  /** Returns an entry. A folder that is named after the id comes before a copy of it. */
  private find(kind: string, id: string): FolderEntry | undefined {
    const found = this.entries.filter((each) => each.kind === kind && each.id === id);
    return found.find(({ file }) => basename(dirname(file)) === id) ?? found[0];
  }

  private locateOwn(path: string): string | undefined {
    const [first = '', ...rest] = path.split('/');
    const isListed = collections.has(first);
    const id = isListed ? basename(path, '.yaml') : first;
    const listed = isListed ? this.find(first, id) : undefined;
    if (listed !== undefined) return listed.file;
    const lesson = this.find('lessons', first);
    if (lesson !== undefined) return join(dirname(lesson.file), ...rest);
    const isOwn = ['glossary.yaml', 'practice', 'incidents'].includes(first)
      ? existsSync(join(this.root, first))
      : first === 'courses' || rest.length === 0 || this.has(id);
    return isOwn ? join(this.root, path) : undefined;
  }
}

export const readerOf = (folder: string): ReadFile => new LessonFolder(folder).read;

/** Lists a folder's contents. Throws if it cannot be read. */
export function contentsOf(root: string): FolderContents {
  readdirSync(root);
  const folder = new LessonFolder(root);
  return {
    lessons: folder.ids('lessons'),
    challenges: folder.ids('challenges'),
    courses: folder.ids('courses'),
  };
}

/** Lists a folder directly below the root: a lesson, a collection, or a course with its lessons. */
function entriesIn(folder: string): FolderEntry[] {
  const isLesson = (path: string): boolean => existsSync(join(path, 'lesson.yaml'));
  const lessonIn = (path: string): FolderEntry => entryOf('lessons', join(path, 'lesson.yaml'));
  if (isLesson(folder)) return [lessonIn(folder)];
  const hasNoLessons = ['practice', 'plans'].includes(basename(folder));
  if (hasNoLessons || existsSync(join(folder, 'editions.yaml'))) return [];
  const kind = collections.get(basename(folder));
  if (kind !== undefined) {
    return pathsIn(folder)
      .filter((file) => file.endsWith('.yaml'))
      .map((file) => ({ kind, id: basename(file, '.yaml'), file }));
  }
  const course = join(folder, 'course.yaml');
  const inner = foldersIn(folder);
  if (existsSync(course)) return [entryOf('courses', course), ...inner.map(lessonIn)];
  if (basename(folder) === frozenFolder) return inner.filter(isLesson).map(lessonIn);
  // Any other folder counts as a lesson, so that the checker reports its missing file.
  return (inner.some(isLesson) ? inner : [folder]).map(lessonIn);
}

/** Reads a file's id. Without a valid one it takes the folder's name, and the parser reports the error. */
function entryOf(kind: FolderEntry['kind'], file: string): FolderEntry {
  const parseId = (): unknown => {
    const ignored = new Problems();
    const data = parseYamlFile(file, openText(readIfPresent, file, ignored) ?? '', ignored).data();
    return (data as { readonly id?: unknown } | undefined)?.id;
  };
  // Parsing every lesson would delay each command, so the usual spelling is matched first.
  const id = /^id: +([a-z0-9-]+)\s/m.exec(readIfPresent(file)?.toString() ?? '')?.[1] ?? parseId();
  const isValid = typeof id === 'string' && /^[a-z0-9-]+$/.test(id);
  return { kind, id: isValid ? id : basename(dirname(file)), file };
}

/** Returns the subfolders that are not empty. */
const foldersIn = (folder: string): string[] =>
  pathsIn(folder).filter((path) => pathsIn(path).length > 0);
