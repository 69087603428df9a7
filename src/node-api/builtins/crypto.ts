/**
 * The module `crypto`.
 *
 * Simplified (Node.js): `crypto` has only hashes, HMAC and random values. Those follow from the world's seed, so they
 * are not secret.
 */
import { hmac } from '@noble/hashes/hmac';
import { md5, sha1 } from '@noble/hashes/legacy';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2';
import type { CHash } from '@noble/hashes/utils';
import {
  type Callback,
  invalidType,
  missingFunctions,
  nodeError,
  notSimulated,
} from '../errors.ts';
import { viewOf } from '../globals/buffer.ts';
import { randomWord } from '../globals/random.ts';
import { completeLater } from '../globals/timers.ts';

interface HashState {
  update(bytes: Uint8Array): unknown;
  digest(): Uint8Array;
}

const algorithms = new Map<string, CHash>(
  Object.entries({ md5, sha1, sha224, sha256, sha384, sha512 }),
);

function algorithmOf(name: string): CHash {
  const algorithm = algorithms.get(name.toLowerCase().replace('-', ''));
  if (algorithm === undefined) throw notSimulated(`crypto.createHash('${name}')`);
  return algorithm;
}

function toBytes(name: string, data: unknown, encoding?: BufferEncoding): Buffer {
  if (typeof data === 'string') return Buffer.from(data, encoding);
  if (ArrayBuffer.isView(data)) return viewOf(data);
  throw invalidType(name, 'string or an instance of Buffer, TypedArray, or DataView', data);
}

class Hash {
  readonly #state: HashState;

  constructor(state: HashState) {
    this.#state = state;
  }

  update(data: unknown, encoding?: BufferEncoding): this {
    this.#state.update(toBytes('data', data, encoding));
    return this;
  }

  digest(encoding: BufferEncoding | 'buffer' = 'buffer'): string | Buffer {
    const bytes = viewOf(this.#state.digest());
    return encoding === 'buffer' ? bytes : bytes.toString(encoding);
  }
}
Object.assign(Hash.prototype, missingFunctions('Hash.', 'copy on pipe setEncoding write'));

const createHash = (name: string): Hash => new Hash(algorithmOf(name).create());

function getRandomValues<View extends ArrayBufferView>(view: View): View {
  const words = new Uint32Array(Math.ceil(view.byteLength / 4)).map(randomWord);
  viewOf(view).set(new Uint8Array(words.buffer, 0, view.byteLength));
  return view;
}

const randomUUID = (): string =>
  'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (digit) =>
    (digit === 'x' ? randomWord() % 16 : 8 + (randomWord() % 4)).toString(16),
  );

/** Returns the value, or passes it to the callback if there is one. */
const deliver = (value: unknown, callback: unknown): unknown =>
  typeof callback === 'function' ? completeLater(() => callback(null, value)) : value;

function randomInt(first: number, second?: number | Callback, callback: unknown = second): unknown {
  const [min, max] = typeof second === 'number' ? [first, second] : [0, first];
  if (!(max > min))
    throw nodeError('ERR_OUT_OF_RANGE', 'The value of "max" is out of range.', RangeError);
  return deliver(min + Math.floor(Math.random() * (max - min)), callback);
}

const subtle = {
  ...missingFunctions(
    'crypto.subtle.',
    'decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign verify',
  ),
  digest: async (name: string, data: ArrayBuffer): Promise<ArrayBufferLike> =>
    algorithmOf(name)(viewOf(data)).buffer,
};
const webcrypto = { getRandomValues, randomUUID, subtle };

export const crypto = {
  ...missingFunctions(
    'crypto.',
    `X509Certificate createCipheriv createDecipheriv createDiffieHellman createECDH createPrivateKey createPublicKey
    createSecretKey createSign createVerify generateKey generateKeySync generateKeyPair generateKeyPairSync getCiphers hkdf
    hkdfSync pbkdf2 pbkdf2Sync privateDecrypt publicEncrypt randomFill randomFillSync scrypt scryptSync sign verify`,
  ),
  ...webcrypto,
  webcrypto,
  createHash,
  randomInt,
  createHmac: (name: string, key: unknown): Hash =>
    new Hash(hmac.create(algorithmOf(name), toBytes('key', key))),
  hash: (name: string, data: unknown, encoding: BufferEncoding = 'hex'): unknown =>
    createHash(name).update(data).digest(encoding),
  getHashes: (): string[] => [...algorithms.keys()],
  randomBytes: (size: number, callback?: Callback): unknown =>
    deliver(getRandomValues(Buffer.alloc(size)), callback),
  timingSafeEqual(a: ArrayBufferView, b: ArrayBufferView): boolean {
    if (a.byteLength === b.byteLength) return viewOf(a).equals(viewOf(b));
    throw nodeError(
      'ERR_CRYPTO_TIMING_SAFE_EQUAL_LENGTH',
      'Input buffers must have the same byte length',
      RangeError,
    );
  },
};
