/**
 * Simulated certificates. They look like PEM, but hold plain text fields where real ones have DER
 * and a signature. See keys.ts for their key pairs.
 */
import { memoize } from '../memoize.ts';
import { decodeBase64 } from '../formats/base64.ts';
import { decodeRealCertificate } from './der.ts';
import { encodePem, readPemBlocks } from './pem.ts';

/** The subject of a client certificate. */
export interface CertificateSubject {
  /** CN: the user. */
  readonly commonName: string;
  /** O: the groups. */
  readonly organizations: readonly string[];
  /** The whole subject as the user wrote it, if the order is custom: `/CN=jane/O=dev/C=DE`. */
  readonly written?: string;
}

/** Returns the subject with these attributes, such as `['C', 'DE']`, in this order. */
export function subjectWith(
  attributes: readonly (readonly [string, string])[],
): CertificateSubject {
  const given = attributes.filter(([, value]) => value !== '');
  const values = (wanted: string): string[] =>
    given.filter(([type]) => type === wanted).map(([, value]) => value);
  const isPlain = given.every(([type]) => type === 'CN' || type === 'O');
  return {
    commonName: values('CN').at(-1) ?? '',
    organizations: values('O'),
    ...(!isPlain && { written: given.map(([type, value]) => `/${type}=${value}`).join('') }),
  };
}

/** Returns a subject as `/O=dev/CN=jane`. */
export const writtenSubject = ({
  written,
  organizations,
  commonName,
}: CertificateSubject): string =>
  written ?? `${organizations.map((name) => `/O=${name}`).join('')}/CN=${commonName}`;

/** A certificate. In worlds that start with a finished cluster it has no dates (see verify.ts). */
export interface Certificate extends CertificateSubject {
  /** The holder's public key. */
  readonly key?: string;
  /** Whether an earlier release's openssl made up `key`, so that it belongs to no private key. */
  readonly isUnpaired?: boolean;
  /** The issuer's public key. */
  readonly issuerKey?: string;
  readonly issuer?: string;
  /** The issuer's whole subject, if it has more than a common name. */
  readonly issuerSubject?: string;
  /** The validity period, in ms since 1970. */
  readonly notBefore?: number;
  readonly notAfter?: number;
  /** The subject alternative names: DNS names and IP addresses. */
  readonly names?: readonly string[];
  /** The other extensions that a user set, in openssl's syntax: `{ keyUsage: 'critical,cRLSign' }`. */
  readonly extensions?: Readonly<Record<string, string>>;
  /** The further certificates in its file, which the holder presents with it. */
  readonly intermediates?: readonly Certificate[];
}

/** Returns the text of a certificate file. */
export const encodeCertificate = (certificate: Certificate): string =>
  encodePem('CERTIFICATE', encodeFields(certificate));

const isOpensslKey = (key = ''): boolean => /^[\da-f]{32}$/.test(key);

/** Returns the content of a certificate or a request. */
export function encodeFields(certificate: Certificate): string {
  const { commonName, organizations, key, issuer, issuerKey, notBefore, notAfter } = certificate;
  const { written, issuerSubject, extensions = {} } = certificate;
  const facts = { key, issuer, issuerKey, notBefore, notAfter, written, issuerSubject };
  const lines = [
    `CN=${commonName}`,
    ...organizations.map((name) => `O=${name}`),
    ...(isOpensslKey(key) ? ['paired='] : []),
    ...Object.entries(facts).flatMap(([name, value]) =>
      value === undefined ? [] : [`${name}=${value}`],
    ),
    ...(certificate.names ?? []).map((name) => `name=${name}`),
    ...Object.entries(extensions).map(([name, value]) => `extension=${name}=${value}`),
  ];
  return `subject\n${lines.join('\n')}\n`;
}

/** Parses all certificates in a file, such as a bundle of CAs. */
export const decodeCertificates = memoize(
  (text): readonly Certificate[] =>
    readPemBlocks(text).flatMap(({ type, body }) =>
      type === 'CERTIFICATE' ? (decodeFields(body) ?? decodeRealCertificate(body) ?? []) : [],
    ),
  32,
);

/** Parses the first certificate in a file, with its intermediates. Returns undefined if there is none. */
export const decodeCertificate = memoize((text): Certificate | undefined => {
  const [first, ...intermediates] = decodeCertificates(text);
  return first && intermediates.length > 0 ? { ...first, intermediates } : first;
}, 32);

/** Parses the content of a simulated certificate or request. */
export function decodeFields(base64: string): Certificate | undefined {
  const [head, ...lines] = decodeBase64(base64)?.split('\n') ?? [];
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
  const [issuerSubject] = values('issuerSubject');
  const extensions = values('extension').map((line) => line.split(/=(.*)/, 2));
  return {
    commonName,
    organizations: values('O'),
    ...(written === undefined ? {} : { written }),
    ...(key === undefined ? {} : { key }),
    ...(isOpensslKey(key) && !lines.includes('paired=') && { isUnpaired: true }),
    ...(issuer === undefined ? {} : { issuer }),
    ...(issuerKey === undefined ? {} : { issuerKey }),
    ...(notBefore === undefined ? {} : { notBefore: Number(notBefore) }),
    ...(notAfter === undefined ? {} : { notAfter: Number(notAfter) }),
    ...(names.length === 0 ? {} : { names }),
    ...(issuerSubject === undefined ? {} : { issuerSubject }),
    ...(extensions.length === 0 ? {} : { extensions: Object.fromEntries(extensions) }),
  };
}

/** Returns a certificate's public key. Those of a finished cluster are named after their subject. */
export const publicKeyOf = ({ key, commonName }: Certificate): string =>
  key ?? `public key of ${commonName}`;
