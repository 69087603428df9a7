/**
 * Reads and writes kubeconfig files, which select a server, a user and a namespace. The format is
 * the real one; certificates are those of `certificate.ts`. Upstream: client-go/tools/clientcmd
 * (api/v1/types.go, client_config.go).
 */
import { writeSortedYaml } from '../../lib/yaml/write.ts';
import type { Endpoint } from '../../host/index.ts';
import { decodeBase64, encodeBase64 } from '../../lib/formats/base64.ts';
import {
  type Certificate,
  decodeCertificate,
  encodeCertificate,
} from '../../lib/x509/certificate.ts';
import { encodePrivateKey, namedKey } from '../../lib/x509/keys.ts';
import {
  authorityProblem,
  clientKeyProblem,
  type KubeconfigEntry,
  loadPem,
  type ReadFile,
  validateCluster,
  validateUser,
} from './tls-config.ts';
import { readYaml } from './read-yaml.ts';
import type { Credential, VerifyOptions } from './wire.ts';
import { verifyOptionsFor, issuerOf } from '../../lib/x509/verify.ts';
import { baseRelease } from '../../lib/kubernetes/releases.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';

export interface KubeconfigCluster {
  /** `https://172.30.0.10:6443`. */
  readonly server: string;
  readonly certificateAuthorityData?: string;
  readonly insecureSkipTlsVerify?: boolean;
  /** The error for a CA that cannot be used. */
  readonly problem?: string;
}
export interface KubeconfigUser {
  readonly credential: Credential | undefined;
  /** The error for a certificate that cannot be used. There is no credential then. */
  readonly problem?: string;
}
export interface KubeconfigContext {
  readonly cluster: string;
  readonly user: string;
  readonly namespace?: string;
}
export interface Kubeconfig {
  readonly clusters: ReadonlyMap<string, KubeconfigCluster>;
  readonly users: ReadonlyMap<string, KubeconfigUser>;
  readonly contexts: ReadonlyMap<string, KubeconfigContext>;
  readonly currentContext: string;
}

/** The settings that a client needs from a kubeconfig. */
export interface ClientConfig {
  readonly server: Endpoint;
  /** As written: `https://172.30.0.10:6443`. */
  readonly url: string;
  readonly credential: Credential | undefined;
  readonly trust?: VerifyOptions | undefined;
  readonly namespace: string;
  /** The error with which a client refuses these settings. */
  readonly problem?: string;
}

interface Named {
  readonly name?: string;
}
interface File {
  readonly clusters?: readonly (Named & { readonly cluster?: Readonly<Record<string, unknown>> })[];
  readonly users?: readonly (Named & { readonly user?: Readonly<Record<string, unknown>> })[];
  readonly contexts?: readonly (Named & { readonly context?: Readonly<Record<string, unknown>> })[];
  readonly 'current-context'?: string;
}

/**
 * Parses a kubeconfig. Throws if it is not valid YAML.
 * @param read reads the files it refers to.
 */
export function parseKubeconfig(text: string, read: ReadFile = () => undefined): Kubeconfig {
  const file = readYaml(text) as File;
  return {
    clusters: new Map(
      (file.clusters ?? []).map(({ name = '', cluster = {} }) => [
        name,
        clusterOf({ name, fields: cluster }, read),
      ]),
    ),
    users: new Map(
      (file.users ?? []).map(({ name = '', user = {} }) => [
        name,
        userOf({ name, fields: user }, read),
      ]),
    ),
    contexts: new Map(
      (file.contexts ?? []).map(({ name = '', context = {} }) => [name, contextOf(context)]),
    ),
    currentContext: file['current-context'] ?? '',
  };
}

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' && value !== '' ? value : undefined;

