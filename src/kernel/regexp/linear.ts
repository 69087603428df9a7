/**
 * Runs user-supplied regular expressions in bounded time. JavaScript's own engine can take years on
 * `^(a+)+$`, and would block the simulation meanwhile.
 */
import { StepBudget } from '../limits.ts';
import { type BacktrackingCost, costOf, isHarmless } from './cost.ts';
import { type Slots, match } from './match.ts';
import { type Program, compileRegExp } from './program.ts';
import { type RegExpTree, parseRegExp } from './syntax.ts';

const maxSteps = 20_000_000;

interface Analysis {
  readonly tree: RegExpTree;
  readonly cost: BacktrackingCost;
  /** Compiled when a text first needs it. */
  program?: Program;
}

const analyses = new Map<string, Analysis>();
const maxAnalyses = 200;

function analyse(source: string, flags: string): Analysis {
  const key = `${flags}/${source}`;
  let analysis = analyses.get(key);
  if (analysis === undefined) {
    if (analyses.size >= maxAnalyses) analyses.clear();
    const tree = parseRegExp(source, flags.includes('u'));
    analyses.set(key, (analysis = { tree, cost: costOf(tree.root) }));
  }
  return analysis;
}

let totalSteps = 0;

/**
 * Returns the steps of all matches in this thread. Use only the difference between two calls within
 * one event: the total depends on what else the thread has run.
 */
export const countRegExpSteps = (): number => totalSteps;

/**
 * Like `new RegExp`. A match takes linear time, or polynomial time with backreferences and
 * lookarounds. It throws a LimitError after `maxSteps`.
 */
export function linearRegExp(source: string, flags = ''): RegExp {
  // First, because it rejects nesting that could overflow the native parser's stack.
  const { cost } = analyse(source, flags);
  return isHarmless(cost, Number.MAX_SAFE_INTEGER)
    ? new RegExp(source, flags)
    : new LinearRegExp(source, flags);
}

/** Overrides only `exec`, which `test`, `replace`, `split` and `matchAll` all call. */
class LinearRegExp extends RegExp {
  private readonly analysis = analyse(this.source, this.flags);

  override exec(text: string): RegExpExecArray | null {
    const { analysis } = this;
    if (isHarmless(analysis.cost, text.length)) return super.exec(text);
    const program = (analysis.program ??= compileRegExp(analysis.tree, this.flags));
    const usesLastIndex = this.global || this.sticky;
    const from = usesLastIndex ? this.lastIndex : 0;
    const last = this.sticky ? Math.min(from, text.length) : text.length;
    const budget = new StepBudget(maxSteps, 'steps to match a regular expression');
    const slots = match({ program, text, budget }, from, last);
    totalSteps += Math.floor(budget.spent);
    if (usesLastIndex) this.lastIndex = slots?.[1] ?? 0;
    return slots === undefined ? null : resultOf(analysis.tree, text, slots);
  }
}

function resultOf({ names }: RegExpTree, input: string, slots: Slots): RegExpExecArray {
  const indices = Array.from({ length: names.length + 1 }, (_, group) =>
    slots[2 * group + 1] === undefined ? undefined : [slots[2 * group], slots[2 * group + 1]],
  );
  const texts = indices.map((range) => range && input.slice(range[0], range[1]));
  const named = names.flatMap((name, at) => (name === undefined ? [] : [[name, texts[at + 1]]]));
  const groups: unknown = named.length === 0 ? undefined : Object.fromEntries(named);
  return Object.assign(texts, { index: slots[0], input, groups, indices }) as RegExpExecArray;
}
