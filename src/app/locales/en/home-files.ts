/** The messages about adding and downloading files. */
import {
  type Amount,
  describeAmount,
  describeImportProblem,
  describeLeftOut,
  describeSkippedLinks,
  describeWindowsScripts,
  type ImportProblem,
  importLimitText,
  replacedFolder,
} from '../../../lib/file-import.ts';

export const messages = {
  reading: 'Reading the files…',
  copied: (count: number, places: string): string =>
    `Copied ${count} ${count === 1 ? 'file' : 'files'} to ${places}.`,
  replaced: (count: number): string =>
    ` ${count} replaced; the old ${count === 1 ? 'version is' : 'versions are'} in ~/${replacedFolder}.`,
  skipped: (parts: readonly string[]): string => ` Left out: ${parts.join('; ')}.`,
  leftOut: describeLeftOut,
  skippedLinks: describeSkippedLinks,
  windowsScripts: (names: string): string => ` ${describeWindowsScripts(names)}.`,
  refused: (problem: ImportProblem): string =>
    `Nothing was copied: ${describeImportProblem(problem)}.`,
  addChapters: 'Chapters…',
  chooseChapters: 'Choose chapters',
  aboutChapters: `Kubarium copies at most ${importLimitText} at a time. The sizes count manifests, charts, scripts and sources; other files are copied if there is room. For more chapters later, add the same folder or zip again.`,
  filter: 'Filter by name',
  noMatch: 'No folder has this name.',
  moreChapters: (count: number): string => `Use the filter to find the other ${count}.`,
  looseFiles: (folder: string): string => `Files directly in ${folder || 'the top folder'}`,
  amount: describeAmount,
  chosen: (amount: Amount): string => `Chosen: ${describeAmount(amount)}`,
  overLimit: ' (over the limit)',
  copy: 'Copy',
};
