/** Decides which objects offer a close-up, without waiting for the simulation. */
import { isBuiltIn, type SceneModel } from '../../../scene/model.ts';
import type { PictureView } from '../../../worker/protocol.ts';

/** The object whose close-up the user has opened. */
export interface CloseUpTarget {
  readonly key: string;
  readonly name: string;
  readonly form?: PictureView['form'] | undefined;
}

export function hasCloseUp(
  key: string,
  { pods, owners, services, cards, machines }: SceneModel,
): boolean {
  const role = machines.get(key.replace(/^machine\//, ''))?.role;
  return (
    pods.has(key) ||
    owners.has(key) ||
    services.has(key) ||
    (cards.has(key) && !key.includes('/')) ||
    role === 'worker' ||
    role === 'control-plane'
  );
}

/** Returns the object to show if a link asks for a close-up, but names none. */
export const firstOwnObject = (model: SceneModel): string | undefined =>
  [...model.owners.values(), ...model.pods.values(), ...model.services.values()].find(
    ({ namespace, name }) => !isBuiltIn(model, namespace) && name !== 'kubernetes',
  )?.uid;
