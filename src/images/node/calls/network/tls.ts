/** A program's certificates, and Node's errors for them. */
import { normalizePath, type Process } from '../../../../host/index.ts';
import { isIp } from '../../../../host/net/address.ts';
import type { ApiRequest } from '../../../../k8s/client/wire.ts';
import { memoize } from '../../../../lib/memoize.ts';
import { type Certificate, decodeCertificate } from '../../../../lib/x509/certificate.ts';
import { isKeyOf, privateKeyProblem } from '../../../../lib/x509/keys.ts';
import {
  followingError,
  type OpensslErrorCode,
  opensslErrorTexts,
  parseVerifyError,
} from '../../../../lib/x509/openssl-errors.ts';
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
    usesOpenssl: true,
    needsRoot: true,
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

const errorNames: Readonly<Partial<Record<OpensslErrorCode, string>>> = {
  2: 'UNABLE_TO_GET_ISSUER_CERT',
  10: 'CERT_HAS_EXPIRED',
  18: 'DEPTH_ZERO_SELF_SIGNED_CERT',
  19: 'SELF_SIGNED_CERT_IN_CHAIN',
  20: 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  21: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  25: 'PATH_LENGTH_EXCEEDED',
  26: 'INVALID_PURPOSE',
};

/** Translates a handshake's error. */
export function handshakeFailure(problem: string, host: string): NetworkFailure {
  const [, alert] = problem.split('remote error: tls: ');
  if (alert)
    return {
      code: 'EPROTO',
      message: `write EPROTO SSL routines:ssl3_read_bytes:tls alert ${alert}`,
    };
  if (/valid for|SANs/.test(problem)) return nameFailure(problem, host);
  const first = parseVerifyError(problem) ?? { code: 20, depth: 0 };
  const { code } = followingError(first) ?? first;
  return { code: errorNames[code] ?? 'UNSPECIFIED', message: opensslErrorTexts[code] };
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
