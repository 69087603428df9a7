/** Lists and reads a folder or a zip on this computer. */
import { closeSync, openSync, readdirSync, readlinkSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { followLinks } from '../lib/import/links.ts';
import {
  type ListedFile,
  type ListingBudget,
  plainFile,
  type Reading,
} from '../lib/import/listing.ts';
import { listZipAsFolder, type NameDecoder } from '../lib/import/zip.ts';

export function runReading<Result>(reading: Reading<string, Result>): Result {
  let step = reading.next();
  while (step.done !== true) {
    const { source, start, length } = step.value;
    const bytes = new Uint8Array(length);
    const file = openSync(source, 'r');
    try {
      step = reading.next(bytes.subarray(0, readSync(file, bytes, 0, length, start)));
    } finally {
      closeSync(file);
    }
  }
  return step.value;
}

export const isZipFile = (source: string): boolean =>
  /\.zip$/i.test(source) && statSync(source).isFile();

export const listPlainFile = (source: string): ListedFile<string>[] => [
  plainFile(path.basename(source), statSync(source).size, source),
];

export function listZipFile(
  source: string,
  budget: ListingBudget,
  decodeName: NameDecoder,
): ListedFile<string>[] {
  const zip = { name: path.basename(source), size: statSync(source).size, source, decodeName };
  return runReading(listZipAsFolder(zip, budget));
}

export function listFolder(root: string, budget: ListingBudget): ListedFile<string>[] {
  const files: ListedFile<string>[] = [];
  const links = new Map<string, string>();
  const visit = (folder: string): void => {
    const entries = readdirSync(path.join(root, folder), { withFileTypes: true });
    if (entries.length === 0 && folder !== '') files.push(plainFile(folder, 0, root));
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const relative = folder + entry.name;
      if (!budget.admit(relative)) continue;
      const source = path.join(root, relative);
      if (entry.isDirectory()) visit(`${relative}/`);
      else if (entry.isSymbolicLink()) links.set(relative, readlinkSync(source));
      else if (entry.isFile()) {
        const { size, mode } = statSync(source);
        files.push({ ...plainFile(relative, size, source), isExecutable: (mode & 0o100) !== 0 });
      } else budget.skipped.add(`${relative} (a special file)`);
    }
  };
  visit('');
  return followLinks(files, links, budget);
}
