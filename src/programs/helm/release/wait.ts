/** Waits until objects are ready or deleted. Follows helm/helm pkg/kube/statuswait.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { Info } from '../../kubectl/targets.ts';
import { watchUntil } from '../../kubectl/watch-until.ts';
import { HelmError } from '../errors.ts';
import type { Cluster } from './cluster.ts';
import { type Readiness, readinessOf } from './readiness.ts';

type ReadinessCheck = (kind: string, object: JsonObject) => Readiness;

/** The timeout that Helm uses for `--timeout 0`. */
const defaultTimeoutMs = 30_000;

/** Waits until every object is ready or has failed. Throws unless all are ready. */
export const waitUntilReady = (
  cluster: Cluster,
  infos: readonly Info[],
  timeoutMs: number,
  check: ReadinessCheck = readinessOf,
): Coroutine => wait(cluster, infos, { timeoutMs, check, wanted: 'Current' });

export const waitUntilDeleted = (
  cluster: Cluster,
  infos: readonly Info[],
  timeoutMs: number,
): Coroutine => wait(cluster, infos, { timeoutMs, check: readinessOf, wanted: 'NotFound' });

function* wait(
  { kube }: Cluster,
  infos: readonly Info[],
  options: { timeoutMs: number; check: ReadinessCheck; wanted: Readiness['status'] },
): Coroutine {
  const { timeoutMs, check, wanted } = options;
  const untilMs = kube.process.site.now + (timeoutMs || defaultTimeoutMs);
  const problems: string[] = [];
  let isLate = false;
  for (const info of infos.filter(({ name }) => name !== '')) {
    const { kind } = info.resource;
    let last: Readiness = { status: 'NotFound', message: 'Resource not found' };
    const missing = last;
    const isSettled = (object: JsonObject | undefined) => {
      last = object === undefined ? missing : check(kind, object);
      return last.status === wanted || (wanted === 'Current' && last.status === 'Failed');
    };
    if (!(yield* watchUntil(kube, info, isSettled, untilMs))) isLate = true;
    if (last.status === wanted) continue;
    problems.push(
      `resource ${kind}/${info.namespace}/${info.name} ` +
        `${wanted === 'Current' ? 'not ready' : 'still exists'}. ` +
        `status: ${last.status}, message: ${last.message}`,
    );
  }
  if (isLate) problems.push('context deadline exceeded');
  if (problems.length > 0) throw new HelmError(problems.join('\n'));
}
