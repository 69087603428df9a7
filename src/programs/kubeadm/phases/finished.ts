/**
 * A finished cluster, as kubeadm would leave it: the files and API objects of all phases, without
 * running them.
 */
import { withLastApplied } from '../../../api/last-applied.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { derivePublicKey } from '../../../lib/x509/keys.ts';
import type { Fleet } from '../../../host/fleet/fleet.ts';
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
  serverUrlOf,
} from '../configuration.ts';
import {
  type BootstrapToken,
  clusterInfo,
  defaultToken,
  documentedToken,
  tokenRbacObjects,
  tokenSecret,
} from './bootstrap-token.ts';
import {
  certificateFiles,
  certificates,
  type CertificateSpec,
  type KeyAndValidity,
  tokenKeyFiles,
  withKeyAndValidity,
} from './certificates.ts';
import { dnsObjects } from './dns.ts';
import { kubeletFiles } from './kubelet-start.ts';
import { kubeconfigPath, kubeconfigs, type KubeconfigSpec, kubeconfigText } from './kubeconfigs.ts';
import { clusterBinding, group } from '../../../api/object-builders.ts';
import { proxyObjects } from './proxy.ts';
import { controlPlaneManifests, etcdManifest } from './static-pods.ts';
import { uploadedConfig } from './upload-config.ts';
import type { Taint } from './mark-control-plane.ts';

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
  /** The name from which its keys and its token derive, if the world has other clusters. */
  readonly keyOwner?: string | undefined;
  /** The taints of the control planes, if they are not kubeadm's default. */
  readonly taints?: readonly Taint[];
  /** Further objects that are applied after the Pod network. */
  readonly addons?: readonly JsonObject[];
}

/** Returns a key of a cluster that has its own, and the signature of one of its CAs. */
function ownKey(keyOwner: string, holder: string, issuer = 'kubernetes'): KeyAndValidity {
  const keyOf = (name: string) => namedKey(`${name} in ${keyOwner}`);
  return {
    privateKey: keyOf(holder),
    signed: { issuer, issuerKey: derivePublicKey(keyOf(issuer)) },
  };
}

/** Returns the files of one of a finished cluster's certificates. */
function finishedCertificate(
  { cluster, keyOwner }: FinishedCluster,
  machine: ControlPlaneMachine,
  spec: CertificateSpec,
): FileTable {
  if (keyOwner === undefined) return certificateFiles(cluster, machine, spec);
  const signer = certificates.find(({ phase }) => phase === spec.authority) ?? spec;
  const issuer = signer.subject(machine).commonName;
  const issued = ownKey(keyOwner, signer === spec ? issuer : spec.file, issuer);
  return certificateFiles(cluster, machine, spec, issued);
}

/** Returns the text of a finished cluster's CA certificate. */
function authorityOf(finished: FinishedCluster): string {
  const files = finishedCertificate(finished, finished.first, certificates[0] as CertificateSpec);
  return files[`${finished.cluster.certificatesDir}/ca.crt`] ?? '';
}

/** Returns the text of a kubeconfig with a certificate that a finished cluster accepts. */
export function finishedKubeconfig(
  finished: FinishedCluster,
  spec: Pick<KubeconfigSpec, 'subject' | 'isLocal'>,
  machine = finished.first,
): string {
  const { cluster, keyOwner } = finished;
  if (keyOwner === undefined) return kubeconfigText(cluster, machine, spec);
  const issued = ownKey(keyOwner, spec.subject(machine).commonName);
  return kubeconfigText(cluster, machine, spec, { authority: authorityOf(finished), issued });
}

/** Returns the files in a control plane's certificates directory. */
export function finishedPkiFiles(finished: FinishedCluster, machine = finished.first): FileTable {
  const { cluster, keyOwner } = finished;
  return {
    ...tokenKeyFiles(cluster, keyOwner && ownKey(keyOwner, 'sa').privateKey),
    ...Object.assign(
      {},
      ...certificates.map((spec) => finishedCertificate(finished, machine, spec)),
    ),
  };
}

/** Returns the files that `join` writes on a node. */
export function nodeFiles(node: string, finished: FinishedCluster): FileTable {
  const { cluster, first, controlPlanes } = finished;
  const own = controlPlanes.find((machine) => machine.node === node);
  // A control plane's kubelet uses the local API server.
  const server = own ? serverUrlOf({}, own) : serverUrlOf(cluster, first);
  const ca = `${cluster.certificatesDir}/ca.crt`;
  const text = authorityOf(finished);
  return {
    ...kubeletFiles(cluster),
    [credentialPaths.kubeconfig]: kubeletKubeconfig(server, text),
    [credentialPaths.current]: kubeletCertificate(node, finished),
    [ca]: text,
  };
}

function kubeletCertificate(node: string, { keyOwner }: FinishedCluster): string {
  const commonName = `system:node:${node}`;
  const issued = keyOwner ? ownKey(keyOwner, commonName) : { privateKey: namedKey(commonName) };
  const certificate = withKeyAndValidity({ commonName, organizations: ['system:nodes'] }, issued);
  return encodeCertificate(certificate) + encodePrivateKey(issued.privateKey);
}

function bootstrapTokenOf(keyOwner: string | undefined): Pick<BootstrapToken, 'id' | 'secret'> {
  if (keyOwner === undefined) return documentedToken;
  const digest = derivePublicKey(`token of ${keyOwner}`);
  return { id: digest.slice(0, 6), secret: digest.slice(6, 22) };
}

/** Returns the additional files of a control plane. */
export function controlPlaneFiles(node: string, finished: FinishedCluster): FileTable {
  const { cluster, controlPlanes } = finished;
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
    ...finishedPkiFiles(finished, machine),
    ...Object.fromEntries(
      configs.map((spec) => {
        const text = finishedKubeconfig(finished, spec, machine);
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
  { cluster, first, fleet, keyOwner, addons = [] }: FinishedCluster,
  ca: string,
  nowMs: number,
): readonly JsonObject[] {
  const server = serverUrlOf(cluster, first);
  const place = (objects: readonly JsonObject[]) =>
    fleet ? objects.map(onRealNodesOnly) : objects;
  return [
    adminBinding,
    ...uploadedConfig(cluster),
    tokenSecret(defaultToken(bootstrapTokenOf(keyOwner)), nowMs),
    ...tokenRbacObjects(cluster.kubeadmRelease),
    ...clusterInfo(server, ca, cluster.kubeadmRelease),
    ...place(dnsObjects(cluster)),
    ...place(proxyObjects(cluster, server)),
    // flannel is applied by the user.
    ...place(flannelObjects(cluster.networking.podSubnet)).map(withLastApplied),
    ...addons.map(withLastApplied),
  ];
}
