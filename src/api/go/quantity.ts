/**
 * The internal fields of Go's resource.Quantity. Follows apimachinery pkg/api/resource/quantity.go
 * (ParseQuantity).
 */
import { parseQuantity } from '../quantity.ts';

/** `value` times ten to the power of `scale`. */
export interface QuantityFields {
  readonly value: bigint;
  readonly scale: number;
  /** The cached string. Empty unless the parser is sure that its input was canonical. */
  readonly text: string;
  readonly format: string;
}

const binary = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
const decimal = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];

/** @param text a quantity in canonical form. */
export function quantityFieldsOf(text: string): QuantityFields {
  const [, digits = '0', suffix = ''] = /^([+-]?\d+)(.*)$/.exec(text) ?? [];
  const { format } = parseQuantity(text);
  const shift = binary.indexOf(suffix);
  if (shift > 0) {
    const isSure = (BigInt(digits) & 7n) !== 0n;
    const value = BigInt(digits) << BigInt(shift * 10);
    return { value, scale: 0, text: isSure ? text : '', format };
  }
  const power = decimal.indexOf(suffix);
  const scale = power < 0 ? Number(suffix.slice(1)) : (power - 3) * 3;
  return { value: BigInt(digits), scale, text: digits.endsWith('000') ? '' : text, format };
}
