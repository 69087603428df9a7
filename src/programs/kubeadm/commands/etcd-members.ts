/**
 * kubeadm as a client of etcd: a control plane that joins adds its member, one that is reset takes
 * it away. Follows cmd/kubeadm/app/phases/etcd/local.go and util/etcd.
 */
import type { Pod } from '../../../api/types.gen.ts';
import { sleep } from '../../../host/index.ts';
import {
  type EtcdRequestBody,
  callEtcd,
  type EtcdAnswer,
  initialClusterOf,
  type Member,
} from '../../../k8s/etcd/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { defaultCluster } from '../configuration.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import { etcdManifest } from '../phases/static-pods.ts';
import { ask, type Call, configOf, messageOf, Refusal } from './call.ts';
import type { InitContext } from './init-context.ts';

const manifestPath = '/etc/kubernetes/manifests/etcd.yaml';
const urlAnnotation = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';
/** Upstream's EtcdAPICall, its retry interval, and the time for one try. */
const patienceMs = 120_000;
const retryMs = 500;
const timeoutMs = 2_000;

/** The API server's manifest is there before the member is added, and until it is removed. */
const certificatesDirOf = (call: Call): string =>
  /--etcd-cafile=(\S+)\/etcd\//.exec(
    call.read('/etc/kubernetes/manifests/kube-apiserver.yaml') ?? '',
  )?.[1] ?? defaultCluster.certificatesDir;

/** Asks until etcd agrees. @param failure what is said before etcd's own words, if it never does. */
function* insist(
  call: Call,
  endpoints: readonly string[],
  question: EtcdRequestBody,
  failure: string,
): Coroutine<EtcdAnswer> {
  const files = `${certificatesDirOf(call)}/etcd`;
  const tls = {
    authority: `${files}/ca.crt`,
    certificate: `${files}/healthcheck-client.crt`,
    key: `${files}/healthcheck-client.key`,
  };
  const { process } = call;
  const giveUpAt = process.site.now + patienceMs;
  for (let order = endpoints; ; order = [...order.slice(1), ...order.slice(0, 1)]) {
    const caller = { process, endpoints: order, timeoutMs, tls };
    const answer = yield* callEtcd(caller, question);
    if (answer.type !== 'error') return answer;
    if (process.site.now >= giveUpAt) throw new Refusal(failure + answer.message);
    yield* sleep(retryMs);
  }
}

const membersIn = (answer: EtcdAnswer): readonly Member[] =>
  answer.type === 'members' ? answer.members : [];
const endpointsOf = (members: readonly Member[]): string[] =>
  members.flatMap(({ isLearner, clientUrls }) => (isLearner ? [] : clientUrls));
const memberAt = (members: readonly Member[], url: string): Member | undefined =>
  members.find(({ peerUrls }) => peerUrls.includes(url));

/** The API knows etcd's Pods, and these know all members: also those whose Node was deleted. */
function* findMembers(call: Call): Coroutine<readonly Member[]> {
  const response = yield* ask(call, configOf(call, kubeconfigPath('admin')), {
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/pods',
    query: { labelSelector: 'component=etcd,tier=control-plane' },
  });
  if (response.status !== 200) {
    throw new Refusal(`could not retrieve the list of etcd endpoints: ${messageOf(response)}`);
  }
  const { items } = response.body as unknown as { readonly items: readonly Pod[] };
  const urls = items.flatMap(({ metadata }) => metadata.annotations?.[urlAnnotation] ?? []);
  const failure = 'error syncing endpoints with etcd: ';
  return membersIn(yield* insist(call, urls, { type: 'member-list' }, failure));
}

/** Each voter must answer: one that is dead for good has to be removed first. */
function* askEach(call: Call, members: readonly Member[], failure: string): Coroutine {
  for (const url of endpointsOf(members)) {
    const dial = `failed to dial endpoint ${url} with maintenance client: `;
    yield* insist(call, [url], { type: 'status' }, failure + dial);
  }
}

/** The phase `check-etcd`. */
export function* checkEtcd({ call }: InitContext): Coroutine {
  call.say('[check-etcd] Checking that the etcd cluster is healthy');
  call.trace({ event: 'wait', for: 'etcd', dueAt: call.process.site.now + patienceMs });
  yield* askEach(call, yield* findMembers(call), 'etcd cluster is not healthy: ');
}

/** The phase `etcd-join`: as a learner first, so that the quorum never waits for the newcomer. */
export function* joinEtcd({ call, cluster, machine }: InitContext): Coroutine {
  const failure = 'error creating local etcd static pod manifest file: ';
  const url = `https://${machine.advertiseAddress}:2380`;
  let members = yield* findMembers(call);
  const endpoints = endpointsOf(members);
  if (memberAt(members, url) === undefined) {
    const add: EtcdRequestBody = { type: 'member-add', peerUrls: [url], isLearner: true };
    members = membersIn(yield* insist(call, endpoints, add, failure));
  }
  call.say('[etcd] Announced new etcd member joining to the existing etcd cluster');
  call.say('[etcd] Creating static Pod manifest for "etcd"');
  const initialCluster = initialClusterOf(members, machine.node, url);
  call.process.files.makeDirectory(cluster.etcd.local.dataDir);
  call.write(manifestPath, etcdManifest(cluster, machine, { initialCluster, isExisting: true }));
  call.trace({ event: 'wait', for: 'etcd', dueAt: call.process.site.now + patienceMs });
  const own = memberAt(members, url);
  if (own?.isLearner) {
    const promote: EtcdRequestBody = { type: 'member-promote', member: own.id };
    members = membersIn(yield* insist(call, endpoints, promote, failure));
  }
  call.say('[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s');
  yield* askEach(call, members, failure);
}

/** Of `reset`: the others shall not count on this machine's member. A failure is only a warning. */
export function* leaveEtcd(call: Call): Coroutine {
  const url = /--initial-advertise-peer-urls=(\S+)/.exec(call.read(manifestPath) ?? '')?.[1] ?? '';
  try {
    const members = yield* findMembers(call);
    const own = memberAt(members, url);
    if (own === undefined || members.length === 1) return;
    yield* insist(call, endpointsOf(members), { type: 'member-remove', member: own.id }, '');
  } catch (problem) {
    if (!(problem instanceof Refusal)) throw problem;
    const advice = 'please manually remove this etcd member using etcdctl';
    const text = `[reset] Failed to remove etcd member: ${problem.message}, ${advice}`;
    call.warn('removeetcdmember.go:68', text);
  }
}
