/**
 * The phase `certs`: the certificates of a control plane. Follows cmd/kubeadm/app/phases/certs.
 * See lib/x509/certificate.ts for how certificates are simulated.
 */
import { derivePublicKey, encodePrivateKey, namedKey } from '../../../lib/x509/keys.ts';
import { encodePem } from '../../../lib/x509/pem.ts';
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
import { baseRelease } from '../../../lib/kubernetes/releases.ts';
import { releaseHas } from '../../../lib/kubernetes/differences.ts';

/** A certificate that `kubeadm init phase certs NAME` creates. */
export interface CertificateSpec {
  /** Its name as a phase, and in `certs check-expiration`. */
  readonly phase: string;
  /** Its path in the certificates directory, without the extension. */
  readonly file: string;
  /** The phase of its CA; undefined for a self-signed CA. */
  readonly authority: string | undefined;
  readonly subject: (machine: ControlPlaneMachine, release?: string) => CertificateSubject;
  /** Returns the alternative names of a serving certificate. */
  readonly serves?: (cluster: ClusterConfiguration, machine: ControlPlaneMachine) => AltNames;
  /** Its description in the output of `certs renew`. */
  readonly purpose: string;
}

/** The DNS names and IP addresses of a serving certificate. */
export interface AltNames {
  readonly names: readonly string[];
  readonly ips: readonly string[];
}

/** Returns a subject with a common name and groups. */
export const subjectOf = (commonName: string, ...organizations: string[]): CertificateSubject => ({
  commonName,
  organizations,
});

/** Splits names into sorted DNS names and IP addresses, without duplicates. */
function altNamesOf(...given: readonly string[]): AltNames {
  const all = [...new Set(given)];
  const ips = all.filter((name) => /^[\d.]+$|:/.test(name));
  return { names: all.filter((name) => !ips.includes(name)).sort(), ips };
}

const etcdNames =
  (more: 'serverCertSANs' | 'peerCertSANs') =>
  ({ etcd }: ClusterConfiguration, { node, advertiseAddress }: ControlPlaneMachine): AltNames =>
    altNamesOf(
      node,
      'localhost',
      advertiseAddress,
      '127.0.0.1',
      '::1',
      ...(etcd.local[more] ?? []),
    );

function apiNames(cluster: ClusterConfiguration, machine: ControlPlaneMachine): AltNames {
  const { controlPlaneEndpoint: endpoint, networking, apiServer } = cluster;
  const service = 'kubernetes.default.svc';
  return altNamesOf(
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

/** All certificates, in the order in which they are created. */
export const certificates: readonly CertificateSpec[] = [
  {
    phase: 'ca',
    file: 'ca',
    authority: undefined,
    subject: () => subjectOf('kubernetes'),
    purpose: '',
  },
  {
    phase: 'apiserver',
    file: 'apiserver',
    authority: 'ca',
    subject: () => subjectOf('kube-apiserver'),
    serves: apiNames,
    purpose: 'certificate for serving the Kubernetes API',
  },
  {
    phase: 'apiserver-kubelet-client',
    file: 'apiserver-kubelet-client',
    authority: 'ca',
    subject: (_, release = baseRelease) =>
      releaseHas(release, 'kubeletClientBinding')
        ? subjectOf('kube-apiserver-kubelet-client')
        : subjectOf('kube-apiserver-kubelet-client', 'kubeadm:cluster-admins'),
    purpose: 'certificate for the API server to connect to kubelet',
  },
  {
    phase: 'front-proxy-ca',
    file: 'front-proxy-ca',
    authority: undefined,
    subject: () => subjectOf('front-proxy-ca'),
    purpose: '',
  },
  {
    phase: 'front-proxy-client',
    file: 'front-proxy-client',
    authority: 'front-proxy-ca',
    subject: () => subjectOf('front-proxy-client'),
    purpose: 'certificate for the front proxy client',
  },
  {
    phase: 'etcd-ca',
    file: 'etcd/ca',
    authority: undefined,
    subject: () => subjectOf('etcd-ca'),
    purpose: '',
  },
  {
    phase: 'etcd-server',
    file: 'etcd/server',
    authority: 'etcd-ca',
    subject: ({ node }) => subjectOf(node),
    serves: etcdNames('serverCertSANs'),
    purpose: 'certificate for serving etcd',
  },
  {
    phase: 'etcd-peer',
    file: 'etcd/peer',
    authority: 'etcd-ca',
    subject: ({ node }) => subjectOf(node),
    serves: etcdNames('peerCertSANs'),
    purpose: 'certificate for etcd nodes to communicate with each other',
  },
  {
    phase: 'etcd-healthcheck-client',
    file: 'etcd/healthcheck-client',
    authority: 'etcd-ca',
    subject: () => subjectOf('kube-etcd-healthcheck-client'),
    purpose: 'certificate for liveness probes to healthcheck etcd',
  },
  {
    phase: 'apiserver-etcd-client',
    file: 'apiserver-etcd-client',
    authority: 'etcd-ca',
    subject: () => subjectOf('kube-apiserver-etcd-client'),
    purpose: 'certificate the apiserver uses to access etcd',
  },
];

/** The parts of a certificate that differ between clusters: its key, issuer and validity. */
export interface KeyAndValidity {
  readonly privateKey: string;
  /** Undefined for the certificates of a finished cluster. */
  readonly signed?: Pick<Certificate, 'issuer' | 'issuerKey' | 'notBefore' | 'notAfter'>;
}

/** Returns a certificate with the given key, issuer and validity. */
export const withKeyAndValidity = (
  subject: Certificate,
  { privateKey, signed }: KeyAndValidity,
): Certificate =>
  signed === undefined ? subject : { ...subject, key: derivePublicKey(privateKey), ...signed };

/** Returns the files of a certificate and its key. */
export function certificateFiles(
  cluster: ClusterConfiguration,
  machine: ControlPlaneMachine,
  spec: CertificateSpec,
  issued: KeyAndValidity = {
    privateKey: namedKey(spec.authority ? spec.file : spec.subject(machine).commonName),
  },
): FileTable {
  const path = `${cluster.certificatesDir}/${spec.file}`;
  const { names, ips } = spec.serves?.(cluster, machine) ?? altNamesOf();
  const signer = certificates.find(({ phase }) => phase === spec.authority)?.subject(machine);
  const certificate = withKeyAndValidity(
    {
      ...spec.subject(machine, cluster.kubeadmRelease),
      ...(signer && { issuer: signer.commonName, key: derivePublicKey(issued.privateKey) }),
      names: [...names, ...ips],
    },
    issued,
  );
  return {
    [`${path}.crt`]: encodeCertificate(certificate),
    [`${path}.key`]: encodePrivateKey(issued.privateKey),
  };
}

/** The phase `certs sa`: the key with which the API server signs ServiceAccount tokens. */
export const tokenKeyFiles = (
  { certificatesDir }: ClusterConfiguration,
  key = namedKey('sa'),
): FileTable => ({
  [`${certificatesDir}/sa.key`]: encodePrivateKey(key),
  [`${certificatesDir}/sa.pub`]: encodePem('PUBLIC KEY', derivePublicKey(key)),
});
