/**
 * Checks the server's and the clients' certificates. The files are reread when they change.
 *
 * Simplified (Certificates and TLS): There is no TLS handshake: certificates are checked with a
 * connection's first request. Most programs in Pods do not verify certificates. `curl`, GNU `wget` and Node.js do,
 * but only those of the API server, the kubelet, etcd, nginx, Node.js, an Ingress and a Gateway.
 */
import { keyPairProblem } from '../../lib/x509/keys.ts';
import { type Certificate, decodeCertificate } from '../../lib/x509/certificate.ts';
import type { NetworkFailure } from '../client/network-failure.ts';
import type { VerifyOptions } from '../client/wire.ts';
import {
  expiryProblem,
  handshakeProblem,
  signerProblem,
  verifyOptionsFor,
} from '../../lib/x509/verify.ts';
import type { Server } from './request-context.ts';

/** Each server's decoded files, cached by text because a disk's own files have no stable entry. */
const decoded = new WeakMap<object, Map<string, DecodedFile>>();

interface DecodedFile {
  readonly certificate: Certificate | undefined;
  readonly authorities: VerifyOptions | undefined;
}

function decodeFile({ process }: Server, path: string | undefined): DecodedFile | undefined {
  const entry = path === undefined ? undefined : process.files.stat(path);
  if (entry?.type !== 'file') return undefined;
  const { text } = entry;
  let known = decoded.get(process);
  if (known === undefined) decoded.set(process, (known = new Map()));
  let file = known.get(text);
  if (file === undefined) {
    file = { certificate: decodeCertificate(text), authorities: verifyOptionsFor(text, '') };
    known.set(text, file);
  }
  return file;
}

export const servingCertificate = (server: Server): Certificate | undefined =>
  decodeFile(server, server.options.certificateFile)?.certificate;

/** Returns the TLS failure for a client that does not trust this server, if any. */
export function failedHandshake(
  server: Server,
  trust: VerifyOptions | undefined,
): NetworkFailure | undefined {
  const shown = trust && servingCertificate(server);
  const body = trust && shown && handshakeProblem(shown, trust, server.site);
  return body === undefined ? undefined : { status: 0, reason: 'tls', body };
}

/** The CAs against which each client certificate was last verified. A changed file gives new ones. */
const signers = new WeakMap<Certificate, VerifyOptions>();

/** Returns an error message if a client's certificate is invalid. */
export function clientCertificateProblem(
  server: Server,
  certificate: Certificate,
): string | undefined {
  const trust =
    (certificate.issuerKey ?? certificate.issuer) &&
    decodeFile(server, server.options.clientCaFile)?.authorities;
  if (trust && signers.get(certificate) !== trust) {
    const problem = signerProblem(certificate, trust, server.site);
    if (problem !== undefined) return problem;
    // An intermediate can expire before the holder's certificate does.
    if (certificate.intermediates === undefined) signers.set(certificate, trust);
  }
  return expiryProblem(certificate, server.site);
}

/** Returns the trusted CA that signed a client's certificate, whatever its dates. */
export const signerOf = (server: Server, certificate: Certificate): Certificate | undefined =>
  decodeFile(server, server.options.clientCaFile)?.authorities?.authorities.find(
    (authority) => signerProblem(certificate, { authorities: [authority] }) === undefined,
  );

/** Returns an error if the key for connections to kubelets does not belong to its certificate. */
export function kubeletClientProblem({ options, process }: Server): string | undefined {
  const [certificate, key] = options.kubeletClientFiles.map((path) => process.files.read(path));
  return certificate === undefined || key === undefined
    ? undefined
    : keyPairProblem(certificate, key);
}
