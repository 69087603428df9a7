/**
 * A detached JSON Web Signature (RFC 7515, appendix F), HMAC with SHA-256.
 * Upstream: cluster-bootstrap token/jws.
 */
import { base64UrlOfBytes, encodeBase64Url } from '../../../lib/formats/base64.ts';
import { sha256OfBytes } from '../../../lib/hashes/sha256.ts';
import { bytesOf } from '../../../kernel/bytes.ts';

/** Signs a text with the token `id.secret`. Returns `header..signature`. */
export function detachedSignature(text: string, id: string, secret: string): string {
  const header = encodeBase64Url(`{"alg":"HS256","kid":"${id}"}`);
  const signed = `${header}.${encodeBase64Url(text)}`;
  return `${header}..${base64UrlOfBytes(hmac(bytesOf(`${id}.${secret}`), bytesOf(signed)))}`;
}

const blockSize = 64;

function hmac(key: Uint8Array, message: Uint8Array): number[] {
  const short = key.length > blockSize ? digest([...key]) : key;
  const block = [...short, ...new Array<number>(blockSize - short.length).fill(0)];
  const inner = digest([...block.map((byte) => byte ^ 0x36), ...message]);
  return digest([...block.map((byte) => byte ^ 0x5c), ...inner]);
}

const digest = (bytes: readonly number[]): number[] =>
  [...sha256OfBytes(bytes)].flatMap((word) => [24, 16, 8, 0].map((by) => (word >>> by) & 255));
