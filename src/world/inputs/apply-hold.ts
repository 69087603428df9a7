/** Holds, steps or releases a component. Every machine gets the input, so any later leader is held too. */
import type { Machine } from '../../host/index.ts';
import { allComponents, type HoldAction, machineOfKubelet } from '../../lib/holds.ts';
import type { Input } from './input.ts';

export function applyHold({ site, name, description }: Machine, action: HoldAction): void {
  const { do: verb, component, cluster = description.cluster } = action;
  // The console's machine runs no component. It records the action, once.
  if (description.role === 'workstation')
    return site.trace({ type: 'fault', what: `${verb} ${component}` });
  if (cluster !== description.cluster || (machineOfKubelet(component) ?? name) !== name) return;
  for (const each of component === allComponents ? site.holds.names : [component])
    site.holds[verb](each);
}

/** Returns the input that releases everything on these machines, or none if nothing is held. */
export const releaseInputs = (machines: ReadonlyMap<string, Machine>): Input[] =>
  [...machines.values()].some(({ site }) => site.holds.names.length > 0)
    ? [{ type: 'fault', fault: { do: 'release', component: allComponents } }]
    : [];
