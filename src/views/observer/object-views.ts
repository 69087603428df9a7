/** Tracks which API objects changed since the last update, and builds their views. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { Assumptions } from '../../lib/assumptions.ts';
import { assumptionsOf } from '../../trace/assumptions.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { CardView, OwnerView, PodView, ServiceView, ViewUpdate } from '../views.ts';
import { cardView, isCard } from './card-view.ts';
import { isMemberCluster } from './karmada-cards.ts';
import { isOwner, ownerView, serviceView } from './owner-view.ts';
import { ServiceSlices } from './service-slices.ts';
import { ChangedKeys, type ViewChanges } from './view-changes.ts';

/**
 * The maximum number of objects in one update. The rest follow, to keep the page's frames short.
 */
const maxObjects = 300;

export type ObjectView =
  | { readonly pod: PodView }
  | { readonly owner: OwnerView }
  | { readonly service: ServiceView }
  | { readonly card: CardView };

/** Sorts views into the lists of an update. */
export function groupObjectViews(
  views: readonly ObjectView[],
): Pick<ViewUpdate, 'pods' | 'owners' | 'services' | 'cards'> {
  const pods = [];
  const owners = [];
  const services = [];
  const cards = [];
  for (const view of views) {
    if ('pod' in view) pods.push(view.pod);
    else if ('owner' in view) owners.push(view.owner);
    else if ('service' in view) services.push(view.service);
    else cards.push(view.card);
  }
  return { pods, owners, services, ...(cards.length > 0 && { cards }) };
}

export class ObjectViews {
  private readonly state: ClusterState;
  private readonly openedAt: number;
  private readonly podViewOf: (pod: Pod) => PodView;
  private readonly endpoints = new ServiceSlices();
  private readonly changed = new ChangedKeys();
  private readonly removed = new Set<string>();
  /** By a workload's uid: the last assumptions of its Pods. */
  private readonly assumptions = new Map<string, readonly Assumptions[]>();

  /** @param openedAt the calendar time at which the world opens. */
  constructor(state: ClusterState, openedAt: number, podViewOf: (pod: Pod) => PodView) {
    this.state = state;
    this.openedAt = openedAt;
    this.podViewOf = podViewOf;
  }

  get hasChanges(): boolean {
    return this.changed.size > 0;
  }

  written(object: ApiObject, isGone: boolean, cluster: string | undefined): void {
    const { uid } = object.metadata;
    this.changed.add(uid);
    if (isGone) {
      this.removed.add(uid);
      this.changed.delete(uid);
      this.assumptions.delete(uid);
    }
    this.endpoints.take(object, isGone, cluster, this.changed);
  }

  /** Notes that a Pod's assumptions have changed, and keeps them for its workload. */
  assumed(uid: string): void {
    const { objects } = this.state;
    const controllerOf = (object: ApiObject | undefined): ApiObject | undefined =>
      objects.get(
        object?.metadata.ownerReferences?.find(({ controller }) => controller)?.uid ?? '',
      );
    const pod = objects.get(uid);
    const owner = controllerOf(pod);
    const workload = [controllerOf(owner), owner].find((each) => each && isOwner(each));
    this.changed.add(uid);
    if (workload === undefined) return;
    this.assumptions.set(workload.metadata.uid, assumptionsOf(this.state, pod as Pod));
    this.changed.add(workload.metadata.uid);
  }

  /** Marks objects whose views change without a write. */
  markChanged(uids: Iterable<string>): void {
    for (const uid of uids) this.changed.add(uid);
  }

  /** Returns the next changed objects. `reset` marks all as changed first. */
  update(
    reset: boolean,
    limit = maxObjects,
  ): Pick<ViewUpdate, 'pods' | 'owners' | 'services' | 'cards' | 'removed'> {
    if (reset) {
      // Use creation order, whichever objects changed since the last update.
      this.changed.clear();
      this.markChanged(this.state.objects.keys());
    }
    const views: ObjectView[] = [];
    for (const uid of this.changed) {
      if (views.length >= limit) break;
      this.changed.delete(uid);
      const view = this.viewOf(uid);
      if (view !== undefined) views.push(view);
    }
    const removed = reset ? [] : [...this.removed];
    this.removed.clear();
    return { ...groupObjectViews(views), removed };
  }

  reportChangesTo(changes: ViewChanges | undefined): void {
    const { objects } = this.state;
    const report = (uid: string): void => {
      // Most writes are to these kinds, which have no view.
      const kind = objects.get(uid)?.kind;
      if (kind !== 'Lease' && kind !== 'Event') changes?.add('objects', uid);
    };
    this.changed.listen(objects.keys(), changes && report);
  }

  /** Returns undefined for an object that is gone, or is not shown. */
  viewOf(uid: string): ObjectView | undefined {
    const object = this.state.objects.get(uid);
    if (object === undefined) return undefined;
    const cluster = this.state.clusterOf(object);
    const placed = <View>(view: View): View => (cluster ? { ...view, cluster } : view);
    if (object.kind === 'Pod') return { pod: placed(this.podViewOf(object as Pod)) };
    const assumptions = this.assumptions.get(uid);
    if (isOwner(object))
      return { owner: placed({ ...ownerView(object), ...(assumptions && { assumptions }) }) };
    if (object.kind === 'Service')
      return {
        service: placed(serviceView(object as Service, this.endpoints.of(object, cluster))),
      };
    const isShown = isMemberCluster(object) || (this.isNew(object) && isCard(object));
    return isShown ? { card: placed(cardView(object)) } : undefined;
  }

  /** Whether an object was created after the world opened. Older ones are system objects. */
  private isNew({ metadata }: ApiObject): boolean {
    return (parseTime(metadata.creationTimestamp) ?? 0) >= this.openedAt;
  }
}
