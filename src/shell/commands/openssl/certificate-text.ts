/** Formats a certificate as `openssl x509` does. */
import { isIp } from '../../../host/net/address.ts';
import {
  type Certificate,
  type CertificateSubject,
  encodeFields,
  issuerOf,
  publicKeyOf,
  validityOf,
} from '../../../k8s/client/index.ts';
import type { Site } from '../../../kernel/index.ts';
import { hexIdFrom } from '../../../host/machine-id.ts';
import { formatModulus, formatPublicKey } from './keys.ts';
import { formatDate } from '../date-format.ts';

export const formatSubject = ({ organizations, commonName, written }: CertificateSubject): string =>
  written
    ?.split('/')
    .filter(Boolean)
    .map((part) => part.replace('=', ' = '))
    .join(', ') ?? [...organizations.map((one) => `O = ${one}`), `CN = ${commonName}`].join(', ');

/** Returns the subjectAltName extension, or '' if there are no names. */
export function formatAltNames({ names }: Certificate): string {
  const list = names
    ?.map((name) => `${isIp(name) || name.includes(':') ? 'IP Address' : 'DNS'}:${name}`)
    .join(', ');
  return list ? `X509v3 Subject Alternative Name: \n    ${list}\n` : '';
}

/** Returns the output of each `openssl x509` option. */
export function certificateParts(
  certificate: Certificate,
  site: Site,
  isSha256: boolean,
): ReadonlyMap<string, string> {
  const { notBefore, notAfter } = validityOf(certificate, site);
  const [from, to] = [notBefore, notAfter].map((ms) => formatDate(ms, '%b %e %H:%M:%S %Y GMT'));
  const subject = formatSubject(certificate);
  const key = publicKeyOf(certificate);
  const isSelfSigned = certificate.issuerKey === key;
  const issuer = isSelfSigned ? subject : `CN = ${issuerOf(certificate)}`;
  const extension = formatAltNames(certificate);
  const fields = encodeFields(certificate);
  const hash = (hexIdFrom(fields) + hexIdFrom(`${fields}.`)).toUpperCase();
  const fingerprint = hash.slice(0, isSha256 ? 64 : 40).replaceAll(/..(?!$)/g, '$&:');
  const text =
    'Certificate:\n    Data:\n        Version: 3 (0x2)\n' +
    `        Signature Algorithm: sha256WithRSAEncryption\n        Issuer: ${issuer}\n` +
    `        Validity\n            Not Before: ${from}\n            Not After : ${to}\n` +
    `        Subject: ${subject}\n` +
    (extension && `        X509v3 extensions:\n${extension.replace(/^(?=.)/gm, ' '.repeat(12))}`);
  return new Map([
    ['text', text],
    ['subject', `subject=${subject}\n`],
    ['issuer', `issuer=${issuer}\n`],
    ['startdate', `notBefore=${from}\n`],
    ['enddate', `notAfter=${to}\n`],
    ['dates', `notBefore=${from}\nnotAfter=${to}\n`],
    ['pubkey', formatPublicKey(key)],
    ['modulus', formatModulus(key)],
    ['serial', `serial=${hash.slice(-16)}\n`],
    ['fingerprint', `${isSha256 ? 'sha256' : 'SHA1'} Fingerprint=${fingerprint}\n`],
    ['subjectAltName', extension],
  ]);
}
