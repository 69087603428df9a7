/** curl's TLS settings, and its messages for a failed handshake (lib/vtls/openssl.c). */
import { decodeCertificate } from '../../../lib/x509/certificate.ts';
import { isKeyOf } from '../../../lib/x509/keys.ts';
import { issuerOf, systemVerifyOptions, verifyOptionsFor } from '../../../lib/x509/verify.ts';
import { normalizePath, type Process } from '../../../host/index.ts';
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
  return { ...shown, trust: { ...trust, acceptsCommonName: true } };
}

/**
 * Translates a handshake error into curl's.
 * @param problem the error in Go's wording.
 */
export function handshakeFailure(problem: string, host: string): CurlFailure {
  const alert = {
    'certificate required': '0A00045C:SSL routines::tlsv13 alert certificate required',
    'unknown certificate authority': '0A000418:SSL routines::tlsv1 alert unknown ca',
    'expired certificate': '0A000415:SSL routines::sslv3 alert certificate expired',
  }[problem.split('remote error: tls: ')[1] ?? ''];
  if (alert)
    return { code: 56, message: `OpenSSL SSL_read: OpenSSL/3.0.16: error:${alert}, errno 0` };
  const reason = problem.includes('expired')
    ? 'certificate has expired'
    : problem.includes('self-signed')
      ? problem
      : 'unable to get local issuer certificate';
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
