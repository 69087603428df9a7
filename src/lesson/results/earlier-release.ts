/** Tells whether an earlier release gave a mark. A file can lie about that, so it never verifies one. */
import { currentRevision, revisionOf, revisions } from '../../lib/corrections.ts';
import { currentRelease } from '../../lib/release.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { pinRevisions } from '../../session/session-revision.ts';

/** Compares the versions of two releases, without their commits. */
function compareVersions(a: string, b: string): number {
  const [left = [], right = []] = [a, b].map((name) => name.split(/[.+-]/, 3).map(Number));
  return left.map((part, i) => part - (right[i] ?? 0)).find((gap) => gap !== 0) ?? 0;
}

/** The first release whose sessions have the current revision. */
const [firstOfRevision = currentRelease] =
  Object.entries(revisions).find(([, revision]) => revision === currentRevision) ?? [];

/** @param sessions those that earned the mark. The release must have been able to play them. */
export function isFromEarlierRelease(
  release: string | undefined,
  sessions: readonly SessionFile[],
): boolean {
  if (release === undefined || release === currentRelease) return false;
  const order = compareVersions(release, currentRelease);
  if (compareVersions(release, firstOfRevision) >= 0) return order < 0;
  return (
    order <= 0 && sessions.every((each) => revisionOf(pinRevisions(each).book) < currentRevision)
  );
}
