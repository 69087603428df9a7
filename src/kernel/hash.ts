/** An incremental 64-bit hash in two 32-bit halves (Murmur-like), identical in every JS engine. */
import { fnv1a } from './fnv.ts';

/** Returns the word that stands for a text in a hash. A caller can keep it for a text that recurs. */
export const wordOf = (text: string): number => fnv1a(text, text.length);

export class RunningHash {
  private high = 0x9e3779b9 | 0;
  private low = 0x85ebca6b | 0;

  number(value: number): void {
    // Times are multiples of 1/64 ms, so scaling them yields integers below 2^53.
    const scaled = value * 64;
    this.mix(scaled | 0);
    this.mix((scaled / 0x1_0000_0000) | 0);
  }

  text(value: string): void {
    this.mix(wordOf(value));
  }

  boolean(value: boolean): void {
    this.mix(value ? 1 : 2);
  }

  mix(word: number): void {
    this.high = Math.imul(this.high ^ word, 0xcc9e2d51);
    this.high = (this.high << 15) | (this.high >>> 17);
    this.low = (Math.imul(this.low, 0x1b873593) + (word ^ this.high)) | 0;
    this.low = (this.low << 13) | (this.low >>> 19);
  }

  /** The hash as 16 hexadecimal digits. */
  get digest(): string {
    return [this.high, this.low].map((h) => (h >>> 0).toString(16).padStart(8, '0')).join('');
  }
}
