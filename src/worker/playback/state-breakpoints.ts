/** Watches the transitions of statecharts for the states on which the learner wants to pause. */
import type { ChartTransition, TraceEntry } from '../../kernel/index.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import { describeInstance, isInScope } from '../../views/diagrams/statechart/scope.ts';
import type { StateBreakpoint, StateHit } from '../protocol.ts';

/** How many of the latest transitions are kept, to show the path of an instance that is forgotten at once. */
const keptTransitions = 200;

export class StateWatcher {
  private readonly recent: TraceEntry[] = [];

  /** Returns the first breakpoint that a transition hits. */
  check(
    entry: TraceEntry,
    breakpoints: readonly StateBreakpoint[],
    { machines }: WorldDefinition,
  ): StateHit | undefined {
    const { site, at } = entry;
    const transition = entry.record as ChartTransition;
    const candidates = breakpoints.filter(({ scope }) => isInScope(transition, site, scope));
    if (candidates.length === 0) return undefined;
    // After a seek into the past, the kept transitions have not happened yet.
    if (at < (this.recent.at(-1)?.at ?? 0)) this.recent.length = 0;
    if (this.recent.push(entry) > keptTransitions) this.recent.shift();
    const path = this.recent
      .filter((each) => each.site === site && each.record['instance'] === transition.instance)
      .map(({ record }) => record as ChartTransition);
    for (const breakpoint of candidates) {
      const { scope, state } = breakpoint;
      if (scope.isOwnOnly && !transition.isKept) continue;
      // A request is known to be the user's only after authentication, in the same instant.
      const index = path.findLastIndex(
        (each) =>
          each.to === state &&
          (each === transition || (scope.isOwnOnly && !each.isKept && each.at === at)),
      );
      if (index < 0) continue;
      const instance = describeInstance(path.slice(0, index + 1), site, machines[site]?.name ?? '');
      return { breakpoint, instance };
    }
    return undefined;
  }
}
