/** Tracks the EndpointSlices of each Service. */
import { type ApiObject, keyOf } from '../../api/object.ts';
import type { EndpointSlice } from '../../api/types.gen.ts';

/** Returns a key for a namespaced name that is unique among all clusters. */
export const keyIn = (cluster: string | undefined, key: string): string =>
  `${cluster ?? ''} ${key}`;

export class ServiceSlices {
  private readonly slices = new Map<string, Map<string, EndpointSlice>>();
  private readonly serviceUids = new Map<string, string>();

  of(service: ApiObject, cluster: string | undefined): EndpointSlice[] {
    return [...(this.slices.get(keyIn(cluster, keyOf(service)))?.values() ?? [])];
  }

  /** Processes a write. If it is to a slice, adds the uid of its Service to `changed`. */
  take(
    object: ApiObject,
    isGone: boolean,
    cluster: string | undefined,
    changed: Set<string>,
  ): void {
    const { kind, metadata } = object;
    if (kind === 'Service') {
      const key = keyIn(cluster, keyOf(object));
      if (isGone) this.serviceUids.delete(key);
      else this.serviceUids.set(key, metadata.uid);
    }
    const name = metadata.labels?.['kubernetes.io/service-name'];
    if (kind !== 'EndpointSlice' || name === undefined) return;
    const key = keyIn(cluster, `${metadata.namespace}/${name}`);
    const slices = this.slices.get(key) ?? new Map<string, EndpointSlice>();
    this.slices.set(key, slices);
    if (isGone) slices.delete(metadata.name);
    else slices.set(metadata.name, object as EndpointSlice);
    const uid = this.serviceUids.get(key);
    if (uid !== undefined) changed.add(uid);
  }
}
