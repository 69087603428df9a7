/**
 * Mutual TLS between etcd and its clients. As with the API server, the first request on a
 * connection carries the handshake's data. Upstream: client/pkg/transport, Go's crypto/tls.
 */
import { type Certificate, decodeCertificate } from '../../lib/x509/certificate.ts';
import { keyPairProblem } from '../../lib/x509/keys.ts';
import {
  expiryProblem,
  handshakeProblem,
  publicCaVerifyOptions,
  signerProblem,
  type VerifyOptions,
  verifyOptionsFor,
} from '../../lib/x509/verify.ts';
import { normalizePath, type Process } from '../../host/index.ts';
import type { EtcdFlags } from './start-up.ts';
import { parseEndpointUrl } from './urls.ts';

/** The client's side of a handshake. Without `trust` the client does not verify the server. */
export interface ClientHello {
  readonly trust?: VerifyOptions | undefined;
  readonly certificate?: Certificate | undefined;
}

/** The paths of a client's TLS files. */
export interface TlsFiles {
  readonly authority?: string | undefined;
  readonly certificate?: string | undefined;
  readonly key?: string | undefined;
  readonly isInsecure?: boolean;
}

/** A failed handshake, with the error message of each side. */
export interface HandshakeFailure {
  readonly client: string;
  readonly server: string;
}

const textAt = ({ files, cwd }: Process, path: string | undefined): string =>
  (path && files.read(normalizePath(path, cwd))) ?? '';

/** Returns an error if the client cannot use its TLS files. */
export function tlsFilesProblem(
  process: Process,
  { authority, certificate, key }: TlsFiles,
): string | undefined {
  if (!certificate !== !key)
    return `KeyFile and CertFile must both be present[key: ${key ?? ''}, cert: ${certificate ?? ''}]`;
  for (const path of [certificate, key, authority]) {
    if (!path) continue;
    const at = normalizePath(path, process.cwd);
    if (process.files.isUnreadable(at)) return `open ${path}: permission denied`;
    if (process.files.read(at) === undefined) return `open ${path}: no such file or directory`;
  }
  return certificate
    ? keyPairProblem(textAt(process, certificate), textAt(process, key))
    : undefined;
}

/**
 * Builds the client's handshake, or returns undefined if it does not use TLS. An endpoint without a
 * scheme uses TLS if a CA or certificate file is given.
 */
export function clientHelloFor(
  process: Process,
  endpoint: string,
  files: TlsFiles,
): ClientHello | undefined {
  const isSecure = endpoint.includes('://')
    ? endpoint.startsWith('https:')
    : files.authority || files.certificate;
  if (!isSecure) return undefined;
  const { host } = parseEndpointUrl(endpoint);
  const trust =
    verifyOptionsFor(textAt(process, files.authority), host) ?? publicCaVerifyOptions(host);
  return {
    trust: files.isInsecure ? undefined : trust,
    certificate: decodeCertificate(textAt(process, files.certificate)),
  };
}

/** Returns the certificate that the server presents to its clients, if they use TLS. */
export const servingCertificate = (process: Process, flags: EtcdFlags): Certificate | undefined =>
  flags.get('listen-client-urls')?.includes('https:')
    ? decodeCertificate(textAt(process, flags.get('cert-file')))
    : undefined;

/** Verifies a handshake on both sides. Returns undefined if it succeeds. */
export function verifyHandshake(
  process: Process,
  flags: EtcdFlags,
  hello: ClientHello | undefined,
): HandshakeFailure | undefined {
  if (!flags.get('listen-client-urls')?.includes('https:')) return undefined;
  const refused = (alert: string, why: string): HandshakeFailure => ({
    client: `error reading server preface: ${alert}`,
    server: `tls: ${why}`,
  });
  if (hello === undefined) return refused('EOF', 'first record does not look like a TLS handshake');
  const { trust, certificate } = hello;
  const serverCertificate = servingCertificate(process, flags);
  const serverCertError =
    serverCertificate && trust && handshakeProblem(serverCertificate, trust, process.site);
  if (serverCertError)
    return {
      client: `transport: authentication handshake failed: ${serverCertError}`,
      server: 'remote error: tls: bad certificate',
    };
  const signer = verifyOptionsFor(textAt(process, flags.get('trusted-ca-file')), '');
  if (signer === undefined) return undefined;
  if (certificate === undefined)
    return refused(
      'remote error: tls: certificate required',
      "client didn't provide a certificate",
    );
  const problem =
    expiryProblem(certificate, process.site) ?? signerProblem(certificate, signer, process.site);
  if (problem === undefined) return undefined;
  const alert = problem.includes('has expired')
    ? 'expired certificate'
    : 'unknown certificate authority';
  return refused(`remote error: tls: ${alert}`, `failed to verify certificate: ${problem}`);
}
