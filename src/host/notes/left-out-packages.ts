/** The record of the packages that a package manager has left out. It explains later errors. */
import { type Files, parentOf } from '../files/files.ts';
import { formatNote } from '../../lib/notes/format.ts';

const recordPath = '/var/lib/kubarium/left-out-packages';

const leftOutPackages = (files: Files): readonly string[] =>
  files.read(recordPath)?.match(/\S+/g) ?? [];

export function recordLeftOut(files: Files, name: string): void {
  files.makeDirectory(parentOf(recordPath));
  if (!leftOutPackages(files).includes(name)) files.append(recordPath, `${name}\n`);
}

/**
 * Returns a note for a missing command, if a package that was left out may have it. On a machine,
 * where most missing commands have other causes, the package's name must contain the command's.
 */
export function leftOutNote(
  files: Files,
  command: string,
  isContainer: boolean,
): string | undefined {
  const name = command.slice(command.lastIndexOf('/') + 1);
  const names = leftOutPackages(files).filter((one) => isContainer || one.includes(name));
  if (names.length === 0) return undefined;
  return names.includes(name)
    ? `kubarium: ${formatNote('commandLeftOut', { name })}`
    : `kubarium: ${name} may be in a package that was left out: ${names.join(', ')}`;
}
