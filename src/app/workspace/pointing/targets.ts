/** The panes in which a word can highlight something. A word that would highlight nothing does not react. */
import type { Referent } from '../../state/referent.ts';

type Target = (pointed: Referent) => boolean;

const targets = new Set<Target>();

/** Returns the function that removes the target. */
export function addTarget(hasMatch: Target): () => void {
  targets.add(hasMatch);
  return () => void targets.delete(hasMatch);
}

export const hasTarget = (referent: Referent): boolean =>
  referent.key !== undefined || [...targets].some((hasMatch) => hasMatch(referent));
