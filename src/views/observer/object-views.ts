/** Tracks which API objects changed since the last update, and builds their views. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { PodView, ViewUpdate } from '../views.ts';
import { cardView, isCard } from './card-view.ts';
import { isMemberCluster } from './karmada-cards.ts';
import { isOwner, ownerView, serviceView } from './owner-view.ts';
import { ServiceSlices } from './service-slices.ts';

/**
 * The maximum number of objects in one update. The rest follow, to keep the page's frames short.
 */
const maxObjects = 300;

export class ObjectViews {
  private readonly state: ClusterState;
  private readonly openedAt: number;
  private readonly podViewOf: (pod: Pod) => PodView;
  private readonly endpoints = new ServiceSlices();
  private readonly changed = new Set<string>();
  private readonly removed = new Set<string>();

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
    if (isGone) {
      this.removed.add(uid);
      this.changed.delete(uid);
    } else this.changed.add(uid);
    this.endpoints.take(object, isGone, cluster, this.changed);
  }

  /** Marks objects whose views change without a write. */
  markChanged(uids: Iterable<string>): void {
    for (const uid of uids) this.changed.add(uid);
  }

  /** Returns the next changed objects. `reset` marks all as changed first. */
  update(reset: boolean): Pick<ViewUpdate, 'pods' | 'owners' | 'services' | 'cards' | 'removed'> {
    if (reset) {
      // Use creation order, whichever objects changed since the last update.
      this.changed.clear();
      this.markChanged(this.state.objects.keys());
    }
    const pods = [];
    const owners = [];
    const services = [];
    const cards = [];
    for (const uid of this.changed) {
      if (pods.length + owners.length + services.length + cards.length >= maxObjects) break;
      this.changed.delete(uid);
      const object = this.state.objects.get(uid);
      if (object === undefined) continue;
      const cluster = this.state.clusterOf(object);
      const placed = <View>(view: View): View => (cluster ? { ...view, cluster } : view);
      if (object.kind === 'Pod') pods.push(placed(this.podViewOf(object as Pod)));
      else if (isOwner(object)) owners.push(placed(ownerView(object)));
      else if (object.kind === 'Service') {
        const slices = this.endpoints.of(object, cluster);
        services.push(placed(serviceView(object as Service, slices)));
      } else if (isMemberCluster(object) || (this.isNew(object) && isCard(object)))
        cards.push(placed(cardView(object)));
    }
    const removed = reset ? [] : [...this.removed];
    this.removed.clear();
    return {
      pods,
      owners,
      services,
      ...(cards.length === 0 ? {} : { cards }),
      removed,
    };
  }

  /** Whether an object was created after the world opened. Older ones are system objects. */
  private isNew({ metadata }: ApiObject): boolean {
    return (parseTime(metadata.creationTimestamp) ?? 0) >= this.openedAt;
  }
}
