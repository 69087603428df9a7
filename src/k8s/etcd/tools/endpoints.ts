/**
 * `etcdctl endpoint …` and `move-leader`, which query each member separately. Upstream:
 * ep_command.go.
 */
import { formatGoDuration } from '../../../lib/go/duration.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type MemberStatus, etcdErrors } from '../protocol.ts';
import { storageVersionOf } from '../version.ts';
import { type Difference } from '../../../lib/kubernetes/differences.ts';
import { type EtcdctlCall, type EtcdctlCommand, EtcdctlUsageError, EtcdctlError } from './call.ts';
import { parseId } from './members.ts';
import { sizeText } from './tables.ts';

/** The time that the TLS handshake adds to the first request. */
const handshakeMs = 8;

/** Returns the given endpoints or, with `--cluster`, those of all members. */
export function* endpointsOf(call: EtcdctlCall): Coroutine<readonly string[]> {
  if (!call.isSet('cluster')) return call.endpoints;
  const answer = yield* call.tryRequest({ type: 'member-list' });
  if (answer.type === 'members') return answer.members.flatMap(({ clientUrls }) => clientUrls);
  const why = answer.type === 'error' ? answer.message : '';
  throw new EtcdctlError(`failed to fetch endpoints from etcd cluster member list: ${why}`);
}

function* activeAlarms(call: EtcdctlCall, endpoint: string): Coroutine<string | undefined> {
  const answer = yield* call.tryRequest({ type: 'status' }, [endpoint]);
  if (answer.type !== 'status') return 'Unable to fetch the alarm list';
  const { length } = answer.status.alarms;
  return length === 0 ? undefined : `Active Alarm(s): ${'NOSPACE '.repeat(length)}`;
}

/** A member is healthy if it can serve a linearizable read, which needs a quorum. */
export const endpointHealth: EtcdctlCommand = function* (call) {
  const { process } = call;
  const found = [];
  for (const endpoint of yield* endpointsOf(call)) {
    const startedAt = process.site.now;
    const answer = yield* call.tryRequest({ type: 'range', query: { key: 'health' } }, [endpoint]);
    const took = formatGoDuration(process.site.now - startedAt + handshakeMs);
    const error = answer.type === 'error' ? answer.message : yield* activeAlarms(call, endpoint);
    found.push({ endpoint, health: error === undefined, took, error });
  }
  if (call.format === 'simple') {
    for (const { endpoint, health, took, error } of found) {
      if (health) {
        process.print(`${endpoint} is healthy: successfully committed proposal: took = ${took}\n`);
      } else process.printError(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`);
    }
  } else {
    const rows = found.map(({ endpoint, health, took, error = '' }) => [
      endpoint,
      health,
      took,
      error,
    ]);
    call.printResult(['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'], rows, found);
  }
  if (found.some(({ health }) => !health)) throw new EtcdctlError('unhealthy cluster');
};

type EndpointStatus = MemberStatus & { readonly endpoint: string };

export const endpointStatus: EtcdctlCommand = function* (call) {
  const endpoints = yield* endpointsOf(call);
  const found: EndpointStatus[] = [];
  for (const endpoint of endpoints) {
    const answer = yield* call.tryRequest({ type: 'status' }, [endpoint]);
    if (answer.type === 'status') found.push({ ...answer.status, endpoint });
    if (answer.type !== 'error') continue;
    call.process.printError(
      `Failed to get the status of endpoint ${endpoint} (${answer.message})\n`,
    );
  }
  const columns = statusColumns.filter(([, , since]) => since === undefined || call.has(since));
  call.printResult(
    columns.map(([head]) => head),
    found.map((status) => columns.map(([, cell]) => cell(status))),
    found.map((status) => statusJson(call, status)),
  );
  if (found.length < endpoints.length) throw new EtcdctlError();
};

/** Formats the alarm of the member with this ID. */
export const alarmText = (id: string): string => `memberID:${BigInt(`0x${id}`)} alarm:NOSPACE `;

const errorsOf = ({ leader, alarms }: MemberStatus): string[] => [
  ...(leader === undefined ? [etcdErrors.noLeader] : []),
  ...alarms.map(alarmText),
];

type Column = readonly [
  head: string,
  cell: (status: EndpointStatus) => unknown,
  since?: Difference,
];

const unusedShare = ({ dbSizeBytes, dbSizeInUseBytes }: MemberStatus): string =>
  `${100 - Math.floor((dbSizeInUseBytes * 100) / dbSizeBytes)}%`;

const statusColumns: readonly Column[] = [
  ['ENDPOINT', (status) => status.endpoint],
  ['ID', (status) => status.memberId],
  ['VERSION', (status) => status.version],
  ['STORAGE VERSION', (status) => storageVersionOf(status.version), 'etcdStorageVersion'],
  ['DB SIZE', (status) => sizeText(status.dbSizeBytes)],
  ['IN USE', (status) => sizeText(status.dbSizeInUseBytes), 'etcdStorageVersion'],
  ['PERCENTAGE NOT IN USE', unusedShare, 'etcdStorageVersion'],
  ['QUOTA', (status) => sizeText(status.quotaBytes), 'etcdStorageVersion'],
  ['IS LEADER', (status) => status.leader === status.memberId],
  ['IS LEARNER', (status) => status.isLearner],
  ['RAFT TERM', (status) => status.raftTerm],
  ['RAFT INDEX', (status) => status.raftIndex],
  ['RAFT APPLIED INDEX', (status) => status.raftAppliedIndex],
  ['ERRORS', (status) => errorsOf(status).join(', ')],
  ['DOWNGRADE TARGET VERSION', () => '', 'etcdStorageVersion'],
  ['DOWNGRADE ENABLED', () => false, 'etcdStorageVersion'],
];

const statusJson = (call: EtcdctlCall, status: EndpointStatus) => ({
  Endpoint: status.endpoint,
  Status: {
    header: {
      cluster_id: call.jsonId(status.clusterId),
      member_id: call.jsonId(status.memberId),
      revision: status.revision,
      raft_term: status.raftTerm,
    },
    version: status.version,
    dbSize: status.dbSizeBytes,
    leader: status.leader && call.jsonId(status.leader),
    raftIndex: status.raftIndex,
    raftTerm: status.raftTerm,
    raftAppliedIndex: status.raftAppliedIndex,
    errors: errorsOf(status).length > 0 ? errorsOf(status) : undefined,
    dbSizeInUse: status.dbSizeInUseBytes,
    isLearner: status.isLearner || undefined,
    ...(call.has('etcdStorageVersion') && {
      storageVersion: storageVersionOf(status.version),
      dbSizeQuota: status.quotaBytes,
      downgradeInfo: {},
    }),
  },
});

export const moveLeader: EtcdctlCommand = function* (call) {
  const { args, endpoints, process } = call;
  if (args.length !== 2) throw new EtcdctlUsageError('move-leader command needs 1 argument');
  const member = parseId(args[1] as string);
  for (const endpoint of endpoints) {
    const { status } = yield* call.request({ type: 'status' }, 'status', [endpoint]);
    if (status.leader !== status.memberId) continue;
    yield* call.request({ type: 'move-leader', member }, 'move-leader', [endpoint]);
    return process.print(`Leadership transferred from ${status.leader} to ${member}\n`);
  }
  throw new EtcdctlUsageError(`no leader endpoint given at [${endpoints.join(' ')}]`);
};
