/** Finds the Events that have expired in etcd, which the trace does not record. */
import type { ApiObject } from '../api/object.ts';
import type { Ms } from '../kernel/index.ts';

/** The API server's default time to live, and the minutes for which Events share a lease. */
const lifetimeMs = 62 * 60_000;
/** This many Events stay at any age, so that a lesson's goal still finds one after a long break. */
const minKept = 1_000;

export class EventExpiry {
  /** By uid, in the order of their last writes. */
  private readonly written = new Map<string, { readonly event: ApiObject; readonly at: Ms }>();

  /** Notes the write of an Event. Returns the Events that can now be forgotten. */
  add(event: ApiObject, at: Ms): ApiObject[] {
    const { written } = this;
    written.delete(event.metadata.uid);
    written.set(event.metadata.uid, { event, at });
    const expired: ApiObject[] = [];
    for (const [uid, oldest] of written) {
      if (written.size <= minKept || at - oldest.at < lifetimeMs) break;
      written.delete(uid);
      expired.push(oldest.event);
    }
    return expired;
  }
}
