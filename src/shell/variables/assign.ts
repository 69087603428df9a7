/** Performs assignments to variables, array elements and whole arrays. */
import { checkLimit, checkTextLength } from '../../kernel/limits.ts';
import type { Coroutine } from '../../kernel/index.ts';
import {
  expandArithmetic,
  expandAssigned,
  expandText,
  expandWords,
  type Expansion,
  expandSubscript,
} from '../expansion/expand.ts';
import { ExpansionError } from '../expansion/expansion-error.ts';
import type { Assignment } from '../syntax/syntax.ts';

const maxElements = 250_000;

/** @param declaration the words of the `declare` or `local` command that has the assignment. */
export function* assign(
  expansion: Expansion,
  { name: written, index, isAppend: isAdded = false, value, elements }: Assignment,
  declaration: readonly string[] = [],
): Coroutine {
  const { state } = expansion;
  const declares = (flag: string) =>
    declaration.some((word) => word.startsWith('-') && word.includes(flag));
  if (declares('n') && declaration[0] !== 'export') {
    state.references.set(written, yield* expandText(value, expansion));
    return;
  }
  const name = state.resolveNameref(written);
  const isDeclared = declaration[0] === 'readonly' || declares('r');
  if (state.readonly.has(name) && !isDeclared)
    throw new ExpansionError(`${name}: readonly variable`);
  if (elements !== undefined) {
    // Expand all elements first: `a=("${a[@]}" x)` reads the array that it replaces.
    const entries: (readonly [string, string])[] = [];
    let next = isAdded
      ? Math.max(state.arrays.nextIndex(name), Number(state.variables.has(name)))
      : 0;
    for (const element of elements) {
      if (element.index !== undefined) {
        const key = yield* expandSubscript(name, element.index, expansion);
        entries.push([key, yield* expandText(element.value, expansion)]);
        next = Number(key) + 1;
        continue;
      }
      for (const word of yield* expandWords([element.value], expansion))
        entries.push([String(next++), word]);
      checkLimit(entries.length, maxElements, 'elements in one assignment');
    }
    if (!isAdded) state.setArray(name, []);
    for (const [key, word] of entries) state.set(name, word, key);
    return;
  }
  const text = yield* expandAssigned(value, expansion);
  const key = index === undefined ? undefined : yield* expandSubscript(name, index, expansion);
  const place = key === undefined ? undefined : state.keyOf(name, key);
  const before = isAdded ? (state.element(name, place ?? '0') ?? '') : '';
  checkTextLength(before.length + text.length);
  const sum = () => String(expandArithmetic(`${before || 0} + (${text || 0})`, expansion));
  state.set(name, state.integers.has(name) ? sum() : before + text, place);
}
