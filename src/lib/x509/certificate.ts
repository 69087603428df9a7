/**
 * Simulated certificates. They look like PEM, but hold plain text fields where real ones have DER
 * and a signature. Holding the file proves the identity, because there is no real cryptography.
 */
import { decodeBase64, encodeBase64 } from '../base64.ts';
import { sha256 } from '../sha256.ts';

/** The subject of a client certificate. */
export interface CertificateSubject {
  /** CN: the user. */
  readonly commonName: string;
  /** O: the groups. */
  readonly organizations: readonly string[];
  /** The whole subject as the user wrote it, if the order is custom: `/CN=jane/O=dev/C=DE`. */
  readonly written?: string;
}

/** A certificate. In worlds that start with a finished cluster it has no dates (see verify.ts). */
export interface Certificate extends CertificateSubject {
  /** The holder's public key. */
  readonly key?: string;
  /** The issuer's public key. */
  readonly issuerKey?: string;
  readonly issuer?: string;
  /** The validity period, in ms since 1970. */
  readonly notBefore?: number;
  readonly notAfter?: number;
  /** The subject alternative names: DNS names and IP addresses. */
  readonly names?: readonly string[];
}

const begin = '-----BEGIN CERTIFICATE-----';
const end = '-----END CERTIFICATE-----';

/** Returns the text of a certificate file. */
export function encodeCertificate(certificate: Certificate): string {
  const { commonName, organizations, key, issuer, issuerKey, notBefore, notAfter } = certificate;
  const facts = { key, issuer, issuerKey, notBefore, notAfter, written: certificate.written };
  const lines = [
    `CN=${commonName}`,
    ...organizations.map((name) => `O=${name}`),
    ...Object.entries(facts).flatMap(([name, value]) =>
      value === undefined ? [] : [`${name}=${value}`],
    ),
    ...(certificate.names ?? []).map((name) => `name=${name}`),
  ];
  const body = encodeBase64(`subject\n${lines.join('\n')}\n`).match(/.{1,64}/g) ?? [];
  return [begin, ...body, end, ''].join('\n');
}

/** Parses a certificate file. Returns undefined if the text is not a certificate. */
export function decodeCertificate(text: string): Certificate | undefined {
  const from = text.indexOf(begin);
  const to = text.indexOf(end);
  if (from < 0 || to < from) return undefined;
  const body = decodeBase64(text.slice(from + begin.length, to).replaceAll(/\s/g, ''));
  const [head, ...lines] = body?.split('\n') ?? [];
  if (head !== 'subject') return undefined;
  const values = (name: string) =>
    lines.filter((line) => line.startsWith(`${name}=`)).map((line) => line.slice(name.length + 1));
  const [[commonName], [written]] = [values('CN'), values('written')];
  if (commonName === undefined) return undefined;
  const [[key], [issuer], [issuerKey]] = [values('key'), values('issuer'), values('issuerKey')];
  const [[notBefore], [notAfter], names] = [
    values('notBefore'),
    values('notAfter'),
    values('name'),
  ];
  return {
    commonName,
    organizations: values('O'),
    ...(written === undefined ? {} : { written }),
    ...(key === undefined ? {} : { key }),
    ...(issuer === undefined ? {} : { issuer }),
    ...(issuerKey === undefined ? {} : { issuerKey }),
    ...(notBefore === undefined ? {} : { notBefore: Number(notBefore) }),
    ...(notAfter === undefined ? {} : { notAfter: Number(notAfter) }),
    ...(names.length === 0 ? {} : { names }),
  };
}

/** Returns a certificate's public key, from which fingerprints are computed. */
export const publicKeyOf = ({ key, commonName }: Certificate): string =>
  key ?? `public key of ${commonName}`;

/** Derives a public key from a private key by hashing it. */
export const derivePublicKey = (privateKey: string): string =>
  [...sha256(privateKey)].map((word) => word.toString(16).padStart(8, '0')).join('');

/**
 * Whether a file holds the certificate's private key. Any key matches if kubeadm did not generate
 * the pair.
 */
export function isKeyOf({ key }: Certificate, text: string): boolean {
  const body = /-----BEGIN RSA PRIVATE KEY-----([^-]*)/.exec(text)?.[1];
  if (body === undefined || key?.length !== 64) return text.includes('PRIVATE KEY-----');
  return derivePublicKey(decodeBase64(body.trim()) ?? '') === key;
}
