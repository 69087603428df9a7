/** Formats a certificate as `openssl x509` does. */
import {
  type Certificate,
  type CertificateSubject,
  encodeFields,
  publicKeyOf,
  validityOf,
} from '../../../k8s/client/index.ts';
import type { Site } from '../../../kernel/index.ts';
import { hexIdFrom } from '../../../host/kernel-facts/machine-id.ts';
import { formatModulus, formatPublicKey } from './keys.ts';
import { formatDate } from '../date-format.ts';
import { writtenSubject } from '../../../lib/x509/certificate.ts';
import { issuerSubjectOf } from '../../../lib/x509/verify.ts';
import { extensionsText } from './extensions.ts';

export const formatName = (written: string): string =>
  written
    .split('/')
    .filter(Boolean)
    .map((part) => part.replace('=', ' = '))
    .join(', ');

export const formatSubject = (subject: CertificateSubject): string =>
  formatName(writtenSubject(subject));

/** The last line of `-text`. */
export const omissionNote =
  '    (Kubarium leaves out the key, the signature, and the extensions that are added by default.)\n';

function hashOf(certificate: Certificate): string {
  const fields = encodeFields(certificate);
  return (hexIdFrom(fields) + hexIdFrom(`${fields}.`)).toUpperCase();
}

/** Returns the serial number in hexadecimal. It is derived from the certificate's content. */
export const serialOf = (certificate: Certificate): string => hashOf(certificate).slice(-16);

const withColons = (hex: string): string => hex.replaceAll(/..(?!$)/g, '$&:');

/** Returns the start and the end of a certificate's validity. */
export function formatValidity(certificate: Certificate, site: Site): string[] {
  const { notBefore, notAfter } = validityOf(certificate, site);
  return [notBefore, notAfter].map((ms) => formatDate(ms, '%b %e %H:%M:%S %Y GMT'));
}

/** Returns the output of each `openssl x509` option. */
export function certificateParts(
  certificate: Certificate,
  site: Site,
  isSha256: boolean,
): ReadonlyMap<string, string> {
  const [from, to] = formatValidity(certificate, site);
  const subject = formatSubject(certificate);
  const key = publicKeyOf(certificate);
  const issuer = formatName(issuerSubjectOf(certificate));
  const extensions = extensionsText(certificate, 12);
  const serial = serialOf(certificate);
  const fingerprint = withColons(hashOf(certificate).slice(0, isSha256 ? 64 : 40));
  const text =
    'Certificate:\n    Data:\n        Version: 3 (0x2)\n' +
    `        Serial Number:\n            ${withColons(serial.toLowerCase())}\n` +
    `        Signature Algorithm: sha256WithRSAEncryption\n        Issuer: ${issuer}\n` +
    `        Validity\n            Not Before: ${from}\n            Not After : ${to}\n` +
    `        Subject: ${subject}\n` +
    (extensions && `        X509v3 extensions:\n${extensions}`) +
    omissionNote;
  return new Map([
    ['text', text],
    ['subject', `subject=${subject}\n`],
    ['issuer', `issuer=${issuer}\n`],
    ['startdate', `notBefore=${from}\n`],
    ['enddate', `notAfter=${to}\n`],
    ['dates', `notBefore=${from}\nnotAfter=${to}\n`],
    ['pubkey', formatPublicKey(key)],
    ['modulus', formatModulus(key)],
    ['serial', `serial=${serial}\n`],
    ['fingerprint', `${isSha256 ? 'sha256' : 'SHA1'} Fingerprint=${fingerprint}\n`],
  ]);
}
