/** Drafts goals from the changes on machines between two points in time. */
import { machineValue } from '../../../lesson/machine-value.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';

/** Returns a goal for each machine that has changed. */
export function machineGoals(before: ClusterState, after: ClusterState): unknown[] {
  return [...after.hardware.keys()].flatMap((name) => {
    const known = trueExpressions(before, name);
    const added = trueExpressions(after, name).filter((expression) => !known.includes(expression));
    return added.length === 0 ? [] : [{ id: `${name}-has-changed`, cel: added.join(' && ') }];
  });
}

/** Returns expressions that are true of a machine, for the settings that learners change. */
function trueExpressions({ hardware, facts }: ClusterState, name: string): readonly string[] {
  const state = hardware.get(name);
  if (state === undefined) return [];
  const value = machineValue(state, facts.get(name));
  const machine = `machines["${name}"]`;
  const switches = ['isOn', 'isCableCut', 'hasSwap', 'isForwarding', 'hasCri'] as const;
  const lists = ['modules', 'packages', 'held'] as const;
  return [
    ...switches.map((field) => `${value[field] ? '' : '!'}${machine}.${field}`),
    ...lists.flatMap((field) => value[field].map((each) => `"${each}" in ${machine}.${field}`)),
    ...value.kubeadm.done.slice(-1).map((phase) => `"${phase}" in ${machine}.kubeadm.done`),
    `${machine}.hostname == "${value.hostname}"`,
  ];
}
