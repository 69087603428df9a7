/** Tells whether the user's last action is still taking effect. */
import type { SceneModel } from '../../../scene/model.ts';

/** A Pod that has not started after so many simulated ms is stuck. */
const SETTLING_MS = 15_000;

export const hasStartingPods = (model: SceneModel): boolean =>
  [...model.pods.values()].some(
    ({ look, node = '', createdAt }) =>
      /pending|pulling|creating/.test(look) &&
      model.machines.get(node)?.isOn &&
      model.now - createdAt < SETTLING_MS,
  );
