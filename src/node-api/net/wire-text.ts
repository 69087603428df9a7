/** Converts bodies to and from the text in which bytes cross to the machine. */
import { invalidType } from '../errors.ts';
import { fromHostText, toHostText } from '../globals/buffer.ts';

export function toWireText(chunk: unknown, encoding?: BufferEncoding): string {
  if (typeof chunk === 'string')
    return !encoding || encoding === 'utf8'
      ? chunk.toWellFormed()
      : toHostText(Buffer.from(chunk, encoding));
  if (chunk instanceof Uint8Array) return toHostText(chunk);
  throw invalidType('chunk', 'string or an instance of Buffer or Uint8Array', chunk);
}

export const toBytes = (text: string): Uint8Array => new Uint8Array(fromHostText(text).buffer);

/** Decodes a whole body as UTF-8. */
export const toUnicode = (text: string): string =>
  text.isWellFormed() ? text : fromHostText(text).toString();
