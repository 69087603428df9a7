/** `etcdctl member …`. Upstream: etcdctl/ctlv3/command/member_command.go. */
import { initialClusterOf } from '../membership.ts';
import { urlProblem } from '../urls.ts';
import { type EtcdctlCall, type EtcdctlCommand, EtcdctlUsageError, EtcdctlError } from './call.ts';

export const memberList: EtcdctlCommand = function* (call) {
  const { members, clusterId } = yield* call.request({ type: 'member-list' }, 'members');
  call.printResult(
    ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'],
    members.map(({ id, name, peerUrls, clientUrls, isLearner }) => {
      return [
        id,
        name ? 'started' : 'unstarted',
        name,
        peerUrls.join(),
        clientUrls.join(),
        isLearner,
      ];
    }),
    {
      header: { cluster_id: call.jsonId(clusterId) },
      members: members.map(({ id, name, peerUrls, clientUrls, isLearner }) => ({
        ID: call.jsonId(id),
        name: name || undefined,
        peerURLs: peerUrls,
        clientURLs: name ? clientUrls : undefined,
        isLearner: isLearner || undefined,
      })),
    },
  );
};

function peerUrlsOf(call: EtcdctlCall): string[] {
  const urls = (call.value('peer-urls') ?? '').split(',').filter(Boolean);
  if (urls.length === 0) throw new EtcdctlUsageError('member peer urls not provided');
  const problem = urls.map(urlProblem).find(Boolean);
  if (problem !== undefined) throw new EtcdctlError(problem);
  return urls;
}

/**
 * Parses a hexadecimal member ID.
 * @param wrapError wraps Go's error in the command's own message.
 */
export function parseId(word: string, wrapError = (problem: string) => problem): string {
  const id = word.toLowerCase().replace(/^0+(?=.)/, '');
  if (/^[0-9a-f]{1,16}$/.test(id)) return id;
  const why = /^[0-9a-f]+$/.test(id) ? 'value out of range' : 'invalid syntax';
  throw new EtcdctlUsageError(wrapError(`strconv.ParseUint: parsing "${word}": ${why}`));
}

function printMemberChange(
  { process }: EtcdctlCall,
  id: string,
  done: string,
  cluster: string,
): void {
  process.print(`Member ${id.padStart(16)} ${done} cluster ${cluster.padStart(16)}\n`);
}

export const memberAdd: EtcdctlCommand = function* (call) {
  const [, , name, ...more] = call.args;
  if (name === undefined) throw new EtcdctlUsageError('member name not provided');
  if (more.length > 0) {
    const urls = more.filter((word) => word.startsWith('http'));
    throw new EtcdctlUsageError(
      ['too many arguments', ...urls].join(', did you mean --peer-urls='),
    );
  }
  const peerUrls = peerUrlsOf(call);
  const [url = ''] = peerUrls;
  const ask = { type: 'member-add', peerUrls, isLearner: call.isSet('learner') } as const;
  const { members, clusterId } = yield* call.request(ask, 'members');
  printMemberChange(
    call,
    members.find((one) => one.peerUrls.includes(url))?.id ?? '',
    'added to',
    clusterId,
  );
  call.process.print(`
ETCD_NAME="${name}"
ETCD_INITIAL_CLUSTER="${initialClusterOf(members, name, url)}"
ETCD_INITIAL_ADVERTISE_PEER_URLS="${peerUrls.join()}"
ETCD_INITIAL_CLUSTER_STATE="existing"
`);
};

/** Creates a command that takes one member ID. */
export const memberChange = (
  type: 'member-remove' | 'member-promote' | 'member-update',
  done: string,
): EtcdctlCommand =>
  function* (call) {
    const [, , word, ...more] = call.args;
    if (word === undefined || more.length > 0)
      throw new EtcdctlUsageError('member ID is not provided');
    const member = parseId(word, (why) => `bad member ID arg (${why}), expecting ID in Hex`);
    const ask =
      type === 'member-update' ? { type, member, peerUrls: peerUrlsOf(call) } : { type, member };
    printMemberChange(call, member, done, (yield* call.request(ask, 'members')).clusterId);
  };
