/**
 * Verifies a certificate's validity period, names and issuer, with the errors of Go's crypto/x509.
 */

import { formatTime } from '../../kernel/calendar.ts';
import type { Site } from '../../kernel/index.ts';
import { type Certificate, decodeCertificate, publicKeyOf } from './certificate.ts';

/** The host name and CA against which a client verifies a server's certificate. */
export interface VerifyOptions {
  /** The name or address that the client connected to. */
  readonly host: string;
  /** The name and public key of the CA that must have signed the certificate. */
  readonly authority: string;
  readonly authorityKey: string;
}

export const yearMs = 365 * 86_400_000;
/** Certificates are valid from this long before they are issued, to allow for clock skew. */
export const backdateMs = 300_000;

type Clock = Pick<Site, 'clock' | 'now'>;

const isAuthority = (name: string): boolean => name === 'kubernetes' || name.endsWith('-ca');
const isIp = (name: string): boolean => /^[\d.]+$|:/.test(name);

/**
 * Returns the validity period. The disks of a finished cluster are the same for every start date,
 * so their certificates have no dates and count as issued when the world starts.
 */
export function validityOf(
  { commonName, notBefore, notAfter }: Certificate,
  { clock, now }: Clock,
): { readonly notBefore: number; readonly notAfter: number } {
  const madeAt = Math.round(clock - now);

  return {
    notBefore: notBefore ?? madeAt - backdateMs,
    notAfter: notAfter ?? madeAt + (isAuthority(commonName) ? 10 : 1) * yearMs,
  };
}

/** Returns the issuer fields that a CA writes into a certificate that it signs. */
export const signatureOf = (authority: Certificate | undefined) =>
  authority === undefined
    ? {}
    : { issuer: authority.commonName, issuerKey: publicKeyOf(authority) };

/** Returns an error message if the certificate has expired. */
export function expiryProblem(certificate: Certificate, site: Clock): string | undefined {
  const { notAfter } = validityOf(certificate, site);
  if (site.clock <= notAfter) return undefined;
  const times = `current time ${formatTime(site.clock)} is after ${formatTime(notAfter)}`;
  return `x509: certificate has expired or is not yet valid: ${times}`;
}

/**
 * Returns the options for verifying the server at `host`.
 * @param authority the CA certificate's text.
 */
export function verifyOptionsFor(
  authority: string | undefined,
  host: string,
): VerifyOptions | undefined {
  const found = decodeCertificate(authority ?? '');
  return found && { host, authority: found.commonName, authorityKey: publicKeyOf(found) };
}

/** Returns an error message if the certificate is not valid for the host. */
export function nameProblem({ names }: Certificate, host: string): string | undefined {
  if (names === undefined || names.includes(host)) return undefined;
  const alike = names.filter((name) => isIp(name) === isIp(host));
  return `x509: certificate is valid for ${alike.join(', ')}, not ${host}`;
}

/** The options for a client without a CA file. Public CAs have signed nothing in the simulation. */
export const publicCaVerifyOptions = (host: string): VerifyOptions => ({
  host,
  authority: '',
  authorityKey: '',
});

/** Returns the issuer's name. The default is kubeadm's CA. */
export const issuerOf = ({ commonName, issuer }: Certificate): string =>
  issuer ?? (isAuthority(commonName) ? commonName : 'kubernetes');

/**
 * Returns an error message unless the given CA signed the certificate. The certificates of a
 * finished cluster identify their CA by name only.
 */
export function signerProblem(
  certificate: Certificate,
  trust: Omit<VerifyOptions, 'host'>,
): string | undefined {
  const [issuer, { issuerKey }] = [issuerOf(certificate), certificate];
  if (issuerKey === undefined ? issuer === trust.authority : issuerKey === trust.authorityKey)
    return undefined;
  const hint =
    ' (possibly because of "crypto/rsa: verification error" while trying to verify candidate ' +
    `authority certificate "${trust.authority}")`;
  return `x509: certificate signed by unknown authority${issuer === trust.authority ? hint : ''}`;
}

/**
 * Returns the TLS error for a server that presents this certificate, or undefined if it is valid.
 */
export function handshakeProblem(
  certificate: Certificate,
  trust: VerifyOptions,
  site: Clock,
): string | undefined {
  const problem =
    expiryProblem(certificate, site) ??
    nameProblem(certificate, trust.host) ??
    signerProblem(certificate, trust);
  return problem && `tls: failed to verify certificate: ${problem}`;
}
