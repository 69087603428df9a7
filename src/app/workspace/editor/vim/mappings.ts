/** The user's mappings. The engine's own cannot start with a key that has a meaning, such as Space. */
import { NotSimulatedError, VimError } from './errors.ts';
import { parseKeys } from './key-names.ts';

export interface Mapping {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly isRecursive: boolean;
}

export const startsWith = (keys: readonly string[], start: readonly string[]): boolean =>
  start.every((key, index) => keys[index] === key);

/** Modes are vim's letters: n, v, o, i and c. */
export class Mappings {
  leader = '\\';
  readonly #byMode = new Map<string, Mapping[]>();

  /** Adds a mapping from the argument of `:map`. */
  add(modes: string, argument: string, isRecursive: boolean): void {
    const [, left, right] =
      /^(\S+)\s+(.+)$/.exec(argument.replace(/^(<(silent|buffer)>\s*)+/i, '')) ?? [];
    if (!left || !right || /<(expr>|plug>|cmd>|sid>|[SAMD]-|C-\w\w)/i.test(argument))
      throw new NotSimulatedError(`:map ${argument}`);
    const mapping = { from: this.#parse(left), to: this.#parse(right), isRecursive };
    for (const mode of modes) {
      const all = [mapping, ...this.#of(mode)];
      this.#byMode.set(
        mode,
        all.sort((a, b) => b.from.length - a.from.length),
      );
    }
  }

  remove(modes: string, left: string): void {
    const isKept = ({ from }: Mapping): boolean => from.join('') !== this.#parse(left).join('');
    if (Array.from(modes).every((mode) => this.#of(mode).every(isKept)))
      throw new VimError('E31: No such mapping');
    for (const mode of modes) this.#byMode.set(mode, this.#of(mode).filter(isKept));
  }

  /** Returns the longest mapping with which the keys start. */
  find(mode: string, keys: readonly string[]): Mapping | undefined {
    return this.#of(mode).find(({ from }) => startsWith(keys, from));
  }

  /** Returns whether more keys could complete a mapping. */
  isIncomplete(mode: string, keys: readonly string[]): boolean {
    return this.#of(mode).some(({ from }) => from.length > keys.length && startsWith(from, keys));
  }

  #of(mode: string): Mapping[] {
    return this.#byMode.get(mode) ?? [];
  }

  #parse(text: string): string[] {
    return parseKeys(text.replace(/<leader>/gi, () => this.leader).replace(/<nop>/gi, ''));
  }
}
