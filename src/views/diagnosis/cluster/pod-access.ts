/** Finds a Pod's requests that the API server has refused, and would still refuse. */
import type { Pod } from '../../../api/types.gen.ts';
import type { AccessAttributes } from '../../../k8s/apiserver/authorization.ts';
import type { User } from '../../../k8s/apiserver/request-context.ts';
import type { RequestReport } from '../../../k8s/apiserver/request-report.ts';
import { isPodReady } from '../../../api/kinds/pod/queries.ts';
import type { Ms } from '../../../kernel/index.ts';
import type { Examination, Findings } from '../examination.ts';
import { isOutdated } from '../objects.ts';
import { explainForbidden } from './refusal.ts';

/** A ready Pod's request is forgotten after this many simulated ms. */
const recentMs = 65_000;

interface Refusal extends RequestReport<User, AccessAttributes> {
  readonly at: Ms;
  readonly count: number;
}

/** Returns the last refusal of each distinct request, by the uid of the Pod whose token it had. */
function indexRefusals({
  observer,
}: Examination): ReadonlyMap<string, ReadonlyMap<string, Refusal>> {
  const index = new Map<string, Map<string, Refusal>>();
  for (const { at, record } of observer.history.apiReports) {
    const report = record as unknown as RequestReport<User, AccessAttributes>;
    if (report.status !== 403 || report.progress?.stage !== 'authorization') continue;
    const [uid = ''] = report.user.extra?.['authentication.kubernetes.io/pod-uid'] ?? [];
    const refusals = index.get(uid) ?? new Map<string, Refusal>();
    const key = JSON.stringify(report.attributes);
    index.set(
      uid,
      refusals.set(key, { ...report, at, count: (refusals.get(key)?.count ?? 0) + 1 }),
    );
  }
  return index;
}

export function examinePodAccess(pod: Pod, examination: Examination): Findings {
  const refusals = examination.once(indexRefusals).get(pod.metadata.uid);
  if (!refusals || pod.metadata.deletionTimestamp || isOutdated(pod, examination)) return [];
  const isWorking = isPodReady(pod) || pod.status?.phase === 'Succeeded';
  for (const { at, count, user, attributes } of [...refusals.values()].sort(
    (a, b) => b.at - a.at,
  )) {
    if (isWorking && examination.world.now - at > recentMs) break;
    const finding = explainForbidden(examination.cluster, user, attributes);
    // A single request may be a test of the Pod's limits.
    if (finding !== undefined) return [{ ...finding, mayBeIntended: isWorking && count === 1 }];
  }
  return [];
}
