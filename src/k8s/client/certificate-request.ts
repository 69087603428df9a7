/**
 * Reads the subject of a PEM certificate request. In a real one (PKCS #10), CN and O are found by
 * their attribute types. Simulated machines use a plain-text format, as their certificates do.
 */
import { bytesOfBase64, decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import type { CertificateSubject } from '../../lib/x509/certificate.ts';

const block = /-----BEGIN CERTIFICATE REQUEST-----([A-Za-z0-9+/=\s]+)-----END/;
/** The DER prefix of OBJECT IDENTIFIER 2.5.4. The attribute's number follows it. */
const attributeType = [0x06, 0x03, 0x55, 0x04];
const commonNameType = 3;
const organizationType = 10;

/** Encodes a request in the plain-text format of simulated machines. */
export function encodeCertificateRequest({
  commonName,
  organizations,
  written,
}: CertificateSubject): string {
  const names = [`CN=${commonName}`, ...organizations.map((name) => `O=${name}`)];
  if (written !== undefined) names.push(`written=${written}`);
  const body = encodeBase64(`subject\n${names.join('\n')}\n`).match(/.{1,64}/g) ?? [];
  const title = 'CERTIFICATE REQUEST';
  return [`-----BEGIN ${title}-----`, ...body, `-----END ${title}-----`, ''].join('\n');
}

/** Returns undefined if the text is not a request or has no common name. */
export function subjectOfRequest(pem: string): CertificateSubject | undefined {
  const found = valuesIn(pem);
  const [commonName] = found(commonNameType);
  const written = /^written=(.*)/m.exec(decodeBase64(bodyOf(pem)) ?? '')?.[1];
  return commonName === undefined
    ? undefined
    : {
        commonName,
        organizations: found(organizationType),
        ...(written === undefined ? {} : { written }),
      };
}

/** Returns the organizations of a request's subject; empty if the text is not a request. */
export const organizationsOfRequest = (pem: string): readonly string[] =>
  valuesIn(pem)(organizationType);

const bodyOf = (pem: string): string => block.exec(pem)?.[1]?.replaceAll(/\s/g, '') ?? '';

function valuesIn(pem: string): Values {
  const body = bodyOf(pem);
  const own = decodeBase64(body);
  return own?.startsWith('subject\n') === true
    ? plainValues(own)
    : derValues(bytesOfBase64(body) ?? new Uint8Array());
}

type Values = (type: number) => readonly string[];

const plainValues =
  (text: string): Values =>
  (type) => {
    const key = type === commonNameType ? 'CN=' : 'O=';
    return text
      .split('\n')
      .filter((line) => line.startsWith(key))
      .map((line) => line.slice(key.length));
  };

const derValues =
  (bytes: Uint8Array): Values =>
  (type) => {
    const found: string[] = [];
    for (let at = 0; at + attributeType.length + 3 < bytes.length; at++) {
      if (!attributeType.every((byte, i) => bytes[at + i] === byte)) continue;
      if (bytes[at + attributeType.length] !== type) continue;
      // Skip the string's tag and its one-byte length.
      const start = at + attributeType.length + 3;
      const length = bytes[start - 1] ?? 0;
      if (length < 0x80) found.push(String.fromCharCode(...bytes.slice(start, start + length)));
    }
    return found;
  };
