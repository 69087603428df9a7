/** Reads the folder or the zip that `kubarium run --files` or `kubarium try` names. */
import { statSync } from 'node:fs';
import {
  checkImport,
  describeAmount,
  describeImportProblem,
  describeLeftOut,
  describeSkippedLinks,
  describeWindowsScripts,
  fitsImport,
  type HomeFile,
  ImportError,
  importLimitText,
  windowsScriptsOf,
} from '../lib/file-import.ts';
import { ListingBudget, readHomeFile, type SizedFile, topFolderOf } from '../lib/import/listing.ts';
import { type Chapter, type Selection, selectFiles } from '../lib/import/select-files.ts';
import type { NameDecoder } from '../lib/import/zip.ts';
import { UsageError } from './command.ts';
import { describeSystemError } from './files.ts';
import { isZipFile, listFolder, listPlainFile, listZipFile, runReading } from './list-files.ts';
import { printable } from './terminal-text.ts';

const maxShownChapters = 300;

const report = (text: string): void => void process.stderr.write(`kubarium: ${printable(text)}\n`);
const refusal = (at: string, cause: string): UsageError =>
  new UsageError(printable(`cannot copy ${at}: ${cause}`), 1);

interface ImportOptions {
  readonly decodeName: NameDecoder;
  readonly isWanted?: (path: string) => boolean;
  /** Whether a file that is no zip is copied itself. Otherwise it is refused. */
  readonly takesPlainFile?: boolean;
  /** Mentions only the missing files that a deployment could need. */
  readonly isBrief?: boolean;
}

/**
 * Returns the files to copy. Says on standard error what it leaves out, and which scripts will fail.
 *
 * @param chosen the values of `--chapter`.
 * @param home the files that the home folder has already.
 */
export function importFiles(
  root: string,
  chosen: readonly string[],
  home: readonly HomeFile[],
  { decodeName, isWanted = () => true, takesPlainFile = false, isBrief = false }: ImportOptions,
): HomeFile[] {
  const budget = new ListingBudget();
  try {
    const isFile = statSync(root).isFile();
    const isZip = isFile && (!takesPlainFile || isZipFile(root));
    const list = isZip ? listZipFile : isFile ? listPlainFile : listFolder;
    const listed = list(root, budget, decodeName).filter(({ path }) => isWanted(path));
    const { files: selected, leftOut, chapters } = selectOrListChapters(root, listed, chosen);
    if (selected === undefined) {
      const cause = `the manifests, scripts and sources exceed the limit of ${importLimitText}`;
      throw refusal(root, cause + describeChapters(chapters));
    }
    const files = selected.map((file) => runReading(readHomeFile(file)));
    checkImport(files, home);
    if (!isBrief && (isZip || leftOut.length > 0))
      report(`copied ${files.length} of ${listed.length} files to ~/${topFolderOf(listed)}`);
    for (const group of leftOut)
      if (!isBrief || /^(large|linked)$/.test(group.kind))
        report(`not copied: ${describeLeftOut(group)}`);
    if (budget.skippedLinks > 0) report(`not copied: ${describeSkippedLinks(budget.skippedLinks)}`);
    if (!isBrief && budget.skipped.size > 0)
      report(`not copied: ${[...budget.skipped].join(', ')}`);
    const scripts = windowsScriptsOf(files);
    if (!isBrief && scripts.length > 0) report(describeWindowsScripts(scripts.join(', ')));
    return files;
  } catch (problem) {
    if (problem instanceof UsageError) throw problem;
    if (problem instanceof ImportError) throw refusal(root, describeImportProblem(problem.problem));
    const { path = root, code } = problem as NodeJS.ErrnoException;
    throw refusal(
      path,
      code === 'ENOTDIR' ? 'it is not a folder or a zip' : describeSystemError(problem),
    );
  }
}

/** Selects files. The error for an unknown chapter lists those that exist. */
function selectOrListChapters<File extends SizedFile>(
  root: string,
  listed: readonly File[],
  chosen: readonly string[],
): Selection<File> {
  try {
    return selectFiles(listed, chosen);
  } catch (error) {
    if (!(error instanceof ImportError) || error.problem.type !== 'no-chapter') throw error;
    const { chapters } = selectFiles(listed);
    throw refusal(root, describeImportProblem(error.problem) + describeChapters(chapters));
  }
}

function describeChapters(chapters: readonly Chapter[]): string {
  if (chapters.length === 0) return '';
  const shown = chapters.slice(0, maxShownChapters);
  const width = Math.max(...shown.map(({ name }) => name.length));
  const lines = shown.map(
    (chapter) =>
      `${chapter.name.padEnd(width)}  ${describeAmount(chapter)}` +
      (/(^|\/)\.$/.test(chapter.name) ? ', without subfolders' : '') +
      (fitsImport(chapter) ? '' : ' (over the limit)'),
  );
  if (chapters.length > shown.length) lines.push(`and ${chapters.length - shown.length} more`);
  return ['.\nChoose from these folders, with one --chapter FOLDER for each:', ...lines].join(
    '\n  ',
  );
}
