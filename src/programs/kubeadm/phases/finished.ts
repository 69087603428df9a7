/**
 * A finished cluster, as kubeadm would leave it: the files and API objects of all phases, without
 * running them.
 */
import { withLastApplied } from '../../../api/last-applied.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { Fleet } from '../../../host/fleet.ts';
import type { FileTable } from '../../../host/index.ts';
import {
  credentialPaths,
  encodeCertificate,
  kubeletKubeconfig,
  withCertificateFile,
  encodePrivateKey,
  namedKey,
} from '../../../k8s/client/index.ts';
import { joinedMemberFiles } from '../../../k8s/etcd/index.ts';
import { flannelObjects } from '../../../k8s/flannel/manifest.ts';
import { onRealNodesOnly } from '../../hollow-nodes/real-nodes-only.ts';
import {
  type ClusterConfiguration,
  type ControlPlaneMachine,
  finishedCluster,
  serverUrlOf,
} from '../configuration.ts';
import {
  clusterInfo,
  defaultToken,
  documentedToken,
  tokenRbacObjects,
  tokenSecret,
} from './bootstrap-token.ts';
import { certificateFiles, certificates, tokenKeyFiles } from './certificates.ts';
import { dnsObjects } from './dns.ts';
import { kubeletFiles } from './kubelet-start.ts';
import { kubeconfigPath, kubeconfigs, kubeconfigText } from './kubeconfigs.ts';
import { clusterBinding, group } from '../../../api/object-builders.ts';
import { proxyObjects } from './proxy.ts';
import { controlPlaneManifests, etcdManifest } from './static-pods.ts';
import { uploadedConfig } from './upload-config.ts';

/** The configuration and machines of a finished cluster. */
export interface FinishedCluster {
  readonly cluster: ClusterConfiguration;
  /** The machine on which `init` ran. */
  readonly first: ControlPlaneMachine;
  /** All control planes, in the order in which they joined. */
  readonly controlPlanes: readonly ControlPlaneMachine[];
  /** The names of the other nodes. */
  readonly workers: readonly string[];
  /** The hollow nodes and the zones, if there are any. */
  readonly fleet?: Fleet | undefined;
}

/** Returns the files that `join` writes on a node. */
export function nodeFiles(
  node: string,
  { cluster, first, controlPlanes }: FinishedCluster,
): FileTable {
  const own = controlPlanes.find((machine) => machine.node === node);
  // A control plane's kubelet uses the local API server.
  const server = own ? serverUrlOf(finishedCluster, own) : serverUrlOf(cluster, first);
  const ca = `${cluster.certificatesDir}/ca.crt`;
  const [authority] = certificates;
  const text = authority && certificateFiles(cluster, first, authority)[ca];
  return {
    ...kubeletFiles(cluster),
    [credentialPaths.kubeconfig]: kubeletKubeconfig(server, text ?? ''),
    [credentialPaths.current]: kubeletCertificate(node),
    [ca]: text ?? '',
  };
}

const kubeletCertificate = (node: string): string =>
  encodeCertificate({ commonName: `system:node:${node}`, organizations: ['system:nodes'] }) +
  encodePrivateKey(namedKey(`system:node:${node}`));

/** Returns the additional files of a control plane. */
export function controlPlaneFiles(
  node: string,
  { cluster, controlPlanes }: FinishedCluster,
): FileTable {
  const index = controlPlanes.findIndex((each) => each.node === node);
  const machine = controlPlanes[index] as ControlPlaneMachine;
  const hasJoined = index > 0;
  const peers = controlPlanes.map((each) => `${each.node}=https://${each.advertiseAddress}:2380`);
  const initialCluster = peers.slice(0, index + 1).join();
  const configs = kubeconfigs.filter(({ name }) => !hasJoined || !/super-admin|kubelet/.test(name));
  const manifests = {
    etcd: etcdManifest(cluster, machine, { initialCluster, isExisting: hasJoined }),
    ...controlPlaneManifests(cluster, machine),
  };
  const { dataDir } = cluster.etcd.local;
  return {
    ...tokenKeyFiles(cluster),
    ...Object.assign({}, ...certificates.map((spec) => certificateFiles(cluster, machine, spec))),
    ...Object.fromEntries(
      configs.map((spec) => {
        const text = kubeconfigText(cluster, machine, spec);
        return [
          kubeconfigPath(spec.name),
          spec.name === 'kubelet' ? withCertificateFile(text) : text,
        ];
      }),
    ),
    ...Object.fromEntries(
      Object.entries(manifests).map(([name, text]) => [
        `/etc/kubernetes/manifests/${name}.yaml`,
        text,
      ]),
    ),
    [`${dataDir}/.keep`]: '',
    ...(peers.length > 1 ? joinedMemberFiles(dataDir, node, peers.join()) : {}),
  };
}

/** Grants cluster-admin to the group of admin.conf. */
export const adminBinding = clusterBinding(
  'kubeadm:cluster-admins',
  'cluster-admin',
  group('kubeadm:cluster-admins'),
);

/**
 * Returns the API objects, including flannel's, in creation order.
 * @param ca the CA certificate.
 */
export function finishedObjects(
  { cluster, first, fleet }: FinishedCluster,
  ca: string,
  nowMs: number,
): readonly JsonObject[] {
  const server = serverUrlOf(cluster, first);
  const place = (objects: readonly JsonObject[]) =>
    fleet ? objects.map(onRealNodesOnly) : objects;
  return [
    adminBinding,
    ...uploadedConfig(cluster),
    tokenSecret(defaultToken(documentedToken), nowMs),
    ...tokenRbacObjects,
    ...clusterInfo(server, ca),
    ...place(dnsObjects(cluster)),
    ...place(proxyObjects(cluster, server)),
    // flannel is applied by the user.
    ...place(flannelObjects(cluster.networking.podSubnet)).map(withLastApplied),
  ];
}
