/** Decodes text in an encoding that the user chose. The tables are large, so load this with `import()`. */
import {
  big5,
  cp850,
  cp852,
  euckr,
  gb18030,
  ibm866,
  macintosh,
  shiftjis,
  utf8,
  windows1250,
  windows1251,
  windows1252,
} from 'iconv-lite/codecs';
import type { Encoding } from './encodings.ts';

const codecs: Readonly<Record<Encoding, typeof utf8>> = {
  'utf-8': utf8,
  gb18030,
  big5,
  shift_jis: shiftjis,
  'euc-kr': euckr,
  'windows-1252': windows1252,
  cp850,
  macintosh,
  'windows-1250': windows1250,
  cp852,
  'windows-1251': windows1251,
  cp866: ibm866,
};

/** Returns the text, with U+FFFD for bytes that are invalid in the encoding. */
export const decodeAs = (bytes: Uint8Array, encoding: Encoding): string =>
  codecs[encoding].decode(bytes);
