/** Groups the user's owners, Services and cards by the workload that they belong to. */
import type { CardView, OwnerView, PodView, ServiceView } from '../worker/protocol.ts';
import type { CardChain, PodVersion } from './frame.ts';
import { isBuiltIn, isRevealed, type SceneModel } from './model.ts';
import { hueOf, isAddOn, isSystem, matchesSelector } from './text.ts';
import { LABEL_HUES } from './palette.ts';

/** Objects that stand together. Services and cards that belong to no owner have no `top`. */
export interface Workload {
  readonly top?: OwnerView;
  /** The ReplicaSets or Jobs that are in use, oldest first. */
  readonly children: readonly OwnerView[];
  /** Each Service, with the Ingresses and routes that lead to it. */
  readonly services: readonly {
    readonly service: ServiceView;
    readonly routes: readonly CardView[];
  }[];
  readonly cards: readonly CardChain['cards'][];
}

export interface Workloads {
  readonly workloads: readonly Workload[];
  readonly services: readonly ServiceView[];
  /** The number of revisions that are scaled to zero, by their Deployment's uid. */
  readonly oldRevisions: ReadonlyMap<string, number>;
  readonly isFolded: FoldCheck;
  /** Whether the workloads are so many that their inner Services and their cards are folded. */
  readonly isBrief: boolean;
}

/** An application with this many workloads is large. Jobs do not count, since they come and go. */
export const MANY_WORKLOADS = 7;

type FoldCheck = (object: Pick<PodView, 'namespace' | 'name'>) => boolean;

/** Returns a check for the objects that are folded: the system's, and add-ons' beside the user's workloads. */
export function foldCheckOf(model: SceneModel): FoldCheck {
  const hasOwn = [...model.owners.values()].some(
    ({ namespace }) => !isSystem(namespace) && !isAddOn(namespace),
  );
  return (object) =>
    (isBuiltIn(model, object.namespace) || (hasOwn && isAddOn(object.namespace))) &&
    !isRevealed(model, object);
}

/** Groups the objects in the order of their creation, so that they stay put when Pods change. */
export function workloadsOf(
  model: SceneModel,
  chains: readonly CardChain[],
  selectedBy: (service: ServiceView) => readonly PodView[],
): Workloads {
  const oldRevisions = new Map<string, number>();
  const alive = [...model.owners.values()].filter((owner) => {
    if (isBuiltIn(model, owner.namespace)) return false;
    const isOver = owner.wanted + owner.actual === 0 || (owner.kind === 'Job' && owner.ready > 0);
    if (owner.owner === undefined || !isOver) return true;
    if (owner.kind !== 'Job')
      oldRevisions.set(owner.owner, (oldRevisions.get(owner.owner) ?? 0) + 1);
    return false;
  });
  const services = [...model.services.values()].filter(
    (each) => isOwnService(each) && !isBuiltIn(model, each.namespace),
  );
  const left = new Set<ServiceView | CardChain>([...services, ...chains]);
  // The first chain goes last, where it is next to its object.
  const takeCards = (uid: string) =>
    chains
      .filter((chain) => chain.anchor === uid && left.delete(chain))
      .map(({ cards }) => cards)
      .reverse();
  const takeServices = (belongs: (service: ServiceView) => boolean) =>
    services
      .filter((service) => left.has(service) && belongs(service) && left.delete(service))
      .map((service) => ({ service, routes: takeCards(service.uid).flat() }));
  const workloads = alive
    .filter(({ owner = '' }) => !model.owners.has(owner))
    .map((top): Workload => {
      const children = alive
        .filter(({ owner }) => owner === top.uid)
        .sort((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
      const uids = new Set([top, ...children].map(({ uid }) => uid));
      const belongs = (service: ServiceView): boolean =>
        (service.namespace === top.namespace && matchesSelector(service.selector, top.selector)) ||
        selectedBy(service).some(({ owner = '' }) => uids.has(owner));
      return { top, children, services: takeServices(belongs), cards: takeCards(top.uid) };
    });
  for (const each of takeServices(() => true))
    workloads.push({ children: [], services: [each], cards: [] });
  for (const chain of chains)
    if (left.has(chain)) workloads.push({ children: [], services: [], cards: [chain.cards] });
  const own = workloads.filter(
    ({ top }) => top && !top.kind.endsWith('Job') && !isAddOn(top.namespace),
  );
  const isBrief = own.length >= MANY_WORKLOADS;
  return { workloads, services, oldRevisions, isFolded: foldCheckOf(model), isBrief };
}

/** Returns each ReplicaSet's version by uid, for Deployments that run several versions. */
export function versionsOf({ workloads }: Workloads): ReadonlyMap<string, PodVersion> {
  const versions = new Map<string, PodVersion>();
  for (const { children } of workloads) {
    const all = children.filter(({ revision }) => revision !== undefined);
    if (all.length < 2) continue;
    for (const { uid, note, revision } of all) {
      const isSame = all.every((each) => each.note === note);
      const text = isSame ? `#${revision}` : (note?.split(':').at(-1) ?? '');
      versions.set(uid, { text, isNew: all.at(-1)?.uid === uid });
    }
  }
  return versions;
}

/** Whether a Service is the user's. The `kubernetes` Service belongs to the cluster. */
export const isOwnService = (service: ServiceView): boolean =>
  !isSystem(service.namespace) &&
  !(service.namespace === 'default' && service.name === 'kubernetes');

/**
 * Returns a different hue for each Service, by uid, until all hues are used. A Service prefers the
 * hue of the label that the fewest other selectors have.
 */
export function serviceHues(services: readonly ServiceView[]): ReadonlyMap<string, number> {
  const uses = ([key, value]: [string, string]): number =>
    services.filter(({ selector }) => selector[key] === value).length;
  let free: number[] = [];
  return new Map(
    services.map(({ uid, selector }) => {
      if (free.length === 0) free = Array.from({ length: LABEL_HUES }, (_, hue) => hue);
      const own = Object.entries(selector)
        .sort((a, b) => uses(a) - uses(b))
        .map((pair) => hueOf(...pair));
      const hue = own.find((each) => free.includes(each)) ?? free[0] ?? 0;
      free = free.filter((each) => each !== hue);
      return [uid, hue];
    }),
  );
}
