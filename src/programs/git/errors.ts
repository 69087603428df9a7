/** The errors that end a git command. */
import { errnoMessage } from '../../host/files/errno.ts';
import { type Process, parentOf } from '../../host/index.ts';
import { CommandError } from '../../lib/command-error.ts';

export const fatal = (message: string): CommandError => new CommandError(`fatal: ${message}`, 128);

export const notSimulated = (what: string, advice = ''): CommandError =>
  new CommandError(`git: ${what} is not simulated in Kubarium${advice && `. ${advice}`}`);

/** Writes a file and creates its directory. Throws if that fails. */
// oxlint-disable-next-line max-params -- as Files.write
export function writeFile({ files }: Process, path: string, text: string, mode?: number): void {
  const error = files.makeDirectory(parentOf(path)) ?? files.write(path, text, mode);
  if (error !== undefined) throw fatal(`Unable to create '${path}': ${errnoMessage(error)}`);
}
