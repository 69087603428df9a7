import type { Process } from '../host/index.ts';
import { reportNotSimulated } from '../host/notes/not-simulated.ts';
import { parseCommandLine } from '../k8s/client/command-line.ts';
import type { SettingsDeclaration } from '../lib/settings.ts';

/** Parses flags with one dash or two, as Go's flag package does. Prints an error and returns undefined if one is invalid. */
export function readGoFlags(
  process: Process,
  declaration: SettingsDeclaration,
): ReadonlyMap<string, string> | undefined {
  const args = process.args.map((word) => word.replace(/^-(?=[a-z])/, '--'));
  const flags = parseCommandLine(args, declaration);
  if (typeof flags === 'string') {
    process.printError(`${flags.replace('unknown flag: -', 'flag provided but not defined: ')}\n`);
    return undefined;
  }
  reportNotSimulated(process, declaration, flags);
  return flags;
}
