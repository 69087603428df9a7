/** The picture for a first lesson: only the machines, and the learner's own objects. */
import { isRevealed, type SceneModel } from './model.ts';
import { isSystem } from './text.ts';

/** Leaves out the running components and the system Pods. */
export const withoutComponents = (model: SceneModel): SceneModel => ({
  ...model,
  machines: new Map(
    [...model.machines].map(([name, machine]) => [
      name,
      {
        ...machine,
        components: machine.components.filter(({ isRunning }) => machine.isOn && !isRunning),
      },
    ]),
  ),
  pods: new Map(
    [...model.pods].filter(([, pod]) => !isSystem(pod.namespace) || isRevealed(model, pod)),
  ),
});
