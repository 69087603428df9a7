/**
 * Signs and verifies ServiceAccount tokens, as the API server and the controller manager do with
 * /etc/kubernetes/pki/sa.key. The format is the real one (pkg/serviceaccount/jwt.go), but the
 * signature is only a hash, which simulated programs have no means to compute.
 */
import { encodeBase64Url } from '../../lib/base64.ts';
import { fnv32a } from '../../api/names.ts';
import type { JsonObject } from '../../lib/json.ts';

const header = encodeBase64Url(JSON.stringify({ alg: 'RS256', kid: 'kubarium-sa-key' }));

/** Returns a signed token with these claims. */
export function signToken(claims: JsonObject): string {
  const payload = encodeBase64Url(JSON.stringify(claims));
  return `${header}.${payload}.${signature(payload)}`;
}

/** Whether the token has a valid signature. */
export function hasValidSignature(token: string): boolean {
  const [head, payload = '', sign] = token.split('.');
  return head === header && sign === signature(payload);
}

/** Hashes the text once and expands the hash into eight words. */
function signature(payload: string): string {
  let word = fnv32a(`${header}.${payload}`);
  let text = '';
  for (let i = 0; i < 8; i++) {
    word = Math.imul(word ^ (word >>> 15), 0x2c1b3c6d + 2 * i) >>> 0;
    text += word.toString(16).padStart(8, '0');
  }
  return encodeBase64Url(text);
}
