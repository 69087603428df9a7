/** The picture for a first lesson: only the machines, and the learner's own objects. */
import { isBuiltIn, isRevealed, type SceneModel } from './model.ts';

/** Leaves out the running components, the system Pods and the nodes' fill levels. */
export const withoutComponents = (model: SceneModel): SceneModel => ({
  ...model,
  machines: new Map(
    [...model.machines].map(([name, { cpu: _cpu, memory: _memory, ...machine }]) => [
      name,
      {
        ...machine,
        components: machine.components.filter(
          ({ isRunning, isHeld }) => machine.isOn && (!isRunning || isHeld),
        ),
      },
    ]),
  ),
  pods: new Map(
    [...model.pods].filter(([, pod]) => !isBuiltIn(model, pod.namespace) || isRevealed(model, pod)),
  ),
});
