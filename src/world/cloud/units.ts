/**
 * The services of the provider's machine. It has no kubelet, so the control plane is no Node and has
 * no Pods.
 */
import type { Pod } from '../../api/types.gen.ts';
import type { Program } from '../../host/index.ts';
import type { Unit } from '../../host/systemd/index.ts';
import { readYaml } from '../../k8s/client/read-yaml.ts';
import { kubeControllerManager } from '../../k8s/controllers/kube-controller-manager.ts';
import { kubeProxy } from '../../k8s/kube-proxy/index.ts';
import { kubeScheduler } from '../../k8s/scheduler/kube-scheduler.ts';
import { loginRefuser } from '../../programs/cloud/login-refuser.ts';
import { providerKubeconfigPath } from '../../programs/cloud/provider.ts';
import { bootstrapProgram } from '../../programs/kubeadm/addons-program.ts';
import { controlPlaneManifests, etcdManifest } from '../../programs/kubeadm/phases/static-pods.ts';
import { isNode, type WorldDefinition } from '../definition.ts';
import { finishedClusterOf } from '../disks/finished-cluster.ts';
import { installerName } from './files.ts';
import { cloudObjects, laterCloudObjects } from './objects.ts';
import { providerPrograms } from './programs.ts';

const service = (program: Program, flags: readonly string[] = []): Unit => ({
  name: program.name,
  description: program.name,
  program,
  args: [`/usr/local/bin/${program.name}`, ...flags],
  restart: 'always',
  restartSec: 1,
  isEnabled: true,
});

/** Returns the flags in a static Pod's manifest. */
const flagsOf = (manifest: string): readonly string[] =>
  (readYaml(manifest) as Pod).spec.containers[0]?.command?.slice(1) ?? [];

export function providerUnits(
  world: WorldDefinition,
  servers: { readonly etcd: Program; readonly apiserver: Program },
): Unit[] {
  const finished = finishedClusterOf(world);
  const { cluster, first } = finished;
  const manifests = controlPlaneManifests(cluster, first);
  const installer = bootstrapProgram({
    name: installerName,
    kubeconfig: providerKubeconfigPath(installerName),
    objects: () => cloudObjects(finished),
    later: {
      nodes: world.machines.filter((one) => isNode(one) && !one.isSpare).map(({ name }) => name),
      objects: () => laterCloudObjects(finished),
    },
    fieldManager: installerName,
    because: ['the provider installs it in every cluster'],
  });
  return [
    service(servers.etcd, flagsOf(etcdManifest(cluster, first))),
    service(servers.apiserver, flagsOf(manifests['kube-apiserver'])),
    service(kubeControllerManager, flagsOf(manifests['kube-controller-manager'])),
    service(kubeScheduler, flagsOf(manifests['kube-scheduler'])),
    // The API server and the visitors need its rules to reach a ClusterIP.
    service(kubeProxy, [
      `--kubeconfig=${providerKubeconfigPath(kubeProxy.name)}`,
      `--cluster-cidr=${cluster.networking.podSubnet}`,
      '--nodeport-addresses=127.0.0.1/32',
      '--proxy-mode=iptables',
    ]),
    ...providerPrograms.map((program) => service(program)),
    service(loginRefuser),
    { ...service(installer), restart: 'no' },
  ];
}
