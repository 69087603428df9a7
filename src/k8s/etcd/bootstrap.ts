/**
 * Bootstraps a member with an empty data directory: it creates a new cluster, or joins the cluster
 * it was added to. The `--initial-…` flags apply only here. Upstream: server/etcdserver/server.go.
 */
import type { Process } from '../../host/index.ts';
import { Database } from './database.ts';
import { type MemberData, initialMemberData, memberData } from './disk.ts';
import { Logger } from './logger.ts';
import { initialMembers } from './membership.ts';
import type { PeerFrame } from './peer.ts';
import type { EtcdAnswer, Member } from './protocol.ts';
import type { EtcdFlags } from './start-up.ts';
import { dialError, peerEndpoint, urlProblem } from './urls.ts';

/** The cluster as the `--initial-…` flags describe it. */
export interface InitialCluster {
  readonly own: Member;
  readonly members: readonly Member[];
}

type MemberList = EtcdAnswer & { readonly type: 'members' };

export const memberNameOf = (flags: EtcdFlags): string => flags.get('name') ?? 'default';
export const peerUrlsOf = (flags: EtcdFlags): string[] =>
  (flags.get('initial-advertise-peer-urls') ?? 'http://localhost:2380').split(',');

/** Parses the `--initial-…` flags. Returns an error message if they are inconsistent. */
export function parseInitialCluster(flags: EtcdFlags): InitialCluster | string {
  const name = memberNameOf(flags);
  const urls = peerUrlsOf(flags);
  const text = flags.get('initial-cluster') ?? urls.map((url) => `${name}=${url}`).join(',');
  const members = initialMembers(text, flags.get('initial-cluster-token'));
  const all = members.flatMap(({ peerUrls }) => peerUrls);
  const own = members.find((member) => member.name === name);
  const problem = all.map(urlProblem).find(Boolean);
  if (problem !== undefined) return problem;
  if (own !== undefined && urlsOf(own) === urls.toSorted().join()) {
    if (new Set(all).size === all.length) return { own, members };
  }
  return describeMismatch(flags, text, own);
}

function describeMismatch(flags: EtcdFlags, cluster: string, own: Member | undefined): string {
  const urls = peerUrlsOf(flags).toSorted().join();
  if (own === undefined) {
    return `couldn't find local name "${memberNameOf(flags)}" in the initial cluster configuration`;
  }
  if (urlsOf(own) === urls) return `initial cluster ${cluster} has duplicate url`;
  return `--initial-cluster has ${own.name}=${urlsOf(own)} but missing from --initial-advertise-peer-urls=${urls}`;
}

const urlsOf = ({ peerUrls }: Member): string => peerUrls.toSorted().join();

/**
 * @param done receives the member's initial data or an error message; at once if there are no
 * peers.
 */
export function bootstrap(
  process: Process,
  flags: EtcdFlags,
  done: (data: MemberData | string) => void,
): void {
  const initial = parseInitialCluster(flags);
  if (typeof initial === 'string') return done(initial);
  const { own, members } = initial;
  const others = members.flatMap((member) => (member === own ? [] : member.peerUrls));
  const begin =
    flags.get('initial-cluster-state') === 'existing' ? joinExistingCluster : bootstrapNewCluster;
  if (others.length === 0) done(begin(initial, undefined));
  else getClusterFromPeers(process, others.toSorted(), (list) => done(begin(initial, list)));
}

/** A member that ran before and lost its data has lost its votes too: it must be added again. */
function bootstrapNewCluster(
  { own, members }: InitialCluster,
  list: MemberList | undefined,
): MemberData | string {
  return list?.members.some(({ id, clientUrls }) => id === own.id && clientUrls.length > 0)
    ? `member ${own.id} has already been bootstrapped`
    : initialMemberData(own.id, members);
}

function joinExistingCluster(
  { own, members }: InitialCluster,
  list: MemberList | undefined,
): MemberData | string {
  if (list === undefined) {
    return 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
  }
  const invalid = `error validating peerURLs ${clusterText(list)}`;
  if (list.members.length !== members.length) return `${invalid}: member count is unequal`;
  const unmatched = list.members.find((known) => !members.map(urlsOf).includes(urlsOf(known)));
  if (unmatched !== undefined) {
    return `${invalid}: PeerURLs: no match found for existing member (${unmatched.id}, [${urlsOf(unmatched)}])`;
  }
  const { id } = list.members.find((known) => urlsOf(known) === urlsOf(own)) as Member;
  const database = new Database(list.clusterId, { members: list.members, removed: [] });
  return memberData(id, database, { index: 0, term: 0 });
}

/** Formats the cluster as Go prints the struct. */
function clusterText({ clusterId, members }: MemberList): string {
  const each = members.map(
    ({ id, name, peerUrls, clientUrls, isLearner }) =>
      `&{ID:${id} RaftAttributes:{PeerURLs:[${peerUrls.join(' ')}] IsLearner:${isLearner}} ` +
      `Attributes:{Name:${name} ClientURLs:[${clientUrls.join(' ')}]}}`,
  );
  return `{ClusterID:${clusterId} Members:[${each.join(' ')}] RemovedMemberIDs:[]}`;
}

/** Fetches the member list from the first peer that responds. */
function getClusterFromPeers(
  process: Process,
  [url, ...rest]: readonly string[],
  done: (list: MemberList | undefined) => void,
): void {
  if (url === undefined) return done(undefined);
  const closed = (reason: Parameters<typeof dialError>[1]) => {
    const address = `${url}/members`;
    new Logger(process).warn('etcdserver/cluster_util.go:82', 'failed to get cluster response', {
      address,
      error: `Get "${address}": ${dialError(url, reason)}`,
    });
    getClusterFromPeers(process, rest, done);
  };
  const endpoint = peerEndpoint(process, url);
  if (endpoint === undefined) return closed(undefined);
  const received = (payload: unknown) => {
    connection.close();
    if ((payload as EtcdAnswer).type === 'members') done(payload as MemberList);
    else closed('closed');
  };
  const options = { detail: 'brief', timeoutMs: 2_000 } as const;
  const connection = process.net.connect(process, endpoint, { received, closed }, options);
  connection.send({ type: 'members' } satisfies PeerFrame, 'GET /members');
}
