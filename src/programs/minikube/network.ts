/**
 * minikube's Pod network: the bridge plugin, kindnet or Calico.
 *
 * Simplified (minikube): A cluster with one node uses the bridge plugin, and gets kindnet with its
 * second node. Its Pods keep running. The real minikube with containerd has kindnet from the start.
 */
import { calicoManifest } from '../../addons/calico/manifest.ts';
import { newestCalico } from '../../addons/calico/releases.ts';
import { calicoNote } from '../../host/notes/network-plugins.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { bridgeConfig, kindnetConfigPath, kindnetManifest } from '../kindnet/index.ts';
import type { NodeBoot } from './boot.ts';
import { apiPort, nodeIp } from './constants.ts';

export const bridgeConfigPath = '/etc/cni/net.d/1-k8s.conflist';

/** The subnet is the Pod range of the first Node. */
export const firstBridgeConfig = (): string => bridgeConfig('bridge', '10.244.0.0/24');

const apiServer = { ip: nodeIp, port: apiPort };
const apply = 'kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f -';

/** Installs the network plugin of a new cluster. Returns true if the caller must write the bridge's file. */
export function* installNetwork(primary: NodeBoot, hasWorkers: boolean): Coroutine<boolean> {
  const { call } = primary;
  const asked = call.value('cni') ?? 'auto';
  const plugin = asked === 'auto' ? (hasWorkers ? 'kindnet' : 'bridge') : asked;
  const title = { bridge: 'bridge CNI', calico: 'Calico' }[plugin] ?? 'CNI';
  call.say('cni', `Configuring ${title} (Container Networking Interface) ...`);
  if (plugin === 'kindnet') yield* primary.run(apply, { input: kindnetManifest(apiServer) });
  if (plugin === 'calico') {
    yield* primary.run(apply, { input: calicoManifest(newestCalico) });
    call.process.printError(`${calicoNote}\n`);
  }
  return plugin === 'bridge';
}

/** Replaces the bridge plugin, which connects only the Pods of one node, with kindnet. */
export function* prepareNetworkForWorkers(primary: NodeBoot): Coroutine {
  if (!(yield* primary.test(`test -e ${bridgeConfigPath}`))) return;
  primary.call.say('cni', 'Configuring CNI (Container Networking Interface) ...');
  // The link keeps the addresses of the running Pods reserved.
  const reservations = '/var/lib/cni/networks';
  const link = `mkdir -p ${reservations}/bridge; ln -sfn ${reservations}/bridge ${reservations}/kindnet`;
  yield* primary.run(`${link}; ${apply}`, { input: kindnetManifest(apiServer) });
  yield* primary.waitFor('waiting for kindnet', () =>
    primary.test(`test -e ${kindnetConfigPath}; rm -f ${bridgeConfigPath}`),
  );
}
