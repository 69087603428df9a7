/** Checks that `ssl_certificate_key` belongs to `ssl_certificate`. Upstream: ngx_event_openssl.c. */
import type { Files } from '../../host/index.ts';
import { decodeCertificate } from '../../lib/x509/certificate.ts';
import { isKeyOf, publicKeyOfPrivateKey } from '../../lib/x509/keys.ts';

/** Returns nginx's error for a certificate that exists, if it cannot be used with this key. */
export function sslKeyPairError(
  files: Files,
  path: string,
  keyPath: string | undefined,
): string | undefined {
  if (keyPath === undefined) return `no "ssl_certificate_key" is defined for certificate "${path}"`;
  const certificate = decodeCertificate(files.read(path) ?? '');
  if (certificate === undefined)
    return (
      `cannot load certificate "${path}": PEM_read_bio_X509_AUX() failed (SSL: error:0480006C:` +
      'PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)'
    );
  const key = files.read(keyPath);
  const failed = `cannot load certificate key "${keyPath}"`;
  if (key === undefined)
    return (
      `${failed}: BIO_new_file() failed (SSL: error:80000002:system library::No such file or ` +
      `directory:calling fopen(${keyPath}, r) error:10000080:BIO routines::no such file)`
    );
  if (publicKeyOfPrivateKey(key) === undefined)
    return `${failed}: PEM_read_bio_PrivateKey() failed (SSL: error:1E08010C:DECODER routines::unsupported:No supported data to decode. Input type: PEM)`;
  return isKeyOf(certificate, key)
    ? undefined
    : `SSL_CTX_use_PrivateKey("${keyPath}") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)`;
}
