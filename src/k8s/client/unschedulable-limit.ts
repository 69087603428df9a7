/**
 * Keeps a mistyped replica count from filling the simulation with Pods that have no node.
 *
 * Simplified (Scheduling; note unschedulablePods): A controller creates no more Pods while 1,000 of its own cannot be
 * scheduled.
 */
import { podCondition } from '../../api/kinds/pod/queries.ts';
import type { Pod } from '../../api/types.gen.ts';

export const maxUnschedulablePods = 1_000;

const isUnschedulable = (pod: Pod): boolean =>
  podCondition(pod, 'PodScheduled')?.reason === 'Unschedulable';

/** @param pods the Pods of one owner. */
export const hasTooManyUnschedulable = (pods: readonly Pod[]): boolean =>
  pods.length >= maxUnschedulablePods &&
  pods.filter(isUnschedulable).length >= maxUnschedulablePods;
