/**
 * Simulated key pairs. A private key is any text, and its public key is a hash of that text.
 *
 * Simplified (Certificates and TLS): A certificate names its public key and that of its CA, and
 * programs check that a private key belongs to it. Nothing is really signed or encrypted, and only
 * a CA's key usages are checked. `openssl x509 -text` always names RSA as the algorithm.
 */
import { bytesOf } from '../../kernel/bytes.ts';
import { hexIdFrom } from '../../kernel/fnv.ts';
import { decodeBase64 } from '../formats/base64.ts';
import { hexDigest } from '../hashes/sha256.ts';
import { type Certificate, decodeCertificate, publicKeyOf } from './certificate.ts';
import { decodeRealPrivateKey, decodeRealPublicKey } from './der.ts';
import { encodePem, type PemBlock, readPemBlocks } from './pem.ts';

/** Returns a private key of a finished cluster, whose disks are written without random numbers. */
export const namedKey = (name: string): string => `key of ${name}`;

export const derivePublicKey = (privateKey: string): string =>
  privateKey.startsWith(namedKey('')) ? `public ${privateKey}` : hexDigest(bytesOf(privateKey));

export const encodePrivateKey = (privateKey: string): string =>
  encodePem('RSA PRIVATE KEY', privateKey);

/** The body of the key that earlier releases put into every kubeconfig. */
const placeholderBody = 'notsimulated';

const isPrivateKey = ({ type }: PemBlock): boolean => /(^| )PRIVATE KEY$/.test(type);

/**
 * Returns the public key of the private key in a file: undefined if the file has none, and '' if it
 * cannot be determined.
 */
export function publicKeyOfPrivateKey(text: string): string | undefined {
  const block = readPemBlocks(text).find(isPrivateKey);
  if (block === undefined || block.type.startsWith('ENCRYPTED')) return undefined;
  if (block.body === placeholderBody) return '';
  // A real key starts with a DER sequence, which is `M` in base64.
  const real = block.body.startsWith('M') ? decodeRealPrivateKey(block.body) : undefined;
  const privateKey = decodeBase64(block.body);
  if (real !== undefined || privateKey === undefined) return real;
  // This hash of openssl's keys must not change: stored sessions have typed the fingerprints.
  return block.type === 'PRIVATE KEY'
    ? hexIdFrom(encodePem(block.type, privateKey))
    : derivePublicKey(privateKey);
}

/** Returns the public keys of all keys and certificates in a file. */
export function publicKeysIn(text: string): string[] {
  const others = readPemBlocks(text)
    .filter(({ type }) => type.endsWith('PUBLIC KEY'))
    .map(({ body }) => (body.startsWith('M') && decodeRealPublicKey(body)) || decodeBase64(body));
  const certificate = decodeCertificate(text);
  return [publicKeyOfPrivateKey(text), ...others, certificate && publicKeyOf(certificate)].filter(
    (key) => key !== undefined,
  );
}

/** Whether a certificate, or its request, comes from an earlier release that did not record keys. */
const hasUnknownKey = ({ key, notAfter, isUnpaired = false }: Certificate): boolean =>
  key === undefined ? notAfter !== undefined : isUnpaired;

/** Whether a file holds the certificate's private key. */
export function isKeyOf(certificate: Certificate, text: string): boolean {
  const key = publicKeyOfPrivateKey(text);
  if (key === undefined) return false;
  return key === publicKeyOf(certificate) || key === '' || hasUnknownKey(certificate);
}

/** Returns the error of Go's `tls.X509KeyPair` for the texts of a certificate and its key. */
export function keyPairProblem(certificateText: string, keyText: string): string | undefined {
  const certificate = decodeCertificate(certificateText);
  return certificate !== undefined && isKeyOf(certificate, keyText)
    ? undefined
    : describeMismatch(certificateText, keyText);
}

function describeMismatch(certificateText: string, keyText: string): string {
  const [certificates, keys] = [readPemBlocks(certificateText), readPemBlocks(keyText)];
  const skipped = (blocks: readonly PemBlock[]) =>
    `after skipping PEM blocks of the following types: [${blocks.map(({ type }) => type).join(' ')}]`;
  if (!certificates.some(({ type }) => type === 'CERTIFICATE')) {
    if (certificates.length === 0) return 'tls: failed to find any PEM data in certificate input';
    return certificates.length === 1 && certificates.every(isPrivateKey)
      ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
      : `tls: failed to find "CERTIFICATE" PEM block in certificate input ${skipped(certificates)}`;
  }
  if (!keys.some(isPrivateKey)) {
    if (keys.length === 0) return 'tls: failed to find any PEM data in key input';
    return keys.length === 1 && keys[0]?.type === 'CERTIFICATE'
      ? 'tls: found a certificate rather than a key in the PEM for the private key'
      : `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input ${skipped(keys)}`;
  }
  if (decodeCertificate(certificateText) === undefined) return 'x509: malformed certificate';
  return publicKeyOfPrivateKey(keyText) === undefined
    ? 'tls: failed to parse private key'
    : 'tls: private key does not match public key';
}

/** Returns the error of client-go's `keyutil.ParsePrivateKeyPEM`. */
export const privateKeyProblem = (text: string): string | undefined =>
  publicKeyOfPrivateKey(text) === undefined
    ? 'data does not contain a valid RSA or ECDSA private key'
    : undefined;

/** Returns the error of client-go's `cert.ParseCertsPEM`. */
export const certificatesProblem = (text: string): string | undefined =>
  decodeCertificate(text) === undefined
    ? 'data does not contain any valid RSA or ECDSA certificates'
    : undefined;
