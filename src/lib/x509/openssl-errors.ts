/** OpenSSL's errors for a chain of certificates (`X509_V_ERR_…`). */
import { type Certificate, publicKeyOf } from './certificate.ts';
import { type Chain, type ChainFault, isSelfSigned, issuerOf } from './chain.ts';

export const opensslErrorTexts = {
  2: 'unable to get issuer certificate',
  7: 'certificate signature failure',
  10: 'certificate has expired',
  18: 'self-signed certificate',
  19: 'self-signed certificate in certificate chain',
  20: 'unable to get local issuer certificate',
  21: 'unable to verify the first certificate',
  25: 'path length constraint exceeded',
  26: 'unsuitable certificate purpose',
  32: 'key usage does not include certificate signing',
  62: 'hostname mismatch',
  64: 'IP address mismatch',
  79: 'invalid CA certificate',
} as const;

export type OpensslErrorCode = keyof typeof opensslErrorTexts;

export interface OpensslVerifyError {
  readonly code: OpensslErrorCode;
  /** The position in the chain of the certificate that it is about. */
  readonly depth: number;
}

const faultCodes: Readonly<Record<ChainFault['type'], readonly OpensslErrorCode[]>> = {
  notAuthority: [79],
  keyUsage: [79, 32],
  pathLength: [25],
  expired: [10],
};

function untrustedCode(
  last: Certificate,
  depth: number,
  authorities: readonly Certificate[],
): OpensslErrorCode {
  if (isSelfSigned(last)) return depth === 0 ? 18 : 19;
  if (authorities.some((one) => publicKeyOf(one) === publicKeyOf(last))) return 2;
  return authorities.some(({ commonName }) => commonName === issuerOf(last)) ? 7 : 20;
}

/** Returns a chain's errors in OpenSSL's order: the issuer, the extensions, and then the dates. */
export function chainErrors(
  { certificates, isTrusted, faults }: Chain,
  authorities: readonly Certificate[],
  hasHolderExpired: boolean,
): OpensslVerifyError[] {
  const [last, top] = [certificates.at(-1), certificates.length - 1];
  const errors = faults.flatMap(({ type, depth }) =>
    faultCodes[type].map((code) => ({ code, depth })),
  );
  if (hasHolderExpired) errors.push({ code: 10, depth: 0 });
  const sorted = errors.toSorted((a, b) => Number(a.code === 10) - Number(b.code === 10));
  return isTrusted || last === undefined
    ? sorted
    : [{ code: untrustedCode(last, top, authorities), depth: top }, ...sorted];
}

/** Returns the error that follows another if a TLS client goes on, as `s_client` and Node.js do. */
export function followingError({
  code,
  depth,
}: OpensslVerifyError): OpensslVerifyError | undefined {
  if (code === 79) return { code: 26, depth };
  return depth === 0 && (code === 7 || code === 20) ? { code: 21, depth } : undefined;
}

/** Returns the handshake's error for a client that uses OpenSSL. */
export const formatVerifyError = ({ code, depth }: OpensslVerifyError): string =>
  `certificate verify failed: error ${code} at ${depth} depth lookup: ${opensslErrorTexts[code]}`;

/** The inverse of `formatVerifyError`. Returns undefined for any other error. */
export function parseVerifyError(problem: string): OpensslVerifyError | undefined {
  const [, code = '', depth] =
    /^certificate verify failed: error (\d+) at (\d+)/.exec(problem) ?? [];
  return Object.hasOwn(opensslErrorTexts, code)
    ? { code: Number(code) as OpensslErrorCode, depth: Number(depth) }
    : undefined;
}
