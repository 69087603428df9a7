/**
 * Resolves the type of a plain scalar: YAML 1.1's booleans and octal numbers, but no date values
 * and no base-60 numbers. Follows go-yaml v2's resolve.go.
 */
import { bytesOfBase64 } from '../formats/base64.ts';
import { textOf } from '../../kernel/bytes.ts';
import { YamlError } from './errors.ts';

export type ScalarType = 'str' | 'bool' | 'int' | 'float' | 'null' | 'timestamp';

export interface Scalar {
  readonly type: ScalarType;
  readonly value: string | number | boolean | null;
}

const words = new Map<string, Scalar>();
const add = (scalar: Scalar, text: string): void => {
  for (const word of text.split(' ')) words.set(word, scalar);
};
add({ type: 'bool', value: true }, 'y Y yes Yes YES true True TRUE on On ON');
add({ type: 'bool', value: false }, 'n N no No NO false False FALSE off Off OFF');
add({ type: 'null', value: null }, '~ null Null NULL');
words.set('', { type: 'null', value: null });
add({ type: 'float', value: NaN }, '.nan .NaN .NAN');
add({ type: 'float', value: Infinity }, '.inf .Inf .INF +.inf +.Inf +.INF');
add({ type: 'float', value: -Infinity }, '-.inf -.Inf -.INF');

const time = /^\d{4}-\d\d?-\d\d?(?:[Tt ]\d\d?:\d\d?:\d\d?(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)?)?$/;
/** Integers as Go's ParseInt and ParseUint read them, with the base taken from the prefix. */
const integer = /^([-+]?)(0[xX][\da-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|0|[1-9]\d*)$/;
const float = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/;
const mostInteger = 2 ** 64;

/** Returns the type and value of a plain scalar. */
export function scalarOf(text: string): Scalar {
  const known = words.get(text);
  if (known !== undefined) return known;
  if (!/^[-+.\d]/.test(text)) return { type: 'str', value: text };
  if (time.test(text)) return { type: 'timestamp', value: text };
  const digits = text.startsWith('.') ? text : text.replaceAll('_', '');
  const value = integerOf(digits);
  if (value !== undefined) return { type: 'int', value };
  const number = float.test(digits) ? Number(digits) : NaN;
  return Number.isFinite(number) ? { type: 'float', value: number } : { type: 'str', value: text };
}

function integerOf(text: string): number | undefined {
  const [, sign, digits = ''] = integer.exec(text) ?? [];
  if (sign === undefined) return undefined;
  const isOctal = /^0[0-7]/.test(digits);
  const size = isOctal ? parseInt(digits, 8) : Number(digits.toLowerCase());
  const isDecimal = /^[1-9]/.test(digits);
  // A larger decimal number is resolved as a float.
  if (isDecimal && size >= (sign === '' ? mostInteger : mostInteger / 2)) return undefined;
  return sign === '-' && size !== 0 ? -size : size;
}

/** Returns the exact value of an `int` scalar, or undefined if Go would also make it a float. */
export function int64Of(text: string): bigint | undefined {
  const [, sign, digits = ''] = integer.exec(text.replaceAll('_', '')) ?? [];
  const size = BigInt(digits.replace(/^0(?=\d)/, '0o'));
  const exact = sign === '-' ? -size : size;
  return BigInt.asIntN(64, exact) === exact ? exact : undefined;
}

const prefix = 'tag:yaml.org,2002:';
const resolvable = new Set(['str', 'bool', 'int', 'float', 'null', 'timestamp']);

/** Returns the value of a tagged scalar. With an unknown tag it stays a string. */
export function taggedScalar(tag: string, text: string): Scalar['value'] {
  const name = tag.startsWith(prefix) ? tag.slice(prefix.length) : '';
  if (name === 'binary') {
    const bytes = bytesOfBase64(text.replaceAll(/[\r\n]/g, ''));
    if (bytes !== undefined) return textOf(bytes);
    throw new YamlError('yaml: !!binary value contains invalid base64 data');
  }
  if (!resolvable.has(name) || name === 'str') return text;
  const { type, value } = scalarOf(text);
  if (type === name || (name === 'float' && type === 'int')) return value;
  throw new YamlError(`yaml: cannot decode !!${type} \`${text}\` as a !!${name}`);
}
