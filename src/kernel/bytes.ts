/**
 * Converts between bytes and text. The simulation's streams, files and messages are strings. Valid
 * UTF-8 is decoded as usual; any other byte 0x80…0xff becomes the lone surrogate U+DC80…U+DCFF
 * (Python's "surrogateescape", PEP 383). So arbitrary bytes survive a round trip through text.
 */

const escape = 0xdc00;

/** Encodes text as bytes. A lone surrogate that is not an escaped byte becomes U+FFFD. */
export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(byteLength(text));
  let end = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) {
      bytes[end++] = unit;
      continue;
    }
    if (isEscape(unit)) {
      bytes[end++] = unit - escape;
      continue;
    }
    const point = text.codePointAt(i) ?? 0;
    if (point > 0xffff) i++;
    end = putPoint(bytes, end, point >= 0xd800 && point <= 0xdfff ? 0xfffd : point);
  }
  return bytes;
}

function putPoint(bytes: Uint8Array, at: number, point: number): number {
  const extra = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  bytes[at] = ((0xf00 >> (extra + 1)) & 0xff) | (point >> (6 * extra));
  for (let j = 1; j <= extra; j++) bytes[at + j] = 0x80 | ((point >> (6 * (extra - j))) & 0x3f);
  return at + extra + 1;
}

/** Returns the length of the encoded text in bytes. */
export function byteLength(text: string): number {
  let length = text.length;
  if (!/[\u0080-\uffff]/.test(text)) return length;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80 || isEscape(unit)) continue;
    if (unit >= 0xd800 && unit <= 0xdbff && isLow(text.charCodeAt(i + 1))) {
      length += 2;
      i++;
    } else length += unit < 0x800 ? 1 : 2;
  }
  return length;
}

const isEscape = (unit: number): boolean => unit >= 0xdc80 && unit <= 0xdcff;
const isLow = (unit: number): boolean => unit >= 0xdc00 && unit <= 0xdfff;

/** Decodes a complete byte sequence. */
export const textOf = (bytes: Uint8Array): string => new ByteDecoder().write(bytes, true);

/** A streaming decoder: a character may be split between two chunks. */
export class ByteDecoder {
  private rest: Uint8Array = new Uint8Array(0);

  /**
   * @param isLast whether this is the last chunk: an incomplete character is then escaped bytewise.
   */
  write(piece: Uint8Array, isLast = false): string {
    const bytes = this.rest.length === 0 ? piece : concatBytes([this.rest, piece]);
    const units = new Uint16Array(bytes.length);
    let end = 0;
    let at = 0;
    while (at < bytes.length) {
      const first = bytes[at] as number;
      if (first < 0x80) {
        units[end++] = first;
        at++;
        continue;
      }
      const length = sequenceLength(bytes, at);
      if (length < 0 && !isLast) break;
      if (length <= 0) units[end++] = escape + (bytes[at++] as number);
      else {
        end = putUnits(units, end, pointAt(bytes, at, length));
        at += length;
      }
    }
    this.rest = bytes.slice(at);
    return stringOf(units.subarray(0, end));
  }
}

/** Returns the length of the UTF-8 sequence at `at`: 0 if it is invalid, -1 if it is incomplete. */
function sequenceLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at] as number;
  const length = first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
  for (let j = 1; j < length; j++) {
    const next = bytes[at + j];
    if (next === undefined) return -1;
    if (next >> 6 !== 2 || (j === 1 && !isValidSecondByte(first, next))) return 0;
  }
  return length;
}

/** Rejects overlong encodings, surrogates and code points beyond U+10FFFF. */
function isValidSecondByte(first: number, second: number): boolean {
  if (first === 0xe0) return second >= 0xa0;
  if (first === 0xed) return second < 0xa0;
  if (first === 0xf0) return second >= 0x90;
  return first !== 0xf4 || second < 0x90;
}

function pointAt(bytes: Uint8Array, at: number, length: number): number {
  let point = (bytes[at] as number) & (0x7f >> length);
  for (let j = 1; j < length; j++) point = (point << 6) | ((bytes[at + j] as number) & 0x3f);
  return point;
}

function putUnits(units: Uint16Array, at: number, point: number): number {
  if (point < 0x10000) {
    units[at] = point;
    return at + 1;
  }
  units[at] = 0xd800 + ((point - 0x10000) >> 10);
  units[at + 1] = 0xdc00 + ((point - 0x10000) & 0x3ff);
  return at + 2;
}

/** The number of code units passed to `String.fromCharCode` in one call. */
const unitsPerCall = 8192;

function stringOf(units: Uint16Array): string {
  let text = '';
  for (let at = 0; at < units.length; at += unitsPerCall) {
    // Spreading a typed array would call its iterator for each unit.
    text += Reflect.apply(String.fromCharCode, undefined, units.subarray(at, at + unitsPerCall));
  }
  return text;
}

export function concatBytes(pieces: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

/** Whether text has no escaped bytes. */
export const isUtf8 = (text: string): boolean => !/[\udc80-\udcff]/u.test(text);
