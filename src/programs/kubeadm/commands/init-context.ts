/** What the phases of `kubeadm init` share: the configuration, and who signs. */
import {
  backdateMs,
  type Certificate,
  decodeCertificate,
  signatureOf,
} from '../../../k8s/client/index.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { ClusterConfiguration, ControlPlaneMachine } from '../configuration.ts';
import type { BootstrapToken } from '../phases/bootstrap-token.ts';
import type { Seal } from '../phases/certificates.ts';
import { type Call, Refusal } from './call.ts';

export interface InitContext {
  readonly call: Call;
  readonly cluster: ClusterConfiguration;
  readonly machine: ControlPlaneMachine;
  readonly tokens: readonly BootstrapToken[];
  /** The Node's taints; undefined for a control plane's own. */
  readonly taints: readonly { readonly key: string; readonly effect: string }[] | undefined;
  /** Whether the certificates are put into a Secret for other control planes. */
  readonly uploadsCertificates: boolean;
  /** Opens that Secret; made when it is first needed. */
  certificateKey: string | undefined;
  /** This run has given `admin.conf` its rights. */
  isAdminBound?: true;
}

const letters = [...'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+/'];
const keyLength = 64;

/** Chance that nobody guesses. */
export const privateKey = ({ process }: Call): string =>
  Array.from({ length: keyLength }, () => process.site.random.pick(letters)).join('');

/** An authority that can sign. @throws Refusal when its certificate or its key is not there. */
function signerAt(call: Call, path: string): Certificate {
  const files = { certificate: path, 'private key': path.replace(/crt$/, 'key') };
  const refusal = (kind: keyof typeof files, why: string) =>
    new Refusal(
      `failure loading certificate authority: couldn't load the ${kind} file ${files[kind]}: ${why}`,
    );
  for (const kind of ['certificate', 'private key'] as const) {
    if (call.read(files[kind]) === undefined)
      throw refusal(kind, `open ${files[kind]}: no such file or directory`);
  }
  const certificate = decodeCertificate(call.read(path) ?? '');
  if (certificate !== undefined) return certificate;
  throw refusal(
    'certificate',
    `error reading ${path}: data does not contain any valid RSA or ECDSA certificates`,
  );
}

/** A new key and the signature of an authority, whose certificate lies at a path; or its own. */
export function sealBy(
  { call, cluster }: Pick<InitContext, 'call' | 'cluster'>,
  authorityPath: string | undefined,
): Seal {
  const clock = Math.floor(call.process.site.clock);
  const authority = authorityPath === undefined ? undefined : signerAt(call, authorityPath);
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
