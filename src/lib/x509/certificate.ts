/**
 * Certificates as our machines carry them: the shape of PEM, with the subject in plain words where
 * real ones have DER and a signature. Who holds the file is who it names; keys are not simulated.
 */
import { decodeBase64, encodeBase64 } from '../base64.ts';
import { sha256 } from '../sha256.ts';

/** What a client certificate says of its holder. */
export interface CertificateSubject {
  /** CN: the user. */
  readonly commonName: string;
  /** O: the groups. */
  readonly organizations: readonly string[];
  /** All of it, where somebody gave it in an order of their own: `/CN=jane/O=dev/C=DE`. */
  readonly written?: string;
}

/** A whole certificate. Those of worlds that open as a finished cluster have no dates (verify.ts). */
export interface Certificate extends CertificateSubject {
  /** The holder's public key. */
  readonly key?: string;
  /** The public key of who has signed it. */
  readonly issuerKey?: string;
  readonly issuer?: string;
  /** From when to when it counts, in ms since 1970. */
  readonly notBefore?: number;
  readonly notAfter?: number;
  /** Names and addresses under which its holder serves. */
  readonly names?: readonly string[];
}

const begin = '-----BEGIN CERTIFICATE-----';
const end = '-----END CERTIFICATE-----';

/** The text of a certificate file. */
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

/** Reads a certificate file's text; undefined if it is none. */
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

/** What a fingerprint is taken of: the public key of a certificate. */
export const publicKeyOf = ({ key, commonName }: Certificate): string =>
  key ?? `public key of ${commonName}`;

/** What a certificate shows of a private key: it does not tell the key itself. */
export const publicHalf = (privateKey: string): string =>
  [...sha256(privateKey)].map((word) => word.toString(16).padStart(8, '0')).join('');

/** Whether a file holds a certificate's private key. Of pairs that kubeadm has not made, any key will do. */
export function isKeyOf({ key }: Certificate, text: string): boolean {
  const body = /-----BEGIN RSA PRIVATE KEY-----([^-]*)/.exec(text)?.[1];
  if (body === undefined || key?.length !== 64) return text.includes('PRIVATE KEY-----');
  return publicHalf(decodeBase64(body.trim()) ?? '') === key;
}
