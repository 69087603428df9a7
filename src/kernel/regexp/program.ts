/**
 * Compiles a regular expression into instructions for `match.ts`. Only the structure is parsed
 * here. Single characters and assertions are left to the native engine, which is safe for those.
 */

/** Jumps are relative to the instruction, so that a fragment can be repeated by copying it. */
export type Instruction =
  | { readonly op: 'atom'; readonly atom: RegExp }
  /** Continues at `first`, and at `second` if that fails. */
  | { readonly op: 'split'; readonly first: number; readonly second: number }
  | { readonly op: 'jump'; readonly by: number }
  /** Group n starts at slot 2n and ends at slot 2n + 1. */
  | { readonly op: 'save'; readonly slot: number };

export interface Program {
  readonly instructions: readonly Instruction[];
  /** The name of each capture group, from group 1. Undefined for unnamed groups. */
  readonly names: readonly (string | undefined)[];
  /** The number of repetitions without an upper bound. */
  readonly loops: number;
  /**
   * Whether a repeated fragment has several ways to match, which makes backtracking exponential.
   */
  readonly isNested: boolean;
}

type Fragment = readonly Instruction[];

/** Limits the expansion of patterns such as `(a{1000}){1000}`. */
const instructionsMax = 20_000;

const escape = String.raw`\\(?:[pPu]\{[^}]*\}|u[\da-fA-F]{4}|x[\da-fA-F]{2}|c[A-Za-z]|[^])`;
const set = String.raw`\[(?:\\[^]|[^\\\]])*\]`;
const quantifier = String.raw`(?:[*+?]|\{\d+(?:,\d*)?\})\??`;
const opening = String.raw`\((?:\?(?::|<?[=!]|<[^>]+>))?`;
const token = new RegExp(`${escape}|${set}|${quantifier}|${opening}|[^]`, 'g');
const wholeQuantifier = new RegExp(`^${quantifier}$`);

/** Compiles a RegExp. Returns undefined if it has backreferences or is too large. */
export function compileRegExp({ source, flags }: RegExp): Program | undefined {
  const tokens = source.match(token) ?? [];
  if (tokens.some((each) => /^\\[1-9k]$/.test(each))) return undefined;
  const parser = new RegExpParser(tokens, `${flags.replace(/[dgy]/g, '')}y`);
  const instructions = parser.alternatives();
  const { names, loops, isNested, isTooLarge } = parser;
  return isTooLarge ? undefined : { instructions, names, loops, isNested };
}

class RegExpParser {
  readonly names: (string | undefined)[] = [];
  loops = 0;
  isNested = false;
  isTooLarge = false;
  private readonly tokens: readonly string[];
  private readonly flags: string;
  private at = 0;

  constructor(tokens: readonly string[], flags: string) {
    this.tokens = tokens;
    this.flags = flags;
  }

  /** Parses alternatives up to the closing parenthesis or the end. */
  alternatives(): Fragment {
    const branches = [this.sequence()];
    while (this.tokens[this.at] === '|') {
      this.at += 1;
      branches.push(this.sequence());
    }
    const whole: Instruction[] = [];
    const end = branches.reduce((sum, branch) => sum + branch.length + 2, -2);
    for (const branch of branches) {
      const isLast = whole.length + branch.length === end;
      if (!isLast) whole.push(split(1, branch.length + 2));
      for (const instruction of branch) whole.push(instruction);
      if (!isLast) whole.push({ op: 'jump', by: end - whole.length });
    }
    return whole;
  }

  private sequence(): Fragment {
    const pieces: Fragment[] = [];
    while (!/^[|)]$/.test(this.tokens[this.at] ?? ')')) pieces.push(this.repeated(this.term()));
    return pieces.flat();
  }

  private term(): Fragment {
    const from = this.at;
    const first = this.tokens[this.at++] as string;
    if (!first.startsWith('(')) return [this.atomFrom(from)];
    const isLookaround = /[=!]$/.test(first);
    const group = isLookaround || first === '(?:' ? 0 : this.names.push(/<(.+)>/.exec(first)?.[1]);
    const inside = this.alternatives();
    this.at += 1;
    if (isLookaround) return [this.atomFrom(from)];
    if (group === 0) return inside;
    return [{ op: 'save', slot: 2 * group }, ...inside, { op: 'save', slot: 2 * group + 1 }];
  }

  private atomFrom(from: number): Instruction {
    // With the `u` flag, a surrogate pair is one character.
    if (/^[\ud800-\udbff]$/.test(this.tokens[from] ?? '') && this.flags.includes('u')) this.at += 1;
    return { op: 'atom', atom: new RegExp(this.tokens.slice(from, this.at).join(''), this.flags) };
  }

  private repeated(piece: Fragment): Fragment {
    const text = this.tokens[this.at] ?? '';
    if (!wholeQuantifier.test(text)) return piece;
    this.at += 1;
    const [least, most] = boundsOf(text);
    const copies = most === Infinity ? least + 1 : most;
    if (most === Infinity) this.loops += 1;
    this.isNested ||= most > 1 && piece.some(({ op }) => op === 'split');
    this.isTooLarge ||= copies * (piece.length + 2) > instructionsMax;
    if (this.isTooLarge) return [];
    const isLazy = text.length > 1 && text.endsWith('?');
    const optional = (skip: number) => (isLazy ? split(skip, 1) : split(1, skip));
    const step = piece.length + 1;
    return Array.from({ length: copies }, (_, copy): Fragment => {
      if (copy < least) return piece;
      if (most < Infinity) return [optional((most - copy) * step), ...piece];
      return [optional(step + 1), ...piece, { op: 'jump', by: -step }];
    }).flat();
  }
}

const split = (first: number, second: number): Instruction => ({ op: 'split', first, second });

function boundsOf(text: string): readonly [least: number, most: number] {
  if (text.startsWith('*')) return [0, Infinity];
  if (text.startsWith('+')) return [1, Infinity];
  if (text.startsWith('?')) return [0, 1];
  const [least = '', most = least] = text.replace(/[{}?]/g, '').split(',');
  return [Number(least), most === '' ? Infinity : Number(most)];
}
