/** Describes the cluster that kubeadm would have built on a world's machines. */
import { machinesOf, type WorldDefinition } from '../definition.ts';
import { defaultCluster } from '../../programs/kubeadm/configuration.ts';
import type { FinishedCluster } from '../../programs/kubeadm/phases/finished.ts';
import {
  defaultClassManifest,
  storageProvisionerManifest,
} from '../../addons/storage-provisioner/manifest.ts';
import { desktopStorage } from '../../addons/storage-provisioner/variants.ts';
import { readYaml } from '../../k8s/client/read-yaml.ts';
import type { JsonObject } from '../../lib/json.ts';

const desktopAddons = (): JsonObject[] =>
  [storageProvisionerManifest, defaultClassManifest]
    .flatMap((manifestOf) => manifestOf(desktopStorage).split('---\n'))
    .map((text) => readYaml(text) as JsonObject);

/** Large clusters raise these rate limits. At the default, a controller needs 4 minutes for 5,000 writes. */
const largeClusterRates = {
  extraArgs: [
    { name: 'kube-api-burst', value: '200' },
    { name: 'kube-api-qps', value: '200' },
  ],
};

/**
 * Returns a world's finished cluster. Its load balancer, if any, is the controlPlaneEndpoint.
 * @param clusterName selects one of several clusters. The default is the first.
 */
export function finishedClusterOf(world: WorldDefinition, clusterName?: string): FinishedCluster {
  const { release, podSubnet = '10.244.0.0/16', fleet, clusters } = world;
  const own = clusters?.find(({ name }) => name === clusterName) ?? clusters?.[0];
  const machines = machinesOf(world, own?.name);
  const controlPlanes = machines
    .filter(({ role }) => role === 'control-plane')
    .map(({ name, ip }) => ({ node: name, advertiseAddress: ip, bindPort: 6443 }));
  const balancer = machines.find(({ role }) => role === 'load-balancer');
  const defaults = defaultCluster(release);
  return {
    cluster: {
      ...defaults,
      networking: { ...defaults.networking, podSubnet },
      ...(own && {
        clusterName: own.name,
        networking: {
          dnsDomain: defaults.networking.dnsDomain,
          ...(own.podSubnet && { podSubnet: own.podSubnet }),
          serviceSubnet: own.serviceSubnet,
        },
      }),
      ...(fleet && { controllerManager: largeClusterRates, scheduler: largeClusterRates }),
      ...(balancer && { controlPlaneEndpoint: `${balancer.ip}:6443` }),
    },
    first: controlPlanes[0] ?? { node: 'localhost', advertiseAddress: '127.0.0.1', bindPort: 6443 },
    controlPlanes,
    workers: machines.filter(({ role }) => role === 'worker').map(({ name }) => name),
    fleet,
    keyOwner: own?.name,
    ...(world.isDesktop && { taints: [], addons: desktopAddons() }),
  };
}
