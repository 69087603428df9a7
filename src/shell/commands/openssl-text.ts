/** Formats a certificate's subject as `openssl x509` does. */
import { isIp } from '../../host/net/address.ts';
import { type Certificate, type CertificateSubject, validityOf } from '../../k8s/client/index.ts';
import type { Site } from '../../kernel/index.ts';
import { formatDate } from './date-format.ts';

export const formatSubject = ({ organizations, commonName, written }: CertificateSubject): string =>
  written
    ?.split('/')
    .filter(Boolean)
    .map((part) => part.replace('=', ' = '))
    .join(', ') ?? [...organizations.map((one) => `O = ${one}`), `CN = ${commonName}`].join(', ');

/** Returns the output of each `openssl x509` option. */
export function certificateParts(
  certificate: Certificate,
  site: Site,
): ReadonlyMap<string, string> {
  const { notBefore, notAfter } = validityOf(certificate, site);
  const [from, to] = [notBefore, notAfter].map((ms) => formatDate(ms, '%b %e %H:%M:%S %Y GMT'));
  const subject = formatSubject(certificate);
  const issuer = certificate.issuer === undefined ? subject : `CN = ${certificate.issuer}`;
  const names = certificate.names
    ?.map((name) => `${isIp(name) || name.includes(':') ? 'IP Address' : 'DNS'}:${name}`)
    .join(', ');
  const extension = names === undefined ? '' : `X509v3 Subject Alternative Name: \n    ${names}\n`;
  const text =
    'Certificate:\n    Data:\n        Version: 3 (0x2)\n' +
    `        Signature Algorithm: sha256WithRSAEncryption\n        Issuer: ${issuer}\n` +
    `        Validity\n            Not Before: ${from}\n            Not After : ${to}\n` +
    `        Subject: ${subject}\n` +
    (extension && `        X509v3 extensions:\n${extension.replace(/^(?=.)/gm, ' '.repeat(12))}`);
  return new Map([
    ['-text', text],
    ['-subject', `subject=${subject}\n`],
    ['-issuer', `issuer=${issuer}\n`],
    ['-startdate', `notBefore=${from}\n`],
    ['-enddate', `notAfter=${to}\n`],
    ['-dates', `notBefore=${from}\nnotAfter=${to}\n`],
    ['subjectAltName', extension],
  ]);
}
