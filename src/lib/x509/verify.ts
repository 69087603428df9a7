/** Whether a certificate counts: its time, its names, who has signed it. In the words of Go's crypto/x509. */

import { formatTime } from '../../kernel/calendar.ts';
import type { Site } from '../../kernel/index.ts';
import { type Certificate, decodeCertificate, publicKeyOf } from './certificate.ts';

/** What a client expects of a server's certificate. */
export interface Trust {
  /** The name or address that it has called. */
  readonly host: string;
  /** Name and public key of who must have signed it. */
  readonly authority: string;
  readonly authorityKey: string;
}

export const yearMs = 365 * 86_400_000;
/** A certificate counts from a little before it is made: clocks differ. */
export const backdateMs = 300_000;

type Clock = Pick<Site, 'clock' | 'now'>;

const isAuthority = (name: string): boolean => name === 'kubernetes' || name.endsWith('-ca');
const isIp = (name: string): boolean => /^[\d.]+$|:/.test(name);

/**
 * From when to when it counts. The disks of a finished cluster are the same on whichever day its world
 * begins, so their certificates have no dates written in them: kubeadm has made them at that moment.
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

/** What an authority writes into a certificate that it signs. */
export const signatureOf = (authority: Certificate | undefined) =>
  authority === undefined
    ? {}
    : { issuer: authority.commonName, issuerKey: publicKeyOf(authority) };

/** Undefined while its time is not over. */
export function expiryProblem(certificate: Certificate, site: Clock): string | undefined {
  const { notAfter } = validityOf(certificate, site);
  if (site.clock <= notAfter) return undefined;
  const times = `current time ${formatTime(site.clock)} is after ${formatTime(notAfter)}`;
  return `x509: certificate has expired or is not yet valid: ${times}`;
}

/** What a client expects of the server at a host. @param authority the text of a CA's certificate. */
export function trustIn(authority: string | undefined, host: string): Trust | undefined {
  const found = decodeCertificate(authority ?? '');
  return found && { host, authority: found.commonName, authorityKey: publicKeyOf(found) };
}

/** Undefined when a server may be called so. */
export function nameProblem({ names }: Certificate, host: string): string | undefined {
  if (names === undefined || names.includes(host)) return undefined;
  const alike = names.filter((name) => isIp(name) === isIp(host));
  return `x509: certificate is valid for ${alike.join(', ')}, not ${host}`;
}

/** Of one who was given no authority: those of the internet have signed nothing here. */
export const publicTrust = (host: string): Trust => ({ host, authority: '', authorityKey: '' });

/** The name of who has signed it; where it does not say, that is kubeadm's authority. */
export const issuerOf = ({ commonName, issuer }: Certificate): string =>
  issuer ?? (isAuthority(commonName) ? commonName : 'kubernetes');

/** Undefined when that authority has signed it. A finished cluster's certificates know theirs by name. */
export function signerProblem(
  certificate: Certificate,
  trust: Omit<Trust, 'host'>,
): string | undefined {
  const [issuer, { issuerKey }] = [issuerOf(certificate), certificate];
  if (issuerKey === undefined ? issuer === trust.authority : issuerKey === trust.authorityKey)
    return undefined;
  const hint =
    ' (possibly because of "crypto/rsa: verification error" while trying to verify candidate ' +
    `authority certificate "${trust.authority}")`;
  return `x509: certificate signed by unknown authority${issuer === trust.authority ? hint : ''}`;
}

/** Why a client does not believe a server that shows this certificate; undefined when it does. */
export function handshakeProblem(
  shown: Certificate,
  trust: Trust,
  site: Clock,
): string | undefined {
  const problem =
    expiryProblem(shown, site) ?? nameProblem(shown, trust.host) ?? signerProblem(shown, trust);
  return problem && `tls: failed to verify certificate: ${problem}`;
}
