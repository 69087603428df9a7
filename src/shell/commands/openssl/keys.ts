/** `openssl genrsa`, `genpkey`, `ecparam`, `rsa` and `pkey`. A private key is random characters. */
import { sleep } from '../../../host/index.ts';
import { hexIdFrom } from '../../../host/kernel-facts/machine-id.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { realKeyPrefix } from '../../../lib/x509/der.ts';
import { publicKeyOfPrivateKey, publicKeysIn } from '../../../lib/x509/keys.ts';
import { encodePem } from '../../../lib/x509/pem.ts';
import { type Invocation, notSimulated, OpensslError } from './invocation.ts';

const maxBits = 16_384;

/** Returns a new private key as PEM. */
export function generateKey(
  { process }: Pick<Invocation, 'process'>,
  bits: number,
  type = 'PRIVATE KEY',
): string {
  if (!(bits >= 512)) throw new OpensslError('Error setting RSA length');
  if (bits > maxBits) throw notSimulated(`with a key of more than ${maxBits} bits`);
  const letter = () => String.fromCharCode(33 + process.random.below(94));
  return encodePem(type, Array.from({ length: Math.floor(bits * 0.58) }, letter).join(''));
}

export function* generateKeyCommand(call: Invocation): Coroutine<number> {
  const size = call.args[0] ?? /rsa_keygen_bits:(.*)/.exec(call.value('pkeyopt') ?? '')?.[1];
  const bits = Number(size ?? 2048);
  // Generating primes takes time.
  yield* sleep(bits > 2048 ? 1_500 : 200);
  call.write(generateKey(call, bits));
  return 0;
}

/** The object identifier of each curve, as DER in base64. */
const curves: ReadonlyMap<string, string> = new Map([
  ['prime256v1', 'BggqhkjOPQMBBw=='],
  ['secp384r1', 'BgUrgQQAIg=='],
  ['secp521r1', 'BgUrgQQAIw=='],
]);

/** `openssl ecparam`: prints a curve's parameters, and generates a key with `-genkey`. */
export function curveCommand(call: Invocation): number {
  const name = call.value('name');
  const curve = curves.get(name ?? '');
  if (curve === undefined)
    throw notSimulated(`ecparam ${name === undefined ? 'without -name' : `-name ${name}`}`);
  const parameters = `-----BEGIN EC PARAMETERS-----\n${curve}\n-----END EC PARAMETERS-----\n`;
  const key = call.has('genkey') ? generateKey(call, 512, 'EC PRIVATE KEY') : '';
  call.write((call.has('noout') ? '' : parameters) + key);
  return 0;
}

/** Returns the public key of the private key in a file. */
export function loadPrivateKey(call: Invocation, path: string, what = 'private key'): string {
  const key = publicKeyOfPrivateKey(call.read(path, what));
  if (key === undefined) throw new OpensslError(`Could not read ${what} from ${path}`);
  return key;
}

/** Returns the output of `-modulus`. That of a simulated key is derived from its public key. */
export function formatModulus(key: string): string {
  const digits = key.startsWith(realKeyPrefix)
    ? key.slice(realKeyPrefix.length)
    : Array.from({ length: 16 }, (_, i) => hexIdFrom(`${i}${key}`)).join('');
  return `Modulus=${digits.toUpperCase()}\n`;
}

export const formatPublicKey = (key: string): string => encodePem('PUBLIC KEY', key);

/** `openssl rsa` and `openssl pkey`: checks a key, or prints its public half. */
export function* keyCommand(call: Invocation): Coroutine<number> {
  const isPublic = call.has('pubin');
  const isRsa = call.process.args[1] === 'rsa';
  const what = isPublic ? 'public key' : 'private key';
  const text = yield* call.input(what);
  const key = isPublic
    ? publicKeysIn(/-----BEGIN PUBLIC KEY[^]*?END PUBLIC KEY-----/.exec(text)?.[0] ?? '')[0]
    : publicKeyOfPrivateKey(text);
  if (key === undefined) throw new OpensslError(`Could not read ${what} from ${call.inputName}`);
  let output = call.has('modulus') ? formatModulus(key) : '';
  if (call.has('check')) output += isRsa ? 'RSA key ok\n' : 'Key is valid\n';
  if (!call.has('noout')) {
    const isDer = /^der$/i.test(call.value('outform') ?? '');
    const writesPublic = isPublic || call.has('pubout');
    if (isDer && !writesPublic) throw notSimulated('with a private key in DER');
    if (isRsa) call.process.printError('writing RSA key\n');
    output += writesPublic ? (isDer ? key : formatPublicKey(key)) : text;
  }
  call.write(output);
  return 0;
}
