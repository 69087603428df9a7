/** The context that the phases of `kubeadm init` share, and helpers for signing certificates. */
import { certificatesProblem, isKeyOf, privateKeyProblem } from '../../../lib/x509/keys.ts';
import {
  backdateMs,
  type Certificate,
  decodeCertificate,
  signatureOf,
} from '../../../k8s/client/index.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { ClusterConfiguration, ControlPlaneMachine } from '../configuration.ts';
import type { BootstrapToken } from '../phases/bootstrap-token.ts';
import type { KeyAndValidity } from '../phases/certificates.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';

export interface InitContext {
  readonly call: KubeadmCall;
  readonly cluster: ClusterConfiguration;
  readonly machine: ControlPlaneMachine;
  readonly tokens: readonly BootstrapToken[];
  /** The Node's taints; undefined for the default of a control plane. */
  readonly taints: readonly { readonly key: string; readonly effect: string }[] | undefined;
  /** Whether the certificates are put into a Secret for other control planes. */
  readonly uploadsCertificates: boolean;
  /** The key that decrypts that Secret. It is generated when first needed. */
  certificateKey: string | undefined;
  /** Set once this run has created the ClusterRoleBinding for `admin.conf`. */
  isAdminBound?: true;
}

const letters = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+/'];
const keyLength = 64;

/** Returns a random private key. */
export const privateKey = ({ process }: KubeadmCall): string =>
  Array.from({ length: keyLength }, () => process.random.pick(letters)).join('');

/** Loads a CA certificate. Throws if the certificate or its key is missing. */
function loadCa(call: KubeadmCall, path: string): Certificate {
  const files = { certificate: path, 'private key': path.replace(/crt$/, 'key') };
  const loadError = (kind: keyof typeof files, why: string) =>
    new KubeadmError(
      `failure loading certificate authority: couldn't load the ${kind} file ${files[kind]}: ${why}`,
    );
  for (const kind of ['certificate', 'private key'] as const) {
    if (call.read(files[kind]) === undefined)
      throw loadError(kind, `open ${files[kind]}: no such file or directory`);
  }
  const certificate = decodeCertificate(call.read(path) ?? '');
  if (certificate === undefined)
    throw loadError('certificate', `error reading ${path}: ${certificatesProblem('')}`);
  const key = call.read(files['private key']) ?? '';
  const problem = privateKeyProblem(key);
  if (problem !== undefined)
    throw loadError(
      'private key',
      `error reading private key file ${files['private key']}: ${problem}`,
    );
  if (isKeyOf(certificate, key)) return certificate;
  throw new KubeadmError(
    "unable to sign certificate: x509: provided PrivateKey doesn't match parent's PublicKey",
  );
}

/** Returns a new key and validity period, signed by the CA at a path, or else self-signed. */
export function issueKeyAndValidity(
  { call, cluster }: Pick<InitContext, 'call' | 'cluster'>,
  authorityPath: string | undefined,
): KeyAndValidity {
  const clock = Math.floor(call.process.site.clock);
  const authority = authorityPath === undefined ? undefined : loadCa(call, authorityPath);
  const period =
    authorityPath === undefined
      ? cluster.caCertificateValidityPeriod
      : cluster.certificateValidityPeriod;
  return {
    privateKey: privateKey(call),
    signed: {
      notBefore: clock - backdateMs,
      notAfter: clock + (parseGoDuration(period) ?? 0),
      ...signatureOf(authority),
    },
  };
}
