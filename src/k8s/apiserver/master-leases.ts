/**
 * How the API servers of a cluster know of each other: each keeps its address in etcd, under a lease
 * that ends soon after it does. Follows pkg/controlplane/reconcilers/lease.go. Simplified: a server
 * whose etcd has one member takes itself for the only one, and keeps no lease.
 */
import type { Coroutine } from '../../kernel/index.ts';
import { type Operation, type Txn, prefixEnd } from '../etcd/index.ts';
import { EtcdError, type Server, ask, transact } from './request-context.ts';

const prefix = '/registry/masterleases/';
const ttlSeconds = 15;
/** How often a server renews its lease, and looks at the others'. */
export const renewalMs = 10_000;

const always = (...success: Operation[]): Txn => ({ compare: [], success, failure: [] });

/** Renews this server's lease. @returns the addresses of all that live; none while etcd is away. */
export function* renewLease({ options }: Server): Coroutine<readonly string[]> {
  const { advertiseAddress: ip } = options;
  try {
    const { answer } = yield* ask({ type: 'lease-grant', ttlSeconds });
    if (answer.type !== 'lease') return [];
    const value = { apiVersion: 'v1', kind: 'Endpoints', subsets: [{ addresses: [{ ip }] }] };
    const { results } = yield* transact(
      always(
        { op: 'put', key: prefix + ip, value, lease: answer.lease },
        { op: 'range', key: prefix, end: prefixEnd(prefix) },
      ),
    );
    return results[1]?.op === 'range'
      ? results[1].kvs.map(({ key }) => key.slice(prefix.length))
      : [];
  } catch (problem) {
    if (!(problem instanceof EtcdError)) throw problem;
    return [];
  }
}

/** A server that is shut down does not let the others wait for its lease to end. */
export function giveUpLease({ etcd, options }: Server): void {
  const txn = always({ op: 'delete', key: prefix + options.advertiseAddress });
  etcd.request({ type: 'txn', txn }, () => undefined);
}
