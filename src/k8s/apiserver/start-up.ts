/**
 * The errors that keep kube-apiserver from starting: invalid flag values and missing files.
 * Upstream: cmd/kube-apiserver/app/options/validation.go, apiserver/pkg/server/options.
 */
import type { Files } from '../../host/index.ts';
import { missingFileError } from '../client/start-up.ts';
import { invalidFlags } from './flag-validation.ts';
import {
  certificatesProblem,
  keyPairProblem,
  privateKeyProblem,
  publicKeysIn,
} from '../../lib/x509/keys.ts';

type Flags = ReadonlyMap<string, string>;

/**
 * The flags that name a file, in the order in which they are opened, each with its error prefix.
 */
const files: readonly string[] = [
  'service-account-signing-key-file: failed to parse service-account-issuer-key-file',
  'tls-cert-file',
  'tls-private-key-file',
  'admission-control-config-file: failed to read plugin config: unable to read admission control configuration from "%s"',
  'encryption-provider-config: error opening encryption provider configuration file "%s"',
  'authentication-config: failed to load authentication configuration from file "%s"',
  'client-ca-file',
  'requestheader-client-ca-file: unable to create request header authentication config',
  'token-auth-file: invalid authentication config',
  'authorization-config: failed to load AuthorizationConfiguration from file',
  'authorization-policy-file: invalid authorization config',
  'authorization-webhook-config-file: invalid authorization config',
  'audit-policy-file: loading audit policy file: failed to read file path "%s"',
  'audit-webhook-config-file: initializing audit webhook',
  'kubelet-client-certificate',
  'kubelet-client-key',
  'kubelet-certificate-authority',
  'proxy-client-cert-file',
  'proxy-client-key-file',
  'service-account-key-file: failed to parse key file "%s"',
];

/** The flags for etcd's TLS files, which are opened last. */
const etcdFiles: readonly string[] = ['etcd-certfile', 'etcd-keyfile', 'etcd-cafile'];

/** Combines several errors as Go's aggregate errors do. */
const aggregate = (problems: readonly string[]): string | undefined =>
  problems.length > 1 ? `[${problems.join(', ')}]` : problems[0];

/** Returns the error that prevents a start with these flags, if any. */
export const startProblem = (flags: Flags, disk: Files): string | undefined =>
  aggregate(invalidFlags(flags)) ?? missingFileError(disk, flags, files) ?? keyProblem(flags, disk);

/** Returns the error for etcd's TLS files, if any.*/
export const etcdFileProblem = (flags: Flags, disk: Files): string | undefined =>
  missingFileError(disk, flags, etcdFiles) ??
  pairProblem(flags, disk, 'etcd-certfile', 'etcd-keyfile');

function pairProblem(flags: Flags, disk: Files, ...names: [string, string]): string | undefined {
  const [certificate, key] = names.map((name) => disk.read(flags.get(name) ?? ''));
  return certificate === undefined || key === undefined
    ? undefined
    : keyPairProblem(certificate, key);
}

/** Returns the error for a file that does not hold the key or certificate that its flag needs. */
function keyProblem(flags: Flags, disk: Files): string | undefined {
  const check = (name: string, describe: (text: string, path: string) => string | undefined) =>
    (flags.get(name) ?? '')
      .split(',')
      .map((path) => path && describe(disk.read(path) ?? '', path))
      .find(Boolean);
  const prefixed = (prefix: string, problem: string | undefined) => problem && prefix + problem;
  return (
    check('service-account-signing-key-file', (text, path) =>
      prefixed(
        `failed to parse service-account-issuer-key-file: error reading private key file ${path}: `,
        privateKeyProblem(text),
      ),
    ) ??
    pairProblem(flags, disk, 'tls-cert-file', 'tls-private-key-file') ??
    check('client-ca-file', (text, path) =>
      prefixed(
        `error loading CA bundle for "client-ca-bundle::${path}": `,
        certificatesProblem(text),
      ),
    ) ??
    check('service-account-key-file', (text, path) =>
      publicKeysIn(text).length > 0
        ? undefined
        : `error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`,
    )
  );
}
