/**
 * The server's certificate and its clients'; their files are read again when they change.
 * Simplified: a handshake has no messages of its own: a connection's first request says what its client
 * would check. Programs in Pods check no certificate, and curl only this one and etcd's.
 */
import { type Certificate, decodeCertificate, publicKeyOf } from '../../lib/x509/certificate.ts';
import type { NetworkFailure } from '../client/network-failure.ts';
import type { VerifyOptions } from '../client/wire.ts';
import { expiryProblem, handshakeProblem, signerProblem } from '../../lib/x509/verify.ts';
import type { Server } from './request-context.ts';

/** Each server's decoded certificates, by text: a file that came with the disk has no lasting entry. */
const decoded = new WeakMap<object, Map<string, Certificate | undefined>>();

function certificateAt({ process }: Server, path: string | undefined): Certificate | undefined {
  const entry = path === undefined ? undefined : process.files.stat(path);
  if (entry?.type !== 'file') return undefined;
  let known = decoded.get(process);
  if (known === undefined) decoded.set(process, (known = new Map()));
  if (!known.has(entry.text)) known.set(entry.text, decodeCertificate(entry.text));
  return known.get(entry.text);
}

/** What a client gets instead of an answer when it does not believe this server. */
export function failedHandshake(
  server: Server,
  trust: VerifyOptions | undefined,
): NetworkFailure | undefined {
  const shown = trust && certificateAt(server, server.options.certificateFile);
  const body = trust && shown && handshakeProblem(shown, trust, server.site);
  return body === undefined ? undefined : { status: 0, reason: 'tls', body };
}

/** Why a client's certificate does not count; undefined when it does. */
export function clientProblem(server: Server, certificate: Certificate): string | undefined {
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
