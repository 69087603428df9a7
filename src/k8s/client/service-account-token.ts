/**
 * Signs and verifies ServiceAccount tokens, as the API server and the controller manager do with
 * /etc/kubernetes/pki/sa.key. The format is the real one (pkg/serviceaccount/jwt.go), but the
 * signature is only a hash, which simulated programs have no means to compute.
 */
import { encodeBase64Url } from '../../lib/formats/base64.ts';
import { fnv32a } from '../../api/names.ts';
import type { JsonObject } from '../../lib/json.ts';
import { hexIdFrom } from '../../host/kernel-facts/machine-id.ts';

/** The public key of the pair that signs the tokens of a finished cluster. */
export const defaultTokenKey = 'public key of sa';

/** Returns the `kid` of the tokens that a key pair signs. */
export const keyIdOf = (publicKey: string): string =>
  publicKey === defaultTokenKey ? 'kubarium-sa-key' : hexIdFrom(publicKey).slice(0, 15);

const headerOf = (publicKey: string): string =>
  encodeBase64Url(JSON.stringify({ alg: 'RS256', kid: keyIdOf(publicKey) }));

/** Returns a token with these claims, signed by the pair with this public key. */
export function signToken(publicKey: string, claims: JsonObject): string {
  const signed = `${headerOf(publicKey)}.${encodeBase64Url(JSON.stringify(claims))}`;
  return `${signed}.${signature(signed)}`;
}

/** Whether one of these key pairs signed the token. */
export function hasValidSignature(publicKeys: readonly string[], token: string): boolean {
  const [header, payload = '', sign] = token.split('.');
  return (
    publicKeys.some((key) => header === headerOf(key)) && sign === signature(`${header}.${payload}`)
  );
}

/** Hashes the text once and expands the hash into eight words. */
function signature(signed: string): string {
  let word = fnv32a(signed);
  let text = '';
  for (let i = 0; i < 8; i++) {
    word = Math.imul(word ^ (word >>> 15), 0x2c1b3c6d + 2 * i) >>> 0;
    text += word.toString(16).padStart(8, '0');
  }
  return encodeBase64Url(text);
}
