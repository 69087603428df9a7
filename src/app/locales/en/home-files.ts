/** The messages about adding and downloading files. */
import {
  describeImportProblem,
  describeWindowsScripts,
  type ImportProblem,
  replacedFolder,
} from '../../../lib/file-import.ts';

export const messages = {
  copied: (count: number, places: string): string =>
    `Copied ${count} ${count === 1 ? 'file' : 'files'} to ${places}.`,
  replaced: (count: number): string =>
    ` ${count} replaced; the old ${count === 1 ? 'version is' : 'versions are'} in ~/${replacedFolder}.`,
  skipped: (names: string): string => ` Left out: ${names}.`,
  windowsScripts: (names: string): string => ` ${describeWindowsScripts(names)}.`,
  refused: (problem: ImportProblem): string =>
    `Nothing was copied: ${describeImportProblem(problem)}.`,
};
