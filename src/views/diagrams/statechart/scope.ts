/** Decides whether an instance of a chart is in a scope, and describes it. */
import type { ChartTransition } from '../../../kernel/index.ts';
import type { ChartInstanceView, ChartScope } from '../statechart-data.ts';

/** Whether a text matches a pattern in which `*` stands for any text. */
function matchesPattern(text: string, pattern: string): boolean {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined) return text === pattern;
  if (!text.startsWith(first)) return false;
  let position = first.length;
  for (const part of middle) {
    const found = text.indexOf(part, position);
    if (found < 0) return false;
    position = found + part.length;
  }
  return text.endsWith(last) && text.length - last.length >= position;
}

export const matchesAny = (text: string, patterns: readonly string[] | undefined): boolean =>
  patterns?.some((pattern) => matchesPattern(text, pattern)) ?? true;

/** Whether a transition is in a scope, apart from `isOwnOnly`. */
export const isInScope = (transition: ChartTransition, site: number, scope: ChartScope): boolean =>
  transition.chart === scope.chart &&
  (scope.site ?? site) === site &&
  matchesAny(transition.subject, scope.subjects) &&
  matchesAny(transition.key, scope.keys);

/** Describes an instance by its transitions, of which it has at least one. */
export function describeInstance(
  transitions: readonly ChartTransition[],
  site: number,
  machine: string,
): ChartInstanceView {
  const { instance, key, subject } = transitions.at(-1) as ChartTransition;
  return {
    id: `${site}/${instance}`,
    name: key === '' ? subject : key,
    machine,
    isRunning: true,
    steps: transitions.map(({ at, from, to, event, detail }) => ({ at, from, to, event, detail })),
    timers: {},
  };
}
