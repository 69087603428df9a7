/** curl's TLS settings, and its messages for a failed handshake (lib/vtls/openssl.c). */
import {
  type Certificate,
  decodeCertificate,
  writtenSubject,
} from '../../../lib/x509/certificate.ts';
import { isKeyOf } from '../../../lib/x509/keys.ts';
import { opensslErrorTexts, parseVerifyError } from '../../../lib/x509/openssl-errors.ts';
import {
  issuerOf,
  issuerSubjectOf,
  nameProblem,
  systemVerifyOptions,
  type VerifyOptions,
  verifyOptionsFor,
  verifyWithOpenssl,
} from '../../../lib/x509/verify.ts';
import { formatValidity } from '../openssl/certificate-text.ts';
import { normalizePath, type Process } from '../../../host/index.ts';
import { isIp } from '../../../host/net/address.ts';
import type { CurlOptions } from './curl-options.ts';
import type { Handshake } from './http-messages.ts';

/** curl's exit code and error message. */
export interface CurlFailure {
  readonly code: number;
  readonly message: string;
}

/** Returns the client certificate and trusted CAs, or a failure if their files are unusable. */
export function curlHandshake(
  { files, cwd }: Process,
  host: string,
  options: CurlOptions,
): Handshake | CurlFailure {
  const { authorityFile, certificateFile, keyFile = certificateFile, isInsecure } = options;
  const read = (path: string | undefined) => path && files.read(normalizePath(path, cwd));
  const certificate = decodeCertificate(read(certificateFile) ?? '');
  if (certificateFile !== undefined && certificate === undefined) {
    const why =
      read(certificateFile) === undefined
        ? '80000002:system library::No such file or directory'
        : '0480006C:PEM routines::no start line';
    return {
      code: 58,
      message:
        `could not load PEM client certificate from ${certificateFile}, OpenSSL error error:${why}, ` +
        '(no key found, wrong pass phrase, or wrong file format?)',
    };
  }
  if (certificate && !isKeyOf(certificate, read(keyFile) ?? ''))
    return { code: 58, message: `unable to set private key file: '${keyFile}' type PEM` };
  const shown: Handshake = certificate
    ? { credential: { type: 'certificate', ...certificate, issuer: issuerOf(certificate) } }
    : {};
  if (isInsecure) return shown;
  const authority = read(authorityFile);
  if (authorityFile !== undefined && !authority?.includes('CERTIFICATE-----'))
    return { code: 77, message: `error setting certificate file: ${authorityFile}` };
  const trust = verifyOptionsFor(authority, host) ?? systemVerifyOptions(files, host);
  return { ...shown, trust: { ...trust, usesOpenssl: true } };
}

/** Returns the lines of `-v` about the server's certificate. A chain that fails has none. */
export function describeCertificate(
  { files, site }: Process,
  certificate: Certificate,
  host: string,
  trust: VerifyOptions | undefined,
): string[] {
  const [error] = verifyWithOpenssl(
    certificate,
    trust ?? systemVerifyOptions(files, host),
    site,
  ).errors;
  if (trust && error) return [];
  const formatName = (written: string): string => written.slice(1).replaceAll('/', '; ');
  const [from, to] = formatValidity(certificate, site);
  const lines = [
    '* SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384',
    '* Server certificate:',
    `*  subject: ${formatName(writtenSubject(certificate))}`,
    `*  start date: ${from}`,
    `*  expire date: ${to}`,
  ];
  if (trust && nameProblem(certificate, host, true))
    return [...lines, `*  subjectAltName does not match ${host}`];
  if (trust) lines.push(describeMatch(certificate, host));
  return [
    ...lines,
    `*  issuer: ${formatName(issuerSubjectOf(certificate))}`,
    error
      ? `*  SSL certificate verify result: ${opensslErrorTexts[error.code]} (${error.code}), continuing anyway.`
      : '*  SSL certificate verify ok.',
  ];
}

function describeMatch({ names, commonName }: Certificate, host: string): string {
  if (names === undefined && commonName === host) return `*  common name: ${host} (matched)`;
  const name = names?.includes(host) === false ? host.replace(/^[^.]+/, '*') : host;
  return `*  subjectAltName: host "${host}" matched cert's ${isIp(host) ? 'IP address!' : `"${name}"`}`;
}

/**
 * Translates a handshake error into curl's.
 * @param problem the error from `handshakeProblem`, or the server's alert.
 */
export function handshakeFailure(problem: string, host: string): CurlFailure {
  const alert = {
    'certificate required': '0A00045C:SSL routines::tlsv13 alert certificate required',
    'unknown certificate authority': '0A000418:SSL routines::tlsv1 alert unknown ca',
    'expired certificate': '0A000415:SSL routines::sslv3 alert certificate expired',
  }[problem.split('remote error: tls: ')[1] ?? ''];
  if (alert)
    return { code: 56, message: `OpenSSL SSL_read: OpenSSL/3.0.16: error:${alert}, errno 0` };
  const reason = opensslErrorTexts[parseVerifyError(problem)?.code ?? 20];
  const why = /valid for|IP SANs/.test(problem)
    ? `SSL: no alternative certificate subject name matches target host name '${host}'`
    : `SSL certificate problem: ${reason}`;
  return {
    code: 60,
    message: `${why}
More details here: https://curl.se/docs/sslcerts.html

curl could not confirm who the server is, so it sent no request.
Check the host name, or pass the certificate of the server's CA
with --cacert. The option -k skips this check.`,
  };
}
