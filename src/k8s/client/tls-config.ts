/**
 * Loads the CA, the client certificate and its key that a kubeconfig names, with client-go's errors.
 * Upstream: tools/clientcmd/validation.go, transport/transport.go.
 */
import { memoize } from '../../lib/memoize.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { keyPairProblem } from '../../lib/x509/keys.ts';
import { readPemBlocks } from '../../lib/x509/pem.ts';
import { decodeCertificate } from '../../lib/x509/certificate.ts';

/** A kubeconfig's cluster or user. */
export interface KubeconfigEntry {
  readonly name: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Returns a file's text, or undefined if it does not exist. */
export type ReadFile = (path: string) => string | undefined;

const textAt = ({ fields }: KubeconfigEntry, name: string): string =>
  typeof fields[name] === 'string' ? fields[name] : '';

/** Every kubectl command decodes the same few fields. */
const decodeData = memoize(decodeBase64, 32);

/** Returns the text that `NAME-data` embeds or that the file `NAME` holds; '' if neither is set. */
export function loadPem(entry: KubeconfigEntry, name: string, read: ReadFile): string {
  const path = textAt(entry, name);
  return (path === '' ? decodeData(textAt(entry, `${name}-data`)) : read(path)) ?? '';
}

const isSet = (entry: KubeconfigEntry, name: string): boolean =>
  textAt(entry, name) !== '' || textAt(entry, `${name}-data`) !== '';

function unreadable(entry: KubeconfigEntry, name: string, read: ReadFile): string[] {
  const path = textAt(entry, name);
  if (path === '' || read(path) !== undefined) return [];
  const what = name === 'client-certificate' ? 'client-cert' : name;
  return [
    `unable to read ${what} ${path} for ${entry.name} due to open ${path}: no such file or directory`,
  ];
}

/** Returns the validation errors of a user. */
export function validateUser(user: KubeconfigEntry, read: ReadFile): string[] {
  if (!isSet(user, 'client-certificate')) return [];
  const hasBoth = (name: string) => textAt(user, name) && textAt(user, `${name}-data`);
  const both = `are both specified for ${user.name}`;
  return [
    hasBoth('client-certificate') &&
      `client-cert-data and client-cert ${both}. client-cert-data will override.`,
    hasBoth('client-key') &&
      `client-key-data and client-key ${both}; client-key-data will override`,
    isSet(user, 'client-key')
      ? ''
      : `client-key-data or client-key must be specified for ${user.name} to use the clientCert authentication method.`,
    ...unreadable(user, 'client-certificate', read),
    ...unreadable(user, 'client-key', read),
  ].filter((problem) => problem !== '');
}

/** Returns the validation errors of a cluster's CA. */
export const validateCluster = (cluster: KubeconfigEntry, read: ReadFile): string[] =>
  textAt(cluster, 'certificate-authority') && textAt(cluster, 'certificate-authority-data')
    ? [
        `certificate-authority-data and certificate-authority are both specified for ${cluster.name}. certificate-authority-data will override.`,
      ]
    : unreadable(cluster, 'certificate-authority', read);

/** Returns an error if a cluster's CA cannot be used. */
export function authorityProblem(cluster: KubeconfigEntry, read: ReadFile): string | undefined {
  if (!isSet(cluster, 'certificate-authority')) return undefined;
  if (cluster.fields['insecure-skip-tls-verify'] === true)
    return 'specifying a root certificates file with the insecure flag is not allowed';
  const text = loadPem(cluster, 'certificate-authority', read);
  if (decodeCertificate(text) !== undefined) return undefined;
  return `unable to load root certificates: ${
    readPemBlocks(text).length === 0
      ? 'unable to parse bytes as PEM block'
      : 'no valid certificate authority data seen'
  }`;
}

/** Returns an error if a user's key does not belong to the certificate. */
export const clientKeyProblem = (user: KubeconfigEntry, read: ReadFile): string | undefined =>
  isSet(user, 'client-certificate')
    ? keyPairProblem(loadPem(user, 'client-certificate', read), loadPem(user, 'client-key', read))
    : undefined;
