/** A program's certificates, and Node's errors for them. */
import { normalizePath, type Process } from '../../../../host/index.ts';
import { isIp } from '../../../../host/net/address.ts';
import type { ApiRequest } from '../../../../k8s/client/wire.ts';
import { memoize } from '../../../../lib/memoize.ts';
import { type Certificate, decodeCertificate } from '../../../../lib/x509/certificate.ts';
import { isKeyOf, privateKeyProblem } from '../../../../lib/x509/keys.ts';
import { issuerOf, publicCaVerifyOptions, verifyOptionsFor } from '../../../../lib/x509/verify.ts';
import { HostCallError } from '../host.ts';
import type { ClientTls, NetworkFailure } from './protocol.ts';

export type Handshake = Pick<ApiRequest, 'trust' | 'credential'>;

/** Returns the certificate if both texts are given. Throws if one is invalid, or they are no pair. */
export function loadKeyPair(cert: string, key: string): Certificate | undefined {
  const certificate = decodeCertificate(cert);
  if (cert !== '' && certificate === undefined)
    throw new HostCallError(
      'ERR_OSSL_PEM_NO_START_LINE',
      'error:0480006C:PEM routines::no start line',
    );
  if (key === '') return undefined;
  if (privateKeyProblem(key) !== undefined)
    throw new HostCallError('ERR_OSSL_UNSUPPORTED', 'error:1E08010C:DECODER routines::unsupported');
  if (certificate === undefined || isKeyOf(certificate, key)) return certificate;
  throw new HostCallError(
    'ERR_OSSL_X509_KEY_VALUES_MISMATCH',
    'error:05800074:x509 certificate routines::key values mismatch',
  );
}

/** Reads NODE_EXTRA_CA_CERTS. As in Node, a program cannot set that variable for itself. */
export function readExtraAuthorities(process: Process): string {
  const path = process.env['NODE_EXTRA_CA_CERTS'];
  const text = path ? process.files.read(normalizePath(path, process.cwd)) : '';
  if (text === undefined)
    process.writeError(
      `Warning: Ignoring extra certs from \`${path}\`, load failed: error:80000002:system library::No such file or directory\n`,
    );
  return text ?? '';
}

const decodeAuthorities = memoize(
  (text: string) => verifyOptionsFor(text, '') ?? publicCaVerifyOptions(''),
  8,
);

export function clientHandshake(
  { ca, cert, key, servername, verifies }: ClientTls,
  extraAuthorities: string,
): Handshake {
  const own = loadKeyPair(cert, key);
  const trust = {
    ...decodeAuthorities(ca || extraAuthorities),
    host: servername,
    acceptsCommonName: true,
  };
  return {
    ...(own && { credential: { type: 'certificate', ...own, issuer: issuerOf(own) } }),
    ...(verifies && { trust }),
  };
}

export const wrongVersion = (isFetch: boolean): NetworkFailure => ({
  code: isFetch ? 'ERR_SSL_WRONG_VERSION_NUMBER' : 'EPROTO',
  message: `${isFetch ? '' : 'write EPROTO '}error:0A00010B:SSL routines:tls_validate_record_header:wrong version number`,
});

/** Translates a handshake's error from Go's wording. */
export function handshakeFailure(problem: string, host: string): NetworkFailure {
  const [, alert] = problem.split('remote error: tls: ');
  if (alert)
    return {
      code: 'EPROTO',
      message: `write EPROTO SSL routines:ssl3_read_bytes:tls alert ${alert}`,
    };
  if (/valid for|SANs/.test(problem)) return nameFailure(problem, host);
  if (problem.includes('has expired'))
    return { code: 'CERT_HAS_EXPIRED', message: 'certificate has expired' };
  return problem.includes('self-signed')
    ? { code: 'DEPTH_ZERO_SELF_SIGNED_CERT', message: 'self-signed certificate' }
    : {
        code: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
        message: 'unable to verify the first certificate',
      };
}

function nameFailure(problem: string, host: string): NetworkFailure {
  const names = /is valid for (.*), not /.exec(problem)?.[1]?.split(', ') ?? [];
  const listed = names.map((name) => `DNS:${name}`).join(', ');
  const reason = isIp(host)
    ? `IP: ${host} is not in the cert's list: ${names.join(', ')}`
    : `Host: ${host}. is not ${listed ? `in the cert's altnames: ${listed}` : "cert's CN"}`;
  return {
    code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    message: `Hostname/IP does not match certificate's altnames: ${reason}`,
    reason,
    host,
  };
}
