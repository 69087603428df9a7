/** The actions that hold, step and release the components that an object or a daemon stands for. */
import {
  controllerByKind,
  type HoldView,
  kubeletComponent,
  schedulerComponent,
} from '../../../lib/holds.ts';
import { holdsIn, type SceneModel } from '../../../scene/model.ts';
import type { PageMessages } from '../../locales/en/page.ts';
import type { Action } from './actions.ts';
import { clusterOf, termOf } from './subject.ts';

/** The controller manager's state diagram offers all the others. */
const commonControllers = ['Deployment', 'ReplicaSet', 'Service', 'Job'].flatMap(
  (kind) => controllerByKind[kind] ?? [],
);

function componentsOf(key: string, model: SceneModel): readonly string[] {
  const [type, name = '', daemon] = key.split('/');
  const machine = model.machines.get(name);
  if (daemon === schedulerComponent) return [daemon];
  if (daemon === 'kube-controller-manager') return commonControllers;
  if (type === 'machine' || daemon === 'kubelet')
    return machine?.components.some((each) => each.name === 'kubelet')
      ? [kubeletComponent(name)]
      : [];
  const controller = controllerByKind[termOf(key, model)];
  return controller === undefined ? [] : [controller];
}

/** Returns Hold for a component, or Take one and Release if it is held. */
export function actionsOfComponent(
  component: string,
  cluster: string | undefined,
  holds: readonly HoldView[],
  words: PageMessages,
): Action[] {
  const isHeld = holds.some((each) => each.component === component && each.cluster === cluster);
  return (isHeld ? (['step', 'release'] as const) : (['hold'] as const)).map((verb) => ({
    // Release takes the place of Hold, and so keeps the focus.
    id: `${verb === 'step' ? verb : 'hold'}/${component}`,
    text: words.holdActions[verb](component),
    fault: { do: verb, component, ...(cluster && { cluster }) },
  }));
}

export const holdActionsFor = (key: string, model: SceneModel, words: PageMessages): Action[] =>
  componentsOf(key, model).flatMap((component) =>
    actionsOfComponent(component, clusterOf(key, model), holdsIn(model), words),
  );
