/**
 * Reads real certificates, requests and keys, which users paste into the simulation. Only the
 * names, dates, public keys and CA constraints are read (RFC 5280, 2986, 5208, 5915, 8017).
 */
import { textOf } from '../../kernel/bytes.ts';
import { parseTime } from '../../kernel/calendar.ts';
import { bytesOfBase64 } from '../formats/base64.ts';

interface DerValue {
  readonly tag: number;
  readonly content: Uint8Array;
}

const tags = { boolean: 1, integer: 2, bits: 3, octets: 4, sequence: 0x30, dns: 0x82, ip: 0x87 };

/** Marks the public key of a real key pair. The key follows in hexadecimal. */
export const realKeyPrefix = 'der:';

/** Splits bytes into values. Returns none if the bytes are not DER. */
function parseDer(bytes: Uint8Array = new Uint8Array()): DerValue[] {
  const values: DerValue[] = [];
  for (let at = 0; at < bytes.length;) {
    const [tag = 0, first = 0] = bytes.subarray(at, at + 2);
    const start = at + 2 + (first < 0x80 ? 0 : first - 0x80);
    const length =
      first < 0x80 ? first : bytes.subarray(at + 2, start).reduce((sum, n) => sum * 256 + n, 0);
    at = start + length;
    if (at > bytes.length) return [];
    values.push({ tag, content: bytes.subarray(start, at) });
  }
  return values;
}

const childrenOf = (value: DerValue | undefined): DerValue[] => parseDer(value?.content);

/** Returns the fields of the one sequence that the bytes hold. */
function fieldsOf(bytes: Uint8Array | undefined): DerValue[] {
  const [only, other] = parseDer(bytes);
  return only?.tag === tags.sequence && other === undefined ? childrenOf(only) : [];
}

const hexOf = (bytes: Uint8Array = new Uint8Array()): string =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

const keyOf = (bytes: Uint8Array): string => realKeyPrefix + hexOf(bytes).replace(/^00/, '');

/** Returns the RSA modulus or the curve point of a SubjectPublicKeyInfo. */
function keyOfInfo([, bits]: readonly DerValue[]): string | undefined {
  if (bits?.tag !== tags.bits) return undefined;
  const key = bits.content.subarray(1);
  return keyOf(fieldsOf(key)[0]?.content ?? key);
}

export const decodeRealPublicKey = (base64: string): string | undefined =>
  keyOfInfo(fieldsOf(bytesOfBase64(base64)));

/**
 * Returns the public key of a real private key: undefined if it is not DER, and '' if its format
 * does not include the public key (Ed25519).
 */
export function decodeRealPrivateKey(base64: string): string | undefined {
  const outer = fieldsOf(bytesOfBase64(base64));
  if (outer[0]?.tag !== tags.integer) return undefined;
  const fields = outer[1]?.tag === tags.sequence ? fieldsOf(outer[2]?.content) : outer;
  if (fields[1]?.tag === tags.integer) return keyOf(fields[1].content);
  const [point] = childrenOf(fields.find(({ tag }) => tag === 0xa1));
  return point === undefined ? '' : keyOf(point.content.subarray(1));
}

const attributeNames: Readonly<Record<string, string>> = {
  '550403': 'CN',
  '550406': 'C',
  '550407': 'L',
  '550408': 'ST',
  '55040a': 'O',
  '55040b': 'OU',
};

function nameOf(name: DerValue | undefined) {
  const attributes = childrenOf(name)
    .flatMap(childrenOf)
    .map(childrenOf)
    .flatMap(([type, value]) => {
      const label = attributeNames[hexOf(type?.content)];
      return label === undefined || value === undefined
        ? []
        : { label, text: textOf(value.content) };
    });
  const values = (wanted: string) =>
    attributes.filter(({ label }) => label === wanted).map(({ text }) => text);
  return {
    commonName: values('CN')[0] ?? '',
    organizations: values('O'),
    written: attributes.map(({ label, text }) => `/${label}=${text}`).join(''),
  };
}

/** Finds an extension by its identifier at any depth, and returns its fields. */
function extensionIn(values: readonly DerValue[], id: string): DerValue[] {
  return hexOf(values[0]?.content.subarray(0, 4)) === id
    ? fieldsOf(values.at(-1)?.content)
    : values.filter(({ tag }) => tag & 0x20).flatMap((one) => extensionIn(childrenOf(one), id));
}

/** Returns the basicConstraints extension (2.5.29.19) of a CA, in openssl's syntax. */
function constraintsIn(values: readonly DerValue[]): string | undefined {
  const [flag, length] = extensionIn(values, '551d13');
  if (flag?.tag !== tags.boolean || !flag.content[0]) return undefined;
  return `CA:TRUE${length === undefined ? '' : `,pathlen:${length.content[0]}`}`;
}

/** Returns the names in the subjectAltName extension (2.5.29.17). */
function altNamesIn(values: readonly DerValue[]): string[] {
  return extensionIn(values, '551d11').flatMap(({ tag, content }) =>
    tag === tags.dns
      ? textOf(content)
      : tag === tags.ip && content.length === 4
        ? content.join('.')
        : [],
  );
}

function timeOf({ content }: DerValue): number {
  const text = textOf(content);
  const full = text.length === 13 ? `${text < '50' ? 20 : 19}${text}` : text;
  return parseTime(full.replace(/^(....)(..)(..)(..)(..)/, '$1-$2-$3T$4:$5:')) ?? 0;
}

/** Returns the subject, key and alternative names of a real request. */
export function decodeRealRequest(base64: string) {
  const [, subject, info, ...attributes] = childrenOf(fieldsOf(bytesOfBase64(base64))[0]);
  const key = keyOfInfo(childrenOf(info));
  const names = altNamesIn(attributes);
  return key === undefined ? undefined : { ...nameOf(subject), key, ...(names[0] && { names }) };
}

export function decodeRealCertificate(base64: string) {
  const fields = childrenOf(fieldsOf(bytesOfBase64(base64))[0]);
  const [, , issuer, validity, subject, info, ...extensions] = fields.slice(
    fields[0]?.tag === tags.integer ? 0 : 1,
  );
  const key = keyOfInfo(childrenOf(info));
  if (key === undefined) return undefined;
  const [notBefore = 0, notAfter = 0] = childrenOf(validity).map(timeOf);
  const [names, basicConstraints] = [altNamesIn(extensions), constraintsIn(extensions)];
  return {
    ...nameOf(subject),
    key,
    issuer: nameOf(issuer).commonName,
    ...(hexOf(issuer?.content) === hexOf(subject?.content) && { issuerKey: key }),
    notBefore,
    notAfter,
    ...(names[0] && { names }),
    ...(basicConstraints && { extensions: { basicConstraints } }),
  };
}
