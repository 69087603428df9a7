/**
 * Reads a class list from a file or from pasted text. The file's name gives its format. Its encoding is
 * the declared one, or else the user's choice. Each library loads only for a file that needs it.
 */
import { legacyHookDecode, normalizeEncoding } from '@exodus/bytes/encoding-browser.js';
import { decodeTextFile } from '../../api/text-file.ts';
import { textOf } from '../../kernel/bytes.ts';
import {
  type ClassList,
  classListLimits,
  type ClassListProblem,
  findClassList,
} from '../../lesson/gradebook/class-list.ts';
import type { Encoding } from '../../lib/text/encodings.ts';
import { markedEncoding } from '../../lib/text/unicode.ts';
import { charsetInHtml } from '../../lib/web/charset.ts';

export interface ClassListFile {
  /** Pasted text has none. */
  readonly name?: string | undefined;
  readonly bytes: Uint8Array;
  /** The encoding of text that declares none. By default it is UTF-8. */
  readonly encoding?: Encoding | undefined;
}

export type ClassListOutcome = (ClassList | { readonly problem: ClassListProblem }) & {
  /** Whether another encoding would give other names. */
  readonly isEncodingOpen?: boolean;
};

const workbookName = /\.xls[xm]$/i;
const markupName = /\.(xls|html?|xml)$/i;
const otherFormatName = /\.(ods|numbers|et|xlsb|docx?|rtf|pdf|zip)$/i;

export async function readClassList(file: ClassListFile): Promise<ClassListOutcome> {
  const { name = '', bytes, encoding = 'utf-8' } = file;
  if (bytes.length > classListLimits.bytes) return { problem: 'too-large' };
  if (workbookName.test(name)) {
    const { readWorkbook } = await import('./workbook.ts');
    return readWorkbook(bytes).then(findClassList, () => ({ problem: 'format' }));
  }
  const isMarkup = markupName.test(name);
  const charset = isMarkup ? charsetInHtml(textOf(bytes.subarray(0, 1024))) : undefined;
  const declared = markedEncoding(bytes) ?? normalizeEncoding(charset ?? '');
  if (otherFormatName.test(name) || (declared === null && bytes.includes(0)))
    return { problem: 'format' };
  const text =
    declared === null ? await decode(bytes, encoding) : legacyHookDecode(bytes, declared);
  const outcome: ClassListOutcome =
    text === undefined ? { problem: 'encoding' } : await readText(text, isMarkup);
  return { ...outcome, isEncodingOpen: declared === null && bytes.some((byte) => byte >= 0x80) };
}

/** Returns undefined if the bytes are invalid in the encoding. */
async function decode(bytes: Uint8Array, encoding: Encoding): Promise<string | undefined> {
  if (encoding === 'utf-8') {
    const text = decodeTextFile(bytes);
    return typeof text === 'string' ? text : undefined;
  }
  const text = (await import('../../lib/text/decode-as.ts')).decodeAs(bytes, encoding);
  return text.includes('\ufffd') ? undefined : text;
}

async function readText(text: string, isMarkup: boolean): Promise<ClassListOutcome> {
  if (isMarkup) {
    const rows = (await import('./markup-table.ts')).readMarkupTable(text);
    return rows.length === 0 ? { problem: 'format' } : findClassList([rows]);
  }
  const { readDelimitedText } = await import('./delimited-text.ts');
  const rows = readDelimitedText(text.replaceAll(/\r\n?/g, '\n'));
  return rows === 'quotes' ? { problem: rows } : findClassList([rows]);
}
