/** Estimates the worst case of a backtracking engine, such as JavaScript's own. */
import type { RegExpNode } from './syntax.ts';

/** From one position in a text of length n, there are at most `ways` × n^`loops` paths. */
export interface BacktrackingCost {
  readonly ways: number;
  readonly loops: number;
  /** The length of a path, with each unbounded repetition counted once. */
  readonly length: number;
}

export function costOf(node: RegExpNode): BacktrackingCost {
  switch (node.type) {
    case 'atom':
      return { ways: 1, loops: 0, length: 1 };
    case 'reference':
      return { ways: 1, loops: 1, length: 1 };
    case 'group':
    case 'look':
      return costOf(node.of);
    case 'sequence':
      return node.parts.map(costOf).reduce(inSequence, { ways: 1, loops: 0, length: 0 });
    case 'choice':
      return node.parts.map(costOf).reduce(asChoice);
    case 'repeat':
      return repeated(costOf(node.of), node.least, node.most);
  }
}

const inSequence = (a: BacktrackingCost, b: BacktrackingCost): BacktrackingCost => ({
  ways: a.ways * b.ways,
  loops: a.loops + b.loops,
  length: a.length + b.length,
});

const asChoice = (a: BacktrackingCost, b: BacktrackingCost): BacktrackingCost => ({
  ways: a.ways + b.ways,
  loops: Math.max(a.loops, b.loops),
  length: Math.max(a.length, b.length),
});

function repeated(once: BacktrackingCost, least: number, most: number): BacktrackingCost {
  const { ways, loops, length } = once;
  if (most <= 1) return { ways: ways + 1 - least, loops, length };
  // Repeating a part that can match in several ways, or without a character, can be exponential.
  if (ways > 1 || loops > 0 || length === 0) return { ways: Infinity, loops, length };
  return most === Infinity
    ? { ways, loops: 1, length: length * Math.max(1, least) }
    : { ways: most - least + 1, loops, length: length * most };
}

/** The native engine takes about a nanosecond for a step. */
const maxNativeSteps = 3e7;
const maxNativeStepsPerCharacter = 200;

/** Whether the native engine is fast enough for every text of this length. */
export function isHarmless({ ways, loops, length }: BacktrackingCost, textLength: number): boolean {
  const positions = textLength + 1;
  let steps = ways * Math.min(length + 1, positions);
  for (let loop = 0; loop < loops; loop++) steps *= positions;
  return steps <= maxNativeStepsPerCharacter || steps * positions <= maxNativeSteps;
}
