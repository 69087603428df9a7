/** Gives each Pod a slot in its group. A replacement takes the slot of the Pod that it replaces. */
import type { PodView } from '../../worker/protocol.ts';
import { byName, type PodGroup } from './graph.ts';

/** A slot holds two Pods while one terminates and its replacement starts. */
export interface Slot {
  current?: PodView;
  leaving?: PodView;
}

/** Above this number, a group's Pods are only counted. */
const MAX_SLOTS = 100;

const sideOf = ({ look }: PodView): keyof Slot => (look === 'terminating' ? 'leaving' : 'current');

/** Returns a group's slots, or undefined if it has too many Pods to draw. */
export function assignSlots(
  { pods, reserved }: PodGroup,
  previous: readonly Slot[] = [],
): Slot[] | undefined {
  const living = pods.filter((pod) => sideOf(pod) === 'current').length;
  if (Math.max(reserved, living, pods.length - living) > MAX_SLOTS) return undefined;
  const before = new Map<string | undefined, number>();
  previous.forEach(({ current, leaving }, index) =>
    before.set(current?.uid, index).set(leaving?.uid, index),
  );
  // After scaling down, the gaps close when the last terminating Pod is gone.
  const length = Math.max(reserved, living, living < pods.length ? previous.length : 0);
  const slots = Array.from({ length }, (): Slot => ({}));
  const unplaced: PodView[] = [];
  for (const pod of pods) {
    const slot = slots[before.get(pod.uid) ?? -1];
    if (slot === undefined || slot[sideOf(pod)]) unplaced.push(pod);
    else slot[sideOf(pod)] = pod;
  }
  for (const pod of unplaced.sort(byName)) {
    const side = sideOf(pod);
    const free =
      slots.find(({ current, leaving }) => !current && !leaving) ??
      slots.find((slot) => side === 'current' && !slot.current);
    if (free === undefined) slots.push({ [side]: pod });
    else free[side] = pod;
  }
  return slots;
}
