/** The files of the provider's machine, and those that only the nodes of its pool have. */
import { zoneLabel } from '../../host/fleet/fleet.ts';
import type { FileTable, MachineDescription } from '../../host/index.ts';
import { poolSlotsPath } from '../../programs/cloud/node-pool/index.ts';
import { providerKubeconfigPath } from '../../programs/cloud/provider.ts';
import { certificateFiles, subjectOf } from '../../programs/kubeadm/phases/certificates.ts';
import {
  controlPlaneFiles,
  type FinishedCluster,
  finishedKubeconfig,
} from '../../programs/kubeadm/phases/finished.ts';
import {
  containerdSocket,
  kubeletFlagsText,
  kubeletPaths,
} from '../../programs/kubeadm/phases/kubelet-start.ts';
import { isNode, type WorldDefinition } from '../definition.ts';
import { finishedClusterOf } from '../disks/finished-cluster.ts';
import { providerPrograms } from './programs.ts';

/** The program that creates the cluster's first objects. */
export const installerName = 'cloud-installer';

export function providerFiles(world: WorldDefinition): FileTable {
  const finished = finishedClusterOf(world);
  const kubeconfigOf = (name: string): [string, string] => [
    providerKubeconfigPath(name),
    finishedKubeconfig(finished, {
      subject: () => subjectOf(`system:${name}`, 'system:masters'),
      isLocal: true,
    }),
  ];
  const names = [installerName, 'kube-proxy', ...providerPrograms.map(({ name }) => name)];
  return {
    ...controlPlaneFiles(finished.first.node, finished),
    ...Object.fromEntries(names.map(kubeconfigOf)),
    [poolSlotsPath]: JSON.stringify(
      world.machines.filter(isNode).map(({ name, zone, isSpare }) => ({ name, zone, isSpare })),
    ),
  };
}

/**
 * Returns the kubelet's flags, with which a node registers in its zone, and a serving certificate
 * that metrics-server accepts.
 */
export function poolNodeFiles(
  { cluster }: FinishedCluster,
  { name, ip, zone }: Pick<MachineDescription, 'name' | 'ip' | 'zone'>,
): FileTable {
  const certificate = `${cluster.certificatesDir}/kubelet`;
  const machine = { node: name, advertiseAddress: ip, bindPort: 10_250 };
  return {
    ...certificateFiles(cluster, machine, {
      phase: 'kubelet',
      file: 'kubelet',
      authority: 'ca',
      subject: () => subjectOf(`system:node:${name}`, 'system:nodes'),
      serves: () => ({ names: [name], ips: [ip] }),
      purpose: '',
    }),
    [kubeletPaths.flags]: kubeletFlagsText(cluster, containerdSocket, [
      { name: 'node-labels', value: `topology.kubernetes.io/region=region-1,${zoneLabel}=${zone}` },
      { name: 'provider-id', value: `kubarium://${zone}/${name}` },
      { name: 'tls-cert-file', value: `${certificate}.crt` },
      { name: 'tls-private-key-file', value: `${certificate}.key` },
    ]),
  };
}
