/** Says which releases have a kind or a field, in Kubarium's notes about the others. */
import { addedInNote } from '../../lib/kubernetes/differences.ts';
import { type Minor, minorNumberOf, minors } from '../../lib/kubernetes/releases.ts';
import type { Kind } from '../kind.ts';
import { definitionOf, hasDefinition, shortName } from '../schema.ts';
import { isGateOn } from './field-gates.ts';
import { definitionAddedIn } from './history.ts';

/** A field of an object or of a schema. */
export interface FieldUse {
  /** The definition that holds it, such as `core.v1.PodSpec`. */
  readonly definition: string;
  readonly key: string;
  /** Its name in a message, such as `spec.containers[0].name`. */
  readonly shown: string;
}

const server = 'this API server';
const isAfter = (minor: Minor, release: string): boolean =>
  minorNumberOf(minor) > minorNumberOf(release);

/** Returns the release that added a kind, if that is later than `release`. */
export function laterReleaseOf({ schema }: Kind, release: string): Minor | undefined {
  const added = definitionAddedIn(shortName(schema));
  return added !== undefined && isAfter(added, release) ? added : undefined;
}

/** Returns those of the kinds that a release serves. */
export const kindsIn = (release: string, kinds: readonly Kind[]): readonly Kind[] =>
  kinds.filter((kind) => laterReleaseOf(kind, release) === undefined);

/** Returns the note for a kind that a release does not serve yet. */
export function missingKindNote(kind: Kind, release: string): string | undefined {
  const added = laterReleaseOf(kind, release);
  return added && addedInNote(kind.kind, added, server, release);
}

/** Why a release ignores or rejects a field that Kubernetes has. */
export type Unavailability =
  | { readonly reason: 'later' | 'removed'; readonly minor: Minor }
  | { readonly reason: 'gate'; readonly minor: Minor | undefined; readonly gate: string };

/** Returns undefined if the field works in the release, or if no release has it. */
export function unavailabilityOf(
  definition: string,
  key: string,
  release: string,
): Unavailability | undefined {
  if (!hasDefinition(definition)) return undefined;
  const fieldIn = (version: string) => definitionOf(definition, version).fields.get(key);
  const closedGate = (version: string) =>
    fieldIn(version)?.gates?.find((gate) => !isGateOn(version, gate));
  const later = minors.filter((minor) => isAfter(minor, release) && fieldIn(minor));
  const ownGate = closedGate(release);
  if (fieldIn(release) && ownGate === undefined) return undefined;
  const working = later.find((minor) => closedGate(minor) === undefined);
  if (working !== undefined) return { reason: 'later', minor: working };
  const gate = ownGate ?? (later[0] && closedGate(later[0]));
  if (gate !== undefined) return { reason: 'gate', gate, minor: ownGate ? undefined : later[0] };
  const last = minors.findLast((minor) => fieldIn(minor));
  return last && { reason: 'removed', minor: last };
}

/** Returns the note for something that is switched off in every simulated release. */
export const closedGateNote = (what: string, gate: string, added?: Minor): string =>
  `${what} needs ${added ? `Kubernetes ${added} and ` : ''}the feature gate ${gate}, which is off by default and is not simulated`;

/** Returns the note for a field that a release does not know, or drops. */
export function missingFieldNote(
  { definition, key, shown }: FieldUse,
  release: string,
): string | undefined {
  const found = unavailabilityOf(definition, key, release);
  if (found === undefined) return undefined;
  if (found.reason === 'gate') return closedGateNote(shown, found.gate, found.minor);
  return found.reason === 'later'
    ? addedInNote(shown, found.minor, server, release)
    : `${shown} was removed after Kubernetes ${found.minor}, and ${server} is ${release}`;
}
