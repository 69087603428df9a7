/**
 * A control plane's new manifests, one after the other: each must come up, or all are taken back.
 * Follows cmd/kubeadm/app/phases/upgrade/staticpods.go.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import { formatGoDuration } from '../../../lib/go/duration.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { sleep } from '../../../host/index.ts';
import { credentialPaths } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { formatDate } from '../../../shell/commands/date-format.ts';
import { controlPlaneManifests, etcdManifest } from '../phases/static-pods.ts';
import { adminOf, ask, type Call, Refusal } from './call.ts';
import { parsed } from './configuration-file.ts';
import type { InitContext } from './init-context.ts';
import { hostNameOf } from './node-name.ts';
import { patched } from './patches.ts';
import { certificateIn, hasExternalCa, renew, renewables } from './renewal.ts';

type Context = Pick<InitContext, 'call' | 'cluster'>;

export const manifestPath = (name: string): string => `/etc/kubernetes/manifests/${name}.yaml`;

/** The kubelet's certificate knows what the Node was called. */
const nodeOf = (call: Call): string =>
  certificateIn(call, credentialPaths.current)?.commonName.replace('system:node:', '') ??
  hostNameOf(call);

/** By component, out of the cluster's configuration: what was changed in the files by hand is lost. */
export function newManifests({
  call,
  cluster,
}: Context): readonly (readonly [name: string, text: string])[] {
  const flag = (name: string, of: string) =>
    new RegExp(`--${name}=(\\S+)`).exec(call.read(manifestPath(of)) ?? '')?.[1];
  const machine = {
    node: nodeOf(call),
    advertiseAddress:
      flag('advertise-address', 'kube-apiserver') ?? call.process.machine.description.ip,
    bindPort: Number(flag('secure-port', 'kube-apiserver') ?? 6443),
  };
  const peers = {
    initialCluster: flag('initial-cluster', 'etcd') ?? '',
    isExisting: flag('initial-cluster-state', 'etcd') === 'existing',
  };
  return Object.entries({
    ...(call.isOff('etcd-upgrade') ? {} : { etcd: etcdManifest(cluster, machine, peers) }),
    ...controlPlaneManifests(cluster, machine, hasExternalCa({ call, cluster })),
  }).map(([name, text]) => [name, patched(call, name, text)]);
}

/** What the API says of a component: the hash of this machine's manifest, and how it is. */
function* lookAtPod(
  call: Call,
  name: string,
): Coroutine<{ hash: string; isReady: boolean; count: number }> {
  const { body } = yield* ask(call, adminOf(call), {
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/pods',
    query: { labelSelector: `component=${name}` },
  });
  const { items = [] } = body as unknown as { items?: readonly Pod[] };
  const own = items.find(({ spec }) => spec.nodeName === nodeOf(call));
  return {
    hash: own?.metadata.annotations?.['kubernetes.io/config.hash'] ?? '',
    isReady: own?.status?.containerStatuses?.[0]?.ready === true,
    count: items.length,
  };
}

/** Gives the kubelet the manifest, and tells whether the new Pod has come up in time. */
function* replace(call: Call, name: string, text: string): Coroutine<boolean> {
  const { site } = call.process;
  const before = yield* lookAtPod(call, name);
  call.write(manifestPath(name), text);
  if (call.isDryRun) return true;
  const patienceMs = call.timeoutMs('upgradeManifests');
  call.say('[upgrade/staticpods] Waiting for the kubelet to restart the component');
  call.say(`[upgrade/staticpods] This can take up to ${formatGoDuration(patienceMs)}`);
  const dueAt = site.now + patienceMs;
  call.trace({ event: 'wait', for: 'control-plane', dueAt });
  while (site.now < dueAt) {
    yield* sleep(1_000);
    const { hash, isReady, count } = yield* lookAtPod(call, name);
    if (hash === before.hash || !isReady) continue;
    call.say(`[apiclient] Found ${count} Pods for label selector component=${name}`);
    call.say(`[upgrade/staticpods] Component "${name}" upgraded successfully!`);
    return true;
  }
  return false;
}

/** So a cluster that is upgraded once a year never sees a certificate expire. */
function renewAll(context: Context, component: string): readonly string[] {
  const names =
    {
      etcd: 'etcd-server etcd-peer etcd-healthcheck-client',
      'kube-apiserver':
        'apiserver apiserver-kubelet-client front-proxy-client apiserver-etcd-client',
      people: 'admin.conf super-admin.conf',
    }[component] ?? `${component.replace('kube-', '')}.conf`;
  const all = context.call.isOff('certificate-renewal') ? [] : renewables(context.cluster);
  return names
    .split(' ')
    .filter((name) => all.some((one) => one.name === name && renew(context, one) === 'renewed'));
}

export function* upgradeStaticPods(context: Context): Coroutine {
  const { call } = context;
  const say = (line: string) => call.say(`[upgrade/staticpods] ${line}`);
  const backups = `/etc/kubernetes/tmp/kubeadm-backup-manifests-${formatDate(call.process.site.clock, '%Y-%m-%d-%H-%M-%S')}`;
  const replaced = new Map<string, string>();
  say(`Writing new Static Pod manifests to "${call.temporaryFolder('upgraded-manifests')}"`);
  for (const [name, text] of newManifests(context)) {
    const path = manifestPath(name);
    const old = call.read(path) ?? '';
    say(`Preparing for "${name}" upgrade`);
    for (const renewed of renewAll(context, name)) say(`Renewing ${renewed} certificate`);
    if (isDeepEqual(parsed(old), parsed(text))) {
      say(`Current and new manifests of ${name} are equal, skipping upgrade`);
    } else {
      say(
        `Moving new manifest to "${path}" and backing up old manifest to "${backups}/${name}.yaml"`,
      );
      call.write(`${backups}/${name}.yaml`, old);
      replaced.set(path, old);
      if (!(yield* replace(call, name, text))) {
        for (const [at, before] of replaced) call.write(at, before);
        throw new Refusal(
          "couldn't complete the static Pod upgrade: couldn't upgrade control plane. kubeadm has tried " +
            'to recover everything into the earlier state. Errors faced: context deadline exceeded',
        );
      }
    }
    if (name === 'etcd') call.say('[upgrade/etcd] Waiting for etcd to become available');
  }
  renewAll(context, 'people');
}
