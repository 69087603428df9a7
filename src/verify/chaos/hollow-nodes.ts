/** The actions and faults of a chaos run that are aimed at hollow nodes and zones. */
import { type Fleet, hollowHost, hollowNodesOf } from '../../host/fleet/fleet.ts';
import { type ChaosAction, type ChaosContext, type ChaosStep, scriptSteps } from './actions.ts';
import { faultStep, randomDuration } from './faults.ts';

function powerCycle({ random }: ChaosContext, targets: readonly string[]): ChaosStep[] {
  const machine = random.pick(targets);
  return [
    faultStep({ do: 'power-off', machine }),
    faultStep({ do: 'power-on', machine }, randomDuration(random)),
  ];
}

export function hollowActions(fleet: Fleet, withFaults: boolean): ChaosAction[] {
  const nodes = hollowNodesOf(fleet).map(({ name }) => name);
  if (nodes.length === 0) return [];
  const drain: ChaosAction = {
    name: 'drain a hollow node',
    weight: 1,
    steps: (context) => {
      const node = context.random.pick(nodes);
      const command = `kubectl drain ${node} --ignore-daemonsets --force --timeout=30s`;
      return scriptSteps(context, `${command}; sleep 10; kubectl uncordon ${node}`);
    },
  };
  if (!withFaults) return [drain];
  return [
    drain,
    { name: 'power a hollow node', weight: 3, steps: (context) => powerCycle(context, nodes) },
    {
      name: 'power a zone or all hollow nodes',
      weight: 1,
      steps: (context) => powerCycle(context, [...fleet.zones, hollowHost]),
    },
  ];
}

/** Returns the steps that power all hollow nodes on. */
export const hollowRepairSteps = ({ zones }: Fleet): ChaosStep[] =>
  zones.map((machine) => faultStep({ do: 'power-on', machine }));
