/** Arms and disarms breakpoints on states. */
import type { ChartScope, StateBreakpoint } from '../../../worker/protocol.ts';
import { world } from '../../state/world.svelte.ts';

/** A Pod's scopes get a site when it is scheduled, and still mean the same instances. */
const identityOf = ({ chart, site, subjects, keys }: ChartScope): string =>
  JSON.stringify([
    chart,
    subjects?.some((each) => /\/|^pull /.test(each)) ? '' : site,
    subjects,
    keys,
  ]);

export const isSameScope = (a: ChartScope, b: ChartScope): boolean =>
  identityOf(a) === identityOf(b);

export const armedStates = (): StateBreakpoint[] =>
  world.breakpoints.filter((each) => typeof each === 'object');

const isSame = (a: StateBreakpoint, b: StateBreakpoint): boolean =>
  a.state === b.state && isSameScope(a.scope, b.scope);

export function disarm(breakpoint: StateBreakpoint): void {
  world.setBreakpoints(
    world.breakpoints.filter((each) => typeof each === 'string' || !isSame(each, breakpoint)),
  );
}

export function toggleBreakpoint(breakpoint: StateBreakpoint): void {
  if (armedStates().some((each) => isSame(each, breakpoint))) disarm(breakpoint);
  else world.setBreakpoints([...world.breakpoints, breakpoint]);
}

/** Changes whether the armed states of a scope wait for the user's own requests. */
export function restrictBreakpoints(scope: ChartScope, isOwnOnly: boolean): void {
  world.setBreakpoints(
    world.breakpoints.map((each) =>
      typeof each === 'object' && isSameScope(each.scope, scope)
        ? { ...each, scope: { ...scope, isOwnOnly } }
        : each,
    ),
  );
}
