/**
 * kubeadm's etcd client: a joining control plane adds its member, and `reset` removes it. Follows
 * cmd/kubeadm/app/phases/etcd/local.go and util/etcd.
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
import { defaultCertificatesDir } from '../configuration.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import { etcdManifest } from '../phases/static-pods.ts';
import {
  sendRequest,
  type KubeadmCall,
  loadKubeconfig,
  errorMessageOf,
  KubeadmError,
} from './call.ts';
import type { InitContext } from './init-context.ts';

const manifestPath = '/etc/kubernetes/manifests/etcd.yaml';
const urlAnnotation = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';
/** Upstream's EtcdAPICall timeout, its retry interval, and the timeout of one attempt. */
const etcdApiCallMs = 120_000;
const retryMs = 500;
const timeoutMs = 2_000;

/** Reads the directory from the API server's manifest, which exists as long as the member does. */
const certificatesDirOf = (call: KubeadmCall): string =>
  /--etcd-cafile=(\S+)\/etcd\//.exec(
    call.read('/etc/kubernetes/manifests/kube-apiserver.yaml') ?? '',
  )?.[1] ?? defaultCertificatesDir;

/**
 * Sends a request to etcd until it succeeds.
 * @param failure the prefix of the error after a timeout.
 */
function* requestWithRetry(
  call: KubeadmCall,
  endpoints: readonly string[],
  request: EtcdRequestBody,
  failure: string,
): Coroutine<EtcdAnswer> {
  const files = `${certificatesDirOf(call)}/etcd`;
  const tls = {
    authority: `${files}/ca.crt`,
    certificate: `${files}/healthcheck-client.crt`,
    key: `${files}/healthcheck-client.key`,
  };
  const { process } = call;
  const giveUpAt = process.site.now + etcdApiCallMs;
  for (let order = endpoints; ; order = [...order.slice(1), ...order.slice(0, 1)]) {
    const caller = { process, endpoints: order, timeoutMs, tls };
    const answer = yield* callEtcd(caller, request);
    if (answer.type !== 'error') return answer;
    if (process.site.now >= giveUpAt) throw new KubeadmError(failure + answer.message);
    yield* sleep(retryMs);
  }
}

const membersIn = (answer: EtcdAnswer): readonly Member[] =>
  answer.type === 'members' ? answer.members : [];
const endpointsOf = (members: readonly Member[]): string[] =>
  members.flatMap(({ isLearner, clientUrls }) => (isLearner ? [] : clientUrls));
const memberAt = (members: readonly Member[], url: string): Member | undefined =>
  members.find(({ peerUrls }) => peerUrls.includes(url));

/** Lists etcd's members through its Pods. This includes members whose Node was deleted. */
function* findMembers(call: KubeadmCall): Coroutine<readonly Member[]> {
  const response = yield* sendRequest(
    call,
    loadKubeconfig(call, call.stringFlag('kubeconfig') ?? kubeconfigPath('admin')),
    {
      method: 'GET',
      path: '/api/v1/namespaces/kube-system/pods',
      query: { labelSelector: 'component=etcd,tier=control-plane' },
    },
  );
  if (response.status !== 200) {
    throw new KubeadmError(
      `could not retrieve the list of etcd endpoints: ${errorMessageOf(response)}`,
    );
  }
  const { items } = response.body as unknown as { readonly items: readonly Pod[] };
  const urls = items.flatMap(({ metadata }) => metadata.annotations?.[urlAnnotation] ?? []);
  const failure = 'error syncing endpoints with etcd: ';
  return membersIn(yield* requestWithRetry(call, urls, { type: 'member-list' }, failure));
}

/** Checks that every voting member responds. A dead one has to be removed first. */
function* checkMembers(call: KubeadmCall, members: readonly Member[], failure: string): Coroutine {
  for (const url of endpointsOf(members)) {
    const dial = `failed to dial endpoint ${url} with maintenance client: `;
    yield* requestWithRetry(call, [url], { type: 'status' }, failure + dial);
  }
}

/** The phase `check-etcd`. */
export function* checkEtcd({ call }: InitContext): Coroutine {
  call.println('[check-etcd] Checking that the etcd cluster is healthy');
  call.trace({ event: 'wait', for: 'etcd', dueAt: call.process.site.now + etcdApiCallMs });
  yield* checkMembers(call, yield* findMembers(call), 'etcd cluster is not healthy: ');
}

/** The phase `etcd-join`. The member joins as a learner, so that the quorum never waits for it. */
export function* joinEtcd({ call, cluster, machine }: InitContext): Coroutine {
  const failure = 'error creating local etcd static pod manifest file: ';
  const url = `https://${machine.advertiseAddress}:2380`;
  let members = yield* findMembers(call);
  const endpoints = endpointsOf(members);
  if (memberAt(members, url) === undefined) {
    const add: EtcdRequestBody = { type: 'member-add', peerUrls: [url], isLearner: true };
    members = membersIn(yield* requestWithRetry(call, endpoints, add, failure));
  }
  call.println('[etcd] Announced new etcd member joining to the existing etcd cluster');
  call.println('[etcd] Creating static Pod manifest for "etcd"');
  const initialCluster = initialClusterOf(members, machine.node, url);
  call.process.files.makeDirectory(cluster.etcd.local.dataDir);
  call.write(manifestPath, etcdManifest(cluster, machine, { initialCluster, isExisting: true }));
  call.trace({ event: 'wait', for: 'etcd', dueAt: call.process.site.now + etcdApiCallMs });
  const own = memberAt(members, url);
  if (own?.isLearner) {
    const promote: EtcdRequestBody = { type: 'member-promote', member: own.id };
    members = membersIn(yield* requestWithRetry(call, endpoints, promote, failure));
  }
  call.println(
    '[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s',
  );
  yield* checkMembers(call, members, failure);
}

/** Removes this machine's member during `reset`. A failure is only a warning. */
export function* leaveEtcd(call: KubeadmCall): Coroutine {
  const url = /--initial-advertise-peer-urls=(\S+)/.exec(call.read(manifestPath) ?? '')?.[1] ?? '';
  try {
    const members = yield* findMembers(call);
    const own = memberAt(members, url);
    if (own === undefined || members.length === 1) return;
    yield* requestWithRetry(
      call,
      endpointsOf(members),
      { type: 'member-remove', member: own.id },
      '',
    );
  } catch (problem) {
    if (!(problem instanceof KubeadmError)) throw problem;
    const advice = 'please manually remove this etcd member using etcdctl';
    const text = `[reset] Failed to remove etcd member: ${problem.message}, ${advice}`;
    call.warn('removeetcdmember.go:68', text);
  }
}
