/**
 * A quantity as Go's `%#v` shows it: what the server prints where a rule hands the whole structure
 * to the message.
 */
import { insideOf } from '../go/quantity.ts';
import { type GoText, goQuote, goText } from '../../lib/go/text.ts';

/** @param text in canonical form. */
export function goQuantity(text: string): GoText {
  const { value, scale, text: kept, format } = insideOf(text);
  return goText(
    `resource.Quantity{i:resource.int64Amount{value:${value}, scale:${scale}}, ` +
      `d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:${goQuote(kept)}, Format:${goQuote(format)}}`,
  );
}
