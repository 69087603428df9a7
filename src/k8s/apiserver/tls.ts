/**
 * Checks the server's and the clients' certificates. The files are reread when they change.
 *
 * Simplified (Certificates and TLS): There is no TLS handshake: certificates are checked with a
 * connection's first request. Programs in Pods do not verify certificates, and `curl` verifies only
 * those of the API server and etcd.
 */
import { type Certificate, decodeCertificate, publicKeyOf } from '../../lib/x509/certificate.ts';
import type { NetworkFailure } from '../client/network-failure.ts';
import type { VerifyOptions } from '../client/wire.ts';
import { expiryProblem, handshakeProblem, signerProblem } from '../../lib/x509/verify.ts';
import type { Server } from './request-context.ts';

/**
 * Each server's decoded certificates, cached by text because a disk's own files have no stable
 * entry.
 */
const decoded = new WeakMap<object, Map<string, Certificate | undefined>>();

function certificateAt({ process }: Server, path: string | undefined): Certificate | undefined {
  const entry = path === undefined ? undefined : process.files.stat(path);
  if (entry?.type !== 'file') return undefined;
  let known = decoded.get(process);
  if (known === undefined) decoded.set(process, (known = new Map()));
  if (!known.has(entry.text)) known.set(entry.text, decodeCertificate(entry.text));
  return known.get(entry.text);
}

/** Returns the TLS failure for a client that does not trust this server, if any. */
export function failedHandshake(
  server: Server,
  trust: VerifyOptions | undefined,
): NetworkFailure | undefined {
  const shown = trust && certificateAt(server, server.options.certificateFile);
  const body = trust && shown && handshakeProblem(shown, trust, server.site);
  return body === undefined ? undefined : { status: 0, reason: 'tls', body };
}

/** Returns an error message if a client's certificate is invalid. */
export function clientCertificateProblem(
  server: Server,
  certificate: Certificate,
): string | undefined {
  const authority =
    (certificate.issuerKey ?? certificate.issuer) &&
    certificateAt(server, server.options.clientCaFile);
  if (
    authority &&
    signerProblem(certificate, {
      authority: authority.commonName,
      authorityKey: publicKeyOf(authority),
    })
  ) {
    return 'x509: certificate signed by unknown authority';
  }
  return expiryProblem(certificate, server.site);
}
