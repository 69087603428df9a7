/** Decides where the learner's files go in the home folder of a working cluster. */
import { inCopyFolder } from '../../lib/copy-folders.ts';
import type { HomeFile } from '../../lib/file-import.ts';

/** A file that has two versions, or that belongs to the old cluster. */
export interface FileCopy {
  readonly path: string;
  /** Where the version is that is not at `path`. */
  readonly copy: string;
  readonly of: 'learner' | 'lesson';
}

export interface KeptFiles {
  /** The files to write. */
  readonly files: readonly HomeFile[];
  readonly copies: readonly FileCopy[];
}

/** How a lesson uses a file. */
export interface FileUse {
  /** Whether writing the file is part of the step's task. */
  isTask(path: string): boolean;
  /** Whether the lesson may read the file. */
  isNeeded(path: string): boolean;
  /** Whether a command of this step or a later one produces the file or its top folder. */
  isOutput(path: string): boolean;
}

/** Copies are in folders of their own, where `kubectl apply -f .`, Helm and Docker do not read them. */
const folders = { learner: 'my-files', lesson: 'lesson-files' } as const;
const cache = /^\.(kube\/cache|cache)\//;
/** Matches a kubeconfig and a ServiceAccount's token. */
const credential = /certificate-authority-data:|client-certificate-data:|\beyJ[\w-]+\.eyJ/;
/** Tools keep their state in hidden folders, such as `.kube` and `.docker`. */
const toolState = /^\.[^/]+\//;

/**
 * @param own the learner's files.
 * @param working the files of the working cluster.
 * @param use undefined to leave every path as the working cluster has it.
 */
export function keepFiles(
  own: readonly HomeFile[],
  working: readonly HomeFile[],
  use: FileUse | undefined,
): KeptFiles {
  const lessons = new Map(working.map((file) => [file.path, file]));
  const taken = new Map([...own, ...working].map(({ path, text }) => [path, text]));
  const files: HomeFile[] = [];
  const copies: FileCopy[] = [];

  function addCopy(file: HomeFile, of: FileCopy['of']): void {
    const { path, text } = file;
    const isFree = (copy: string): boolean =>
      (taken.get(copy) ?? text) === text && ![...taken.keys()].some((each) => collides(each, copy));
    let copy = `${folders[of]}/${path}`;
    for (let number = 2; !isFree(copy); number++) copy = `${folders[of]}-${number}/${path}`;
    files.push({ ...file, path: copy });
    copies.push({ path, copy, of });
  }

  function staysInPlace({ path, text }: HomeFile): boolean {
    if (working.some((file) => collides(file.path, path))) return false;
    if (inCopyFolder.test(path)) return true;
    if (use === undefined || credential.test(text) || toolState.test(path)) return false;
    const isLessons = working.some((file) => topOf(file.path) === topOf(path));
    return isLessons ? use.isTask(path) || !use.isNeeded(path) : !use.isOutput(path);
  }

  for (const file of own) {
    const other = lessons.get(file.path);
    if (other?.text === file.text || cache.test(file.path)) continue;
    if (staysInPlace(file)) {
      files.push(file);
      if (other !== undefined && use?.isNeeded(file.path)) addCopy(other, 'lesson');
    } else if (!file.path.endsWith('/')) addCopy(file, 'learner');
  }
  return { files, copies };
}

/** Returns the first part of a path. */
export const topOf = (path: string): string => path.split('/', 1)[0] ?? path;

/** Whether one path needs a folder where the other is a file. */
const collides = (a: string, b: string): boolean => a.startsWith(`${b}/`) || b.startsWith(`${a}/`);
