/** What has changed on machines between two moments, as goals of a draft. */
import { machineValue } from '../../../lesson/machine-value.ts';
import type { ClusterState } from '../../../trace/cluster-state.ts';

/** One goal for each machine of which something is true that was not. */
export function machineGoals(before: ClusterState, after: ClusterState): unknown[] {
  return [...after.hardware.keys()].flatMap((name) => {
    const known = truthsOf(before, name);
    const news = truthsOf(after, name).filter((truth) => !known.includes(truth));
    return news.length === 0 ? [] : [{ id: `${name}-has-changed`, cel: news.join(' && ') }];
  });
}

/** Expressions that are true of a machine, about what people change. */
function truthsOf({ hardware, facts }: ClusterState, name: string): readonly string[] {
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
