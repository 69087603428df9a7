/**
 * The past templates of a DaemonSet.
 * Upstream: pkg/controller/daemon/update.go (constructHistory, cleanupHistory).
 */
import type { ControllerRevision, DaemonSet } from '../../../api/types.gen.ts';
import type { ApiWrite } from '../../client/index.ts';
import { templateHash } from '../hashes.ts';
import { type Naming, forget, revise as reviseOwner } from '../history.ts';

export const hashLabel = 'controller-revision-hash';

const naming: Naming = {
  hashLabel,
  hash: ({ spec, status }) => templateHash(spec.template, status?.collisionCount),
};

/** The hash of today's template, and what must be written so that history knows it. */
export interface Revised {
  readonly hash: string;
  readonly writes: readonly ApiWrite[];
}

export function revise(set: DaemonSet, revisions: readonly ControllerRevision[]): Revised {
  const { name, hash, writes } = reviseOwner(set, revisions, naming);
  return { hash, writes: [...writes, ...forget(set, revisions, new Set([name]))] };
}
