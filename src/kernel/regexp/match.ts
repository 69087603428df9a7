/**
 * A backtracking matcher that never tries the same branch twice in the same state (Cox, "Regular
 * Expression Matching in the Wild", 2010: RE2's "bit state"). The state is the position in the text,
 * so the time is linear. With backreferences it includes their groups, and the time is polynomial.
 */
import type { StepBudget } from '../limits.ts';
import type { Atom, Fragment, Lookaround, Program } from './program.ts';

/**
 * Start and end offsets of the match and of each group. Undefined for a group that did not match.
 */
export type Slots = readonly (number | undefined)[];

/** The cost in steps of the operations that allocate memory. */
const saveCost = 8;
const stateCost = 8;
const lookCost = 30;
/** The number of states in one page of the bit set. */
const pageSize = 256;

export interface MatchRequest {
  readonly program: Program;
  readonly text: string;
  readonly budget: StepBudget;
}

/** Returns the first match that starts between `from` and `last`. Throws a LimitError. */
export function match(request: MatchRequest, from: number, last: number): Slots | undefined {
  // A state that failed for one start position also fails for the next.
  const matcher = new Matcher(request, request.program.instructions);
  for (let at = from; at <= last; at++) {
    const found = matcher.matchAt(at, [at]);
    if (found !== undefined) return found;
  }
  return undefined;
}

class Matcher {
  private readonly request: MatchRequest;
  private readonly instructions: Fragment;
  /** The position at which a match must end, in a lookbehind. */
  private readonly end: number | undefined;
  private readonly triedPages = new Map<number, number[]>();
  private triedWithGroups: Set<string> | undefined;
  /** The skipped alternatives, as three entries each: instruction, position and slots. */
  private readonly choices: (number | Slots)[] = [];

  constructor(request: MatchRequest, instructions: Fragment, end?: number) {
    this.request = request;
    this.instructions = instructions;
    this.end = end;
  }

  matchAt(start: number, initial: Slots): Slots | undefined {
    const { choices } = this;
    let found = this.follow(0, start, initial);
    while (found === undefined && choices.length > 0) {
      const slots = choices.pop() as Slots;
      const at = choices.pop() as number;
      found = this.follow(choices.pop() as number, at, slots);
    }
    return found;
  }

  /** Follows one path until it matches or fails. Pushes the alternatives that it skips. */
  private follow(next: number, at: number, slots: Slots | undefined): Slots | undefined {
    const { instructions } = this;
    const { text, budget } = this.request;
    for (; at >= 0 && slots !== undefined; next += 1) {
      const step = instructions[next];
      budget.spend();
      switch (step?.op) {
        case undefined:
          return at === (this.end ?? at) ? withSlot(slots, 1, at) : undefined;
        case 'atom':
          at = endOfAtom(step, text, at);
          break;
        case 'split':
          if (this.wasTried(next, at, slots)) return undefined;
          this.choices.push(next + step.second, at, slots);
          next += step.first - 1;
          break;
        case 'jump':
          next += step.by - 1;
          break;
        case 'save':
          budget.spend(saveCost + slots.length / 4);
          slots = withSlot(slots, step.slot, at);
          break;
        case 'reference':
          at = this.endOfReference(step.group, at, slots);
          break;
        case 'look':
          slots = this.look(step, at, slots);
      }
    }
    return undefined;
  }

  /** Marks a state as tried. Returns whether it was marked before. */
  private wasTried(next: number, at: number, slots: Slots): boolean {
    const { program, text, budget } = this.request;
    if (program.referenced.length > 0) {
      let key = `${next} ${at}`;
      for (const group of program.referenced) key += ` ${slots[2 * group]} ${slots[2 * group + 1]}`;
      budget.spend(stateCost * (3 + program.referenced.length));
      const tried = (this.triedWithGroups ??= new Set());
      return tried.size === tried.add(key).size;
    }
    const state = next * (text.length + 1) + at;
    const number = Math.floor(state / pageSize);
    let page = this.triedPages.get(number);
    if (page === undefined) {
      budget.spend(stateCost);
      this.triedPages.set(number, (page = new Array<number>(pageSize / 16).fill(0)));
    }
    const offset = state - number * pageSize;
    const before = page[offset >> 4] as number;
    return before === (page[offset >> 4] = before | (1 << (offset & 15)));
  }

  /** Returns the position after a repetition of a group's text, or -1. */
  private endOfReference(group: number, at: number, slots: Slots): number {
    const { program, text, budget } = this.request;
    const wanted = text.slice(slots[2 * group] ?? 0, slots[2 * group + 1] ?? 0);
    const found = text.slice(at, at + wanted.length);
    budget.spend(wanted.length / 16);
    const isSame = program.isCaseless
      ? found.toLowerCase() === wanted.toLowerCase()
      : found === wanted;
    return isSame ? at + wanted.length : -1;
  }

  /** Returns the slots after a lookaround, or undefined if it fails. */
  private look(step: Lookaround, at: number, slots: Slots): Slots | undefined {
    this.request.budget.spend(lookCost);
    const matcher = new Matcher(this.request, step.inside, step.isBehind ? at : undefined);
    let found: Slots | undefined;
    let start = step.isBehind ? Math.max(0, at - step.reach) : at;
    for (; found === undefined && start <= at; start++) found = matcher.matchAt(start, slots);
    if (!step.isNegated) return found;
    return found === undefined ? slots : undefined;
  }
}

/** Returns the position after an atom, or -1 if it does not match. */
function endOfAtom({ native, known }: Atom, text: string, at: number): number {
  const code = text.charCodeAt(at);
  native.lastIndex = at;
  if (known === undefined || !(code < 128)) return native.test(text) ? native.lastIndex : -1;
  known[code] ??= native.test(text);
  return known[code] ? at + 1 : -1;
}

function withSlot(slots: Slots, slot: number, at: number): Slots {
  const copy = slots.slice();
  copy[slot] = at;
  return copy;
}
