/** The password hashes of htpasswd files: MD5 crypt, bcrypt, SHA-1 and plain text. */
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { encodeBase64 } from '../formats/base64.ts';
import { bcrypt, maxBcryptCost } from './bcrypt.ts';
import { md5, sha1 } from './digests.ts';

/** The letters of salts and hashes in MD5 crypt. */
export const cryptLetters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

const bytesOfHex = (hex: string): number[] =>
  (hex.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16));

/** @param magic `$apr1$` for Apache's variant, or `$1$`. */
export function md5Crypt(password: string, fullSalt: string, magic: string): string {
  const digest = (...parts: (readonly number[])[]) => bytesOfHex(md5(parts.flat()));
  const saltText = fullSalt.slice(0, 8);
  const [key = [], salt = [], prefix = []] = [password, saltText, magic].map((text) => [
    ...bytesOf(text),
  ]);
  const alternate = digest(key, salt, key);
  const tail = key.map((_, i) => alternate[i % 16] ?? 0);
  for (let bits = key.length; bits > 0; bits >>= 1) tail.push(bits & 1 ? 0 : (key[0] ?? 0));
  let sum = digest(key, prefix, salt, tail);
  for (let i = 0; i < 1000; i++)
    sum = digest(i & 1 ? key : sum, i % 3 ? salt : [], i % 7 ? key : [], i & 1 ? sum : key);
  const groups = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];
  const letters = groups.flatMap((group) => {
    const number = group.reduce((all, at) => (all << 8) | (sum[at] ?? 0), 0);
    return [0, 6, 12, 18].slice(0, group.length + 1).map((by) => cryptLetters[(number >> by) & 63]);
  });
  return `${magic}${saltText}$${letters.join('')}`;
}

export const shaHash = (password: string): string =>
  `{SHA}${encodeBase64(textOf(Uint8Array.from(bytesOfHex(sha1(bytesOf(password))))))}`;

/** The last verification. Hashing is slow by design, and a client repeats its password. */
let last: { password: string; hash: string; result: boolean | string } | undefined;

/** Whether a password has the hash. Returns a message if the kind of hash is not simulated. */
export function verifyPassword(password: string, hash: string): boolean | string {
  if (last?.password !== password || last.hash !== hash)
    last = { password, hash, result: verify(password, hash) };
  return last.result;
}

function verify(password: string, hash: string): boolean | string {
  if (hash.startsWith('{PLAIN}')) return hash === `{PLAIN}${password}`;
  if (hash.startsWith('{SHA}')) return hash === shaHash(password);
  const [, id = '', salt = '', rest = ''] = hash.split('$');
  if (id === 'apr1' || id === '1') return hash === md5Crypt(password, salt, `$${id}$`);
  if (/^2[aby]$/.test(id) && rest.length === 53 && Number(salt) <= maxBcryptCost)
    return hash.slice(4) === bcrypt(password, rest.slice(0, 22), Number(salt)).slice(4);
  return /^(\{SSHA\}|\$([56y]|2[aby])\$|[./\dA-Za-z]{13}$)/.test(hash)
    ? `Kubarium does not simulate this kind of password hash. Use apr1, {SHA}, {PLAIN}, or bcrypt with a cost of at most ${maxBcryptCost}`
    : false;
}
