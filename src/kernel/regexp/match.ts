/**
 * A backtracking matcher that never tries the same branch twice at the same position, so its time
 * is linear in the text (Cox, "Regular Expression Matching in the Wild", 2010: RE2's "bit state").
 */
import type { Program } from './program.ts';

/**
 * Start and end offsets of the match and of each group. Undefined for a group that did not match.
 */
export type Slots = readonly (number | undefined)[];

interface Choice {
  readonly next: number;
  readonly at: number;
  readonly slots: Slots;
}

/** Returns the first match that starts between `from` and `last`. */
export function match(
  program: Program,
  text: string,
  from: number,
  last: number,
): Slots | undefined {
  // A state that failed for one start position also fails for the next.
  const tried = new Set<number>();
  for (let at = from; at <= last; at++) {
    const choices: Choice[] = [{ next: 0, at, slots: [at] }];
    for (let choice = choices.pop(); choice; choice = choices.pop()) {
      const found = follow(program, text, choice, tried, choices);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Follows one path until it matches or fails. Pushes the alternatives it skips onto `choices`. */
function follow(
  { instructions }: Program,
  text: string,
  { next, at, slots }: Choice,
  tried: Set<number>,
  choices: Choice[],
): Slots | undefined {
  for (let step = instructions[next]; step; step = instructions[next]) {
    switch (step.op) {
      case 'atom':
        step.atom.lastIndex = at;
        if (!step.atom.test(text)) return undefined;
        at = step.atom.lastIndex;
        next += 1;
        break;
      case 'split': {
        const state = at * instructions.length + next;
        if (tried.has(state)) return undefined;
        tried.add(state);
        choices.push({ next: next + step.second, at, slots });
        next += step.first;
        break;
      }
      case 'jump':
        next += step.by;
        break;
      case 'save':
        slots = withSlot(slots, step.slot, at);
        next += 1;
    }
  }
  return withSlot(slots, 1, at);
}

const withSlot = (slots: Slots, slot: number, at: number): Slots =>
  Object.assign([...slots], { [slot]: at });
