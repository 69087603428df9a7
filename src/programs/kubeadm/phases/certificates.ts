/**
 * The phase `certs`: who is who on a control plane. Follows cmd/kubeadm/app/phases/certs; what
 * certificates are here is said in lib/x509/certificate.ts.
 */
import { encodeBase64 } from '../../../lib/base64.ts';
import { derivePublicKey } from '../../../lib/x509/certificate.ts';
import type { FileTable } from '../../../host/index.ts';
import {
  type Certificate,
  type CertificateSubject,
  encodeCertificate,
} from '../../../k8s/client/index.ts';
import {
  addressIn,
  type ClusterConfiguration,
  type ControlPlaneMachine,
} from '../configuration.ts';

/** One certificate that `kubeadm init phase certs NAME` makes. */
export interface CertificateSpec {
  /** As a phase's name, and in `certs check-expiration`. */
  readonly phase: string;
  /** In the folder of certificates, without its ending. */
  readonly file: string;
  /** The phase that makes who signs it; a CA signs itself. */
  readonly authority: string | undefined;
  readonly subject: (machine: ControlPlaneMachine) => CertificateSubject;
  /** Names and addresses under which a server may be called. */
  readonly serves?: (cluster: ClusterConfiguration, machine: ControlPlaneMachine) => ServedNames;
  /** What `certs renew` calls it. */
  readonly purpose: string;
}

/** What a server's certificate is good for. */
export interface ServedNames {
  readonly names: readonly string[];
  readonly ips: readonly string[];
}

/** A subject: a name, and its groups. */
export const called = (commonName: string, ...organizations: string[]): CertificateSubject => ({
  commonName,
  organizations,
});

/** Each once: names in their order, addresses as they come. */
function served(...given: readonly string[]): ServedNames {
  const all = [...new Set(given)];
  const ips = all.filter((name) => /^[\d.]+$|:/.test(name));
  return { names: all.filter((name) => !ips.includes(name)).sort(), ips };
}

const etcdNames =
  (more: 'serverCertSANs' | 'peerCertSANs') =>
  ({ etcd }: ClusterConfiguration, { node, advertiseAddress }: ControlPlaneMachine): ServedNames =>
    served(node, 'localhost', advertiseAddress, '127.0.0.1', '::1', ...(etcd.local[more] ?? []));

function apiNames(cluster: ClusterConfiguration, machine: ControlPlaneMachine): ServedNames {
  const { controlPlaneEndpoint: endpoint, networking, apiServer } = cluster;
  const service = 'kubernetes.default.svc';
  return served(
    machine.node,
    'kubernetes',
    'kubernetes.default',
    service,
    `${service}.${networking.dnsDomain}`,
    addressIn(networking.serviceSubnet, 1),
    machine.advertiseAddress,
    ...(endpoint === undefined ? [] : [endpoint.replace(/:\d+$/, '')]),
    ...(apiServer.certSANs ?? []),
  );
}

/** All of them, in the order in which they are made. */
export const certificates: readonly CertificateSpec[] = [
  {
    phase: 'ca',
    file: 'ca',
    authority: undefined,
    subject: () => called('kubernetes'),
    purpose: '',
  },
  {
    phase: 'apiserver',
    file: 'apiserver',
    authority: 'ca',
    subject: () => called('kube-apiserver'),
    serves: apiNames,
    purpose: 'certificate for serving the Kubernetes API',
  },
  {
    phase: 'apiserver-kubelet-client',
    file: 'apiserver-kubelet-client',
    authority: 'ca',
    subject: () => called('kube-apiserver-kubelet-client', 'kubeadm:cluster-admins'),
    purpose: 'certificate for the API server to connect to kubelet',
  },
  {
    phase: 'front-proxy-ca',
    file: 'front-proxy-ca',
    authority: undefined,
    subject: () => called('front-proxy-ca'),
    purpose: '',
  },
  {
    phase: 'front-proxy-client',
    file: 'front-proxy-client',
    authority: 'front-proxy-ca',
    subject: () => called('front-proxy-client'),
    purpose: 'certificate for the front proxy client',
  },
  {
    phase: 'etcd-ca',
    file: 'etcd/ca',
    authority: undefined,
    subject: () => called('etcd-ca'),
    purpose: '',
  },
  {
    phase: 'etcd-server',
    file: 'etcd/server',
    authority: 'etcd-ca',
    subject: ({ node }) => called(node),
    serves: etcdNames('serverCertSANs'),
    purpose: 'certificate for serving etcd',
  },
  {
    phase: 'etcd-peer',
    file: 'etcd/peer',
    authority: 'etcd-ca',
    subject: ({ node }) => called(node),
    serves: etcdNames('peerCertSANs'),
    purpose: 'certificate for etcd nodes to communicate with each other',
  },
  {
    phase: 'etcd-healthcheck-client',
    file: 'etcd/healthcheck-client',
    authority: 'etcd-ca',
    subject: () => called('kube-etcd-healthcheck-client'),
    purpose: 'certificate for liveness probes to healthcheck etcd',
  },
  {
    phase: 'apiserver-etcd-client',
    file: 'apiserver-etcd-client',
    authority: 'etcd-ca',
    subject: () => called('kube-apiserver-etcd-client'),
    purpose: 'certificate the apiserver uses to access etcd',
  },
];

/** A private key, and from when to when a certificate counts: what differs between two clusters. */
export interface Seal {
  readonly privateKey: string;
  /** Undefined for the certificates of a finished cluster. */
  readonly signed?: Pick<Certificate, 'issuer' | 'issuerKey' | 'notBefore' | 'notAfter'>;
}

/** A private key's file. */
export const keyFile = (kind: string, key: string): string =>
  `-----BEGIN ${kind} KEY-----\n${encodeBase64(key)}\n-----END ${kind} KEY-----\n`;

/** Somebody's certificate, sealed. */
export const sealed = (subject: Certificate, { privateKey, signed }: Seal): Certificate =>
  signed === undefined ? subject : { ...subject, key: derivePublicKey(privateKey), ...signed };

/** A certificate and its key, as the two files beside each other. */
export function certificateFiles(
  cluster: ClusterConfiguration,
  machine: ControlPlaneMachine,
  spec: CertificateSpec,
  seal: Seal = { privateKey: `key of ${spec.file}` },
): FileTable {
  const path = `${cluster.certificatesDir}/${spec.file}`;
  const { names, ips } = spec.serves?.(cluster, machine) ?? served();
  const signer = certificates.find(({ phase }) => phase === spec.authority)?.subject(machine);
  const certificate = sealed(
    {
      ...spec.subject(machine),
      ...(signer && { issuer: signer.commonName, key: derivePublicKey(seal.privateKey) }),
      names: [...names, ...ips],
    },
    seal,
  );
  return {
    [`${path}.crt`]: encodeCertificate(certificate),
    [`${path}.key`]: keyFile('RSA PRIVATE', seal.privateKey),
  };
}

/** The phase `certs sa`: with this key the API server signs the tokens of ServiceAccounts. */
export const tokenKeyFiles = (
  { certificatesDir }: ClusterConfiguration,
  key = 'key of sa',
): FileTable => ({
  [`${certificatesDir}/sa.key`]: keyFile('RSA PRIVATE', key),
  [`${certificatesDir}/sa.pub`]: keyFile('PUBLIC', key),
});
