/** Selects the commands, flags and output formats of one release from kubectl's declarations. */
import type { Process } from '../../host/index.ts';
import { releaseOf } from '../../k8s/client/index.ts';
import { byLetter } from '../../lib/flags/flags.ts';
import {
  addedInNote,
  type Difference,
  differences,
  releaseHas,
} from '../../lib/kubernetes/differences.ts';
import type { Availability, DeclaredFlag, DeclaredFlags, Help, Versioned } from './help/types.ts';

/** Whether one kubectl has a difference. */
export type HasDifference = (difference: Difference) => boolean;

/** Returns the differences of a running kubectl. Environment variables switch some on or off. */
export function differencesOf(process: Process, release = releaseOf(process)): HasDifference {
  const has: HasDifference = (difference) => releaseHas(release, difference);
  const kyaml = process.env['KUBECTL_KYAML']?.toLowerCase();
  const switched: Partial<Record<Difference, boolean>> = {
    ...(kyaml === 'true' && { kyamlOutput: has('kyamlSwitch') }),
    ...(kyaml === 'false' && { kyamlOutput: has('kyamlSwitchRemoved') }),
    ...(process.env['KUBECTL_KUBERC']?.toLowerCase() === 'false' && {
      kubercFile: false,
      alphaKubercCommand: false,
      kubercCommand: false,
    }),
  };
  return (difference) => switched[difference] ?? has(difference);
}

export const isAvailable = ({ since, until }: Availability, has: HasDifference): boolean =>
  (since === undefined || has(since)) && (until === undefined || !has(until));

const olderForms = <T>({ before }: Versioned<T>) =>
  Object.entries(before ?? {}) as [Difference, Partial<T>][];

/** Returns a declaration with the properties that it has in one release. */
export function inRelease<T extends Versioned<T>>(declared: T, has: HasDifference): T {
  const older = olderForms(declared).filter(([difference]) => !has(difference));
  return Object.assign({}, declared, ...older.map(([, form]) => form)) as T;
}

/** Returns the output formats that a flag accepts. */
export const formatsOf = (flag: DeclaredFlag | undefined, has: HasDifference): readonly string[] =>
  ((flag && inRelease(flag, has).formats) ?? []).filter(
    (format) => format !== 'kyaml' || has('kyamlOutput'),
  );

function flagInRelease(declared: DeclaredFlag, has: HasDifference): DeclaredFlag {
  // Most flags are the same in every release.
  if (!(declared.before ?? declared.shortSince ?? declared.deprecated ?? declared.formats))
    return declared;
  const { short, shortSince, deprecated, ...flag } = inRelease(declared, has);
  return {
    ...flag,
    ...(short !== undefined && (shortSince === undefined || has(shortSince)) && { short }),
    ...(deprecated !== undefined && has(deprecated.since) && { deprecated }),
    ...(flag.formats && { usage: `${flag.usage} One of: (${formatsOf(flag, has).join(', ')}).` }),
  };
}

/** Returns the flags that one release accepts. */
export const acceptedFlags = (flags: DeclaredFlags, has: HasDifference): DeclaredFlags =>
  Object.fromEntries(
    Object.entries(flags)
      .filter(([, flag]) => isAvailable(flag, has))
      .map(([name, flag]) => [name, flagInRelease(flag, has)]),
  );

/** Returns the flags that help and completion show: sorted, and without the deprecated ones. */
export const listedFlags = (flags: DeclaredFlags, has: HasDifference): [string, DeclaredFlag][] =>
  Object.entries(acceptedFlags(flags, has))
    .filter(([, { deprecated }]) => deprecated === undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));

/** Returns a note to append to an error if kubectl is too old for something, and otherwise ''. */
export function tooOldNote(process: Process, what: string, since: Difference | undefined): string {
  const release = releaseOf(process);
  if (since === undefined || releaseHas(release, since)) return '';
  return `\nkubarium: ${addedInNote(what, differences[since], 'this kubectl', release)}`;
}

/** Returns the note for an error of the flag parser. */
export function flagNote(process: Process, flags: DeclaredFlags, error: string): string {
  const [, name, letter] =
    /^error: unknown (?:flag: --(\S+)|shorthand flag: '(.)')/.exec(error) ?? [];
  if (name !== undefined) return tooOldNote(process, `--${name}`, flags[name]?.since);
  const long = letter === undefined ? undefined : byLetter(flags, letter);
  if (long === undefined) return '';
  return tooOldNote(process, `-${letter} for --${long}`, flags[long]?.shortSince);
}

/** Returns the note for an output format that a command has refused. */
export function formatNote(process: Process, { flags: { output } }: Help, format: string): string {
  if (!output?.formats?.includes(format)) return '';
  const [since] =
    olderForms(output).find(([, { formats }]) => formats?.includes(format) === false) ?? [];
  return tooOldNote(process, `-o ${format}`, format === 'kyaml' ? 'kyamlOutput' : since);
}
