/** The message in which a TLS server sends its certificate to a client that prints it. */
import type { Certificate } from '../../lib/x509/certificate.ts';
import type { Connection } from './socket.ts';

/** Asks the server to send its certificate before the response. */
export interface CertificateQuery {
  /** The name that the client connects to (SNI), or '' for none. */
  readonly serverName: string;
  /** Whether the client wants nothing else, so that the request is not served. */
  readonly isAlone?: boolean;
}

/**
 * Sends the certificate to a client that has asked for it. Returns whether that was all it wanted.
 */
export function presentCertificate(
  connection: Connection,
  { hello }: { readonly hello?: CertificateQuery },
  certificate: Certificate | undefined,
): boolean {
  if (hello === undefined || certificate === undefined) return false;
  connection.send({ type: 'certificate', certificate }, 'TLS certificate');
  return hello.isAlone === true;
}

/** Returns the certificate in a message of `presentCertificate`, or undefined for any other. */
export function presentedCertificate(payload: unknown): Certificate | undefined {
  const message = payload as { type?: string; certificate?: Certificate } | undefined;
  return message?.type === 'certificate' ? message.certificate : undefined;
}
