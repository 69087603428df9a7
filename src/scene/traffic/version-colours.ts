/** Gives Pods the colours that their images have in the visitors' chart. */
import type { VisitorTarget } from '../../lib/traffic/visitors.ts';
import type { PodView, ServiceView } from '../../worker/protocol.ts';
import type { SceneModel } from '../model.ts';
import { matchesSelector } from '../text.ts';

export interface VersionColours {
  readonly byImage: readonly (readonly [image: string, colour: string])[];
  /** If set, only the Pods that answer for these targets get a colour. The others' versions could solve a task. */
  readonly targets?: readonly VisitorTarget[] | undefined;
}

function servicesOf(target: VisitorTarget, { services, cards }: SceneModel): ServiceView[] {
  type Named = Pick<VisitorTarget, 'namespace' | 'name'>;
  const isSame = (a: Named, b: Named): boolean => a.namespace === b.namespace && a.name === b.name;
  const route = [...cards.values()].find(
    (card) => card.kind === target.kind && isSame(card, target),
  );
  const ends: readonly Named[] = route?.backends ?? [target];
  return [...services.values()].filter((service) => ends.some((end) => isSame(end, service)));
}

export function withVersionColours(
  model: SceneModel,
  { byImage, targets }: VersionColours,
): SceneModel {
  if (byImage.length === 0) return model;
  const colours = new Map(byImage);
  const services = targets?.flatMap((target) => servicesOf(target, model));
  const isShown = (pod: PodView): boolean =>
    services?.some(
      ({ namespace, selector }) =>
        namespace === pod.namespace && matchesSelector(selector, pod.labels),
    ) ?? true;
  const pods = new Map(model.pods);
  for (const pod of model.pods.values()) {
    const container = pod.containers.find(({ isInit, image }) => !isInit && colours.has(image));
    const versionColour = container && colours.get(container.image);
    if (versionColour && isShown(pod)) pods.set(pod.uid, { ...pod, versionColour });
  }
  return { ...model, pods };
}
