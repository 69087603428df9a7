/**
 * Lets the API servers of a cluster find each other: each stores its address in etcd, under a lease
 * that expires soon after it stops. Follows pkg/controlplane/reconcilers/lease.go.
 *
 * Simplified (API server): If etcd has one member, the API server assumes that it is the only API
 * server, and does not register itself in etcd.
 */
import type { Coroutine } from '../../kernel/index.ts';
import { type Operation, type Txn, prefixEnd } from '../etcd/index.ts';
import { EtcdError, type Server, callEtcd, transact } from './request-context.ts';

const prefix = '/registry/masterleases/';
const ttlSeconds = 15;
/** How often a server renews its lease and reads the others. */
export const renewalMs = 10_000;

const always = (...success: Operation[]): Txn => ({ compare: [], success, failure: [] });

/**
 * Renews this server's lease.
 * @returns the addresses of all live servers, or none if etcd is unavailable.
 */
export function* renewLease({ options }: Server): Coroutine<readonly string[]> {
  const { advertiseAddress: ip } = options;
  try {
    const { answer } = yield* callEtcd({ type: 'lease-grant', ttlSeconds });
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

/** Deletes this server's lease at shutdown, so that the others need not wait for it to expire. */
export function giveUpLease({ etcd, options }: Server): void {
  const txn = always({ op: 'delete', key: prefix + options.advertiseAddress });
  etcd.request({ type: 'txn', txn }, () => undefined);
}
