/**
 * The declaration of a kubectl command. Names, types, defaults and usage lines are those of the
 * real kubectl. The descriptions and examples are Kubarium's own.
 */
import type { Flag } from '../../../lib/flags/flag-types.ts';
import type { Difference } from '../../../lib/kubernetes/differences.ts';

/** The differences that added and removed something. */
export interface Availability {
  readonly since?: Difference;
  readonly until?: Difference;
}

/** A declaration in its newest form. */
export interface Versioned<T> extends Availability {
  /** The properties that it had before each difference, newest first. */
  readonly before?: { readonly [D in Difference]?: Partial<T> };
}

export interface DeclaredFlag extends Flag, Versioned<DeclaredFlag> {
  /** The difference that added the one-letter form. */
  readonly shortSince?: Difference;
  /** A deprecated flag still works, but prints a warning and is hidden from the help. */
  readonly deprecated?: { readonly since: Difference; readonly warning: string };
  /** The values of `--output`. */
  readonly formats?: readonly string[];
}

export type DeclaredFlags = Readonly<Record<string, DeclaredFlag>>;

export type Example = readonly [comment: string, command: string, availability?: Availability];

export interface Help extends Versioned<Help> {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** The summary in lists of commands, and the first sentence of the help. */
  readonly short: string;
  /** The paragraphs after the summary. */
  readonly details?: readonly string[];
  readonly examples?: readonly Example[];
  readonly usage: string;
  readonly flags: DeclaredFlags;
  readonly children?: Readonly<Record<string, Help>>;
}
