/**
 * The revision history of a DaemonSet. Upstream: pkg/controller/daemon/update.go (constructHistory,
 * cleanupHistory).
 */
import type { ControllerRevision, DaemonSet } from '../../../api/types.gen.ts';
import type { ApiWrite } from '../../client/index.ts';
import { templateHash } from '../hashes.ts';
import { type RevisionNaming, truncateHistory, ensureRevision as reviseOwner } from '../history.ts';

export const hashLabel = 'controller-revision-hash';

const namingIn = (release: string): RevisionNaming => ({
  hashLabel,
  hash: ({ spec, status }) => templateHash(spec.template, status?.collisionCount, release),
});

/** The hash of the current template, and the writes that record it in the history. */
export interface DaemonSetHistory {
  readonly hash: string;
  readonly writes: readonly ApiWrite[];
}

export function recordTemplate(
  set: DaemonSet,
  revisions: readonly ControllerRevision[],
  release: string,
): DaemonSetHistory {
  const { name, hash, writes } = reviseOwner(set, revisions, namingIn(release));
  return { hash, writes: [...writes, ...truncateHistory(set, revisions, new Set([name]))] };
}
