/**
 * Runs user-supplied regular expressions in linear time, as grep and Go do. JavaScript's own engine
 * can take years on `^(a+)+$`, and would block the simulation meanwhile.
 */
import { type Slots, match } from './match.ts';
import { type Program, compileRegExp } from './program.ts';

/** With at most this many non-nested loops, the native engine is always fast enough. */
const harmlessLoops = 2;
/** With more loops, the native engine is used up to this many ways to split the text among them. */
const waysMax = 1e7;

/** Like `new RegExp`. Patterns with backreferences (`\1`) always use the native engine. */
export function linearRegExp(source: string, flags = ''): RegExp {
  const plain = new RegExp(source, flags);
  const repetitions = source.match(/[*+{]/g)?.length ?? 0;
  if (repetitions === 0 || (repetitions <= harmlessLoops && !/\)[*+{]/.test(source))) return plain;
  return new LinearRegExp(source, flags);
}

/** Overrides only `exec`, which `test`, `replace`, `split` and `matchAll` all call. */
class LinearRegExp extends RegExp {
  private readonly program = compileRegExp(this);

  override exec(text: string): RegExpExecArray | null {
    const { program } = this;
    if (program === undefined || isHarmless(program, text)) return super.exec(text);
    const usesLastIndex = this.global || this.sticky;
    const from = usesLastIndex ? this.lastIndex : 0;
    const last = this.sticky ? Math.min(from, text.length) : text.length;
    const slots = match(program, text, from, last);
    if (usesLastIndex) this.lastIndex = slots?.[1] ?? 0;
    return slots === undefined ? null : resultOf(program, text, slots);
  }
}

function isHarmless({ isNested, loops }: Program, { length }: string): boolean {
  if (isNested) return false;
  let ways = 1;
  for (let loop = 0; loop < loops; loop++) ways *= length;
  return loops <= harmlessLoops || ways <= waysMax;
}

function resultOf({ names }: Program, input: string, slots: Slots): RegExpExecArray {
  const indices = Array.from({ length: names.length + 1 }, (_, group) =>
    slots[2 * group + 1] === undefined ? undefined : [slots[2 * group], slots[2 * group + 1]],
  );
  const texts = indices.map((range) => range && input.slice(range[0], range[1]));
  const named = names.flatMap((name, at) => (name === undefined ? [] : [[name, texts[at + 1]]]));
  const groups: unknown = named.length === 0 ? undefined : Object.fromEntries(named);
  return Object.assign(texts, { index: slots[0], input, groups, indices }) as RegExpExecArray;
}
