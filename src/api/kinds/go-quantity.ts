/** Formats a quantity like Go's `%#v`, for validation errors that print the whole struct. */
import { quantityFieldsOf } from '../go/quantity.ts';
import { type GoText, goQuote } from '../../lib/go/text.ts';

/** @param text a quantity in canonical form. */
export function goQuantity(text: string): GoText {
  const { value, scale, text: kept, format } = quantityFieldsOf(text);
  return {
    goText:
      `resource.Quantity{i:resource.int64Amount{value:${value}, scale:${scale}}, ` +
      `d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:${goQuote(kept)}, Format:${goQuote(format)}}`,
    toJson: () => text,
  };
}
