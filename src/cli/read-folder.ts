/** Reads the folder that `kubarium run --files` names. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { textOf } from '../kernel/bytes.ts';
import {
  checkImport,
  describeImportProblem,
  describeWindowsScripts,
  type HomeFile,
  ImportBudget,
  ImportError,
  windowsScriptsOf,
} from '../lib/file-import.ts';
import { UsageError } from './command.ts';
import { describeSystemError } from './files.ts';

/**
 * Returns a folder's files, sorted so that the session is the same on every computer. Says on standard
 * error what it leaves out, and which scripts will fail.
 *
 * @param home the files that the home folder has already.
 */
export function readFolder(root: string, home: readonly HomeFile[]): HomeFile[] {
  const budget = new ImportBudget();
  try {
    const files = readBelow(root, '', budget);
    checkImport(files, home);
    if (budget.skipped.size > 0)
      process.stderr.write(`kubarium: not copied: ${[...budget.skipped].join(', ')}\n`);
    const scripts = windowsScriptsOf(files);
    if (scripts.length > 0)
      process.stderr.write(`kubarium: ${describeWindowsScripts(scripts.join(', '))}\n`);
    return files;
  } catch (problem) {
    const { path: at = root, code } = problem as NodeJS.ErrnoException;
    const cause =
      problem instanceof ImportError
        ? describeImportProblem(problem.problem)
        : code === 'ENOTDIR'
          ? 'it is not a folder'
          : describeSystemError(problem);
    throw new UsageError(`cannot copy ${at}: ${cause}`, 1);
  }
}

function readBelow(root: string, folder: string, budget: ImportBudget): HomeFile[] {
  const entries = readdirSync(path.join(root, folder), { withFileTypes: true });
  if (entries.length === 0 && folder !== '') {
    budget.count(0);
    return [{ path: folder, text: '' }];
  }
  return entries
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry): HomeFile[] => {
      const relative = folder + entry.name;
      if (budget.skips(entry.name)) return [];
      if (entry.isDirectory()) return readBelow(root, `${relative}/`, budget);
      // A link could bring a file from outside the folder into a session that is then shared.
      if (!entry.isFile()) {
        budget.skipped.add(`${relative} (${entry.isSymbolicLink() ? 'a link' : 'a special file'})`);
        return [];
      }
      const { size, mode } = statSync(path.join(root, relative));
      budget.count(size);
      const text = textOf(readFileSync(path.join(root, relative)));
      // Windows has no executable bit.
      const isExecutable = (mode & 0o100) !== 0 || text.startsWith('#!');
      return [{ path: relative, text, ...(isExecutable && { isExecutable }) }];
    });
}
