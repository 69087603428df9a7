/** Converts bodies to and from the text in which bytes cross to the machine. */
import { bytesOf, textOf } from '../../kernel/bytes.ts';
import { invalidType } from '../errors.ts';

export function toWireText(chunk: unknown, encoding?: BufferEncoding): string {
  if (typeof chunk === 'string')
    return !encoding || encoding === 'utf8' ? chunk.toWellFormed() : textOf(Buffer.from(chunk, encoding));
  if (chunk instanceof Uint8Array) return textOf(chunk);
  throw invalidType('chunk', 'string or an instance of Buffer or Uint8Array', chunk);
}

export const toBuffer = (text: string): Buffer => Buffer.from(bytesOf(text).buffer);

/** Decodes a whole body as UTF-8. */
export const toUnicode = (text: string): string => text.isWellFormed() ? text : toBuffer(text).toString();