/** Combines validation errors as clientcmd does. */
const invalid = (problems: readonly string[]): string | undefined =>
  problems.length === 0
    ? undefined
    : `invalid configuration: ${problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`}`;

function clusterOf(cluster: KubeconfigEntry, read: ReadFile): KubeconfigCluster {
  const { fields } = cluster;
  const authority = encodeBase64(loadPem(cluster, 'certificate-authority', read));
  const problem = invalid(validateCluster(cluster, read)) ?? authorityProblem(cluster, read);
  return {
    server: textOf(fields['server']) ?? '',
    ...(authority === '' ? {} : { certificateAuthorityData: authority }),
    ...(fields['insecure-skip-tls-verify'] === true ? { insecureSkipTlsVerify: true } : {}),
    ...(problem === undefined ? {} : { problem }),
  };
}

function contextOf(context: Readonly<Record<string, unknown>>): KubeconfigContext {
  const namespace = textOf(context['namespace']);
  return {
    cluster: textOf(context['cluster']) ?? '',
    user: textOf(context['user']) ?? '',
    ...(namespace === undefined ? {} : { namespace }),
  };
}

function userOf(user: KubeconfigEntry, read: ReadFile): KubeconfigUser {
  const problem = invalid(validateUser(user, read)) ?? clientKeyProblem(user, read);
  if (problem !== undefined) return { credential: undefined, problem };
  const token = textOf(user.fields['token']);
  if (token !== undefined) return { credential: { type: 'token', token } };
  return { credential: certificateCredential(loadPem(user, 'client-certificate', read)) };
}

/** Returns the credential in a certificate file's text, or undefined if it has no certificate. */
export function certificateCredential(text: string): Credential | undefined {
  const found = decodeCertificate(text);
  if (found === undefined) return undefined;
  const { commonName, organizations, key, issuerKey, notAfter, intermediates } = found;
  return {
    type: 'certificate',
    commonName,
    organizations,
    ...(issuerKey === undefined ? { issuer: issuerOf(found), ...(key && { key }) } : { issuerKey }),
    ...(notAfter === undefined ? {} : { notAfter }),
    ...(intermediates && { intermediates }),
  };
}

/** Resolves the named or current context. Returns undefined if it or its cluster is invalid. */
export function clientConfig(config: Kubeconfig, contextName?: string): ClientConfig | undefined {
  const context = config.contexts.get(contextName ?? config.currentContext);
  const cluster = config.clusters.get(context?.cluster ?? '');
  const server = cluster === undefined ? undefined : parseServer(cluster.server);
  if (context === undefined || cluster === undefined || server === undefined) return undefined;
  const user = config.users.get(context.user);
  const problem = cluster.problem ?? user?.problem;
  return {
    server,
    url: cluster.server,
    credential: user?.credential,
    ...(problem === undefined ? {} : { problem }),
    trust: cluster.insecureSkipTlsVerify
      ? undefined
      : verifyOptionsFor(decodeBase64(cluster.certificateAuthorityData ?? ''), server.ip),
    namespace: context.namespace ?? 'default',
  };
}

/** Parses a URL such as `https://172.30.0.10:6443`. Returns undefined if it is invalid. */
export function parseServer(url: string): Endpoint | undefined {
  const parts = /^(?:(https?):\/\/)?([^/:]+)(?::(\d+))?(?:\/.*)?$/.exec(url);
  if (parts === null) return undefined;
  const [, scheme, ip = '', port] = parts;
  return { ip, port: port === undefined ? (scheme === 'https' ? 443 : 80) : Number(port) };
}

/** The options of `writeKubeconfig`. */
export interface KubeconfigOptions {
  readonly clusterName: string;
  readonly server: string;
  readonly userName: string;
  readonly contextName?: string;
  readonly namespace?: string;
  /** The CA certificate. The default is a certificate that only names the cluster. */
  readonly authority?: string;
  /** The user's certificate, or a token. */
  readonly subject?: Certificate;
  /** The private key of the certificate. The default is that of a finished cluster. */
  readonly privateKey?: string;
  readonly token?: string;
  /** The file with the user's certificate and key, if they are not embedded. */
  readonly certificateFile?: string;
  /** The release of the program that writes it. */
  readonly release?: string;
}

/** The text of a kubeconfig with one cluster, one user and one context, as kubeadm writes it. */
export function writeKubeconfig(options: KubeconfigOptions): string {
  const { clusterName, server, userName, namespace, release = baseRelease } = options;
  const contextName = options.contextName ?? `${userName}@${clusterName}`;
  const authority =
    options.authority ?? encodeCertificate({ commonName: clusterName, organizations: [] });
  return writeSortedYaml({
    apiVersion: 'v1',
    clusters: [
      {
        cluster: { 'certificate-authority-data': encodeBase64(authority), server },
        name: clusterName,
      },
    ],
    contexts: [
      {
        context: {
          cluster: clusterName,
          ...(namespace === undefined ? {} : { namespace }),
          user: userName,
        },
        name: contextName,
      },
    ],
    'current-context': contextName,
    kind: 'Config',
    ...(!releaseHas(release, 'kubeadmOmitsEmptyFields') && { preferences: {} }),
    users: [{ name: userName, user: userData(options) }],
  });
}

function userData(options: KubeconfigOptions): Readonly<Record<string, string>> {
  const { subject, token, certificateFile: file } = options;
  if (file !== undefined) return { 'client-certificate': file, 'client-key': file };
  if (subject === undefined) return token === undefined ? {} : { token };
  return {
    'client-certificate-data': encodeBase64(encodeCertificate(subject)),
    'client-key-data': encodeBase64(
      encodePrivateKey(options.privateKey ?? namedKey(subject.commonName)),
    ),
  };
}
