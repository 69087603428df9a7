/** Helpers for the `kubectl config` subcommands. */
import type { Help } from '../command.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import type { CommandError } from '../../../lib/command-error.ts';
import { type Kubeconfig, loadConfig, shownPath } from '../kubeconfig.ts';
import { defaultFile } from '../kubeconfig-file.ts';
import { helpText } from '../usage.ts';
import { differencesOf } from '../release.ts';

/** Loads the merged config, allowing missing files. */
export const loadLenient = ({ process, flags }: Context): Kubeconfig =>
  loadConfig(process, flags.kubeconfig, true);

/** Returns the name of the file for new entries, for messages. */
export const defaultFileName = ({ process, flags: { kubeconfig } }: Context): string =>
  shownPath(process, kubeconfig, defaultFile(process, kubeconfig));

/** Prints a subcommand's help. Some answer wrong arguments with only this, and exit with 0. */
export const printHelp = (context: Context, help: Help): void =>
  context.print(helpText({ help }, `kubectl config ${help.name}`, differencesOf(context.process)));

/** Prints the help, and returns an error about the arguments. */
export function helpError(
  context: Context,
  help: Help,
  args: readonly string[],
  message = `Unexpected args: [${args.join(' ')}]`,
): CommandError {
  printHelp(context, help);
  return cmdError(message);
}
