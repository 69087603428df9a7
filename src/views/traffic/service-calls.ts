/** Remembers which Services' Pods have called which Services. Later failures remove nothing. */
import type { VisitedObject, VisitorRequest, VisitorStream } from '../../lib/traffic/visitors.ts';

const idOf = ({ namespace, name }: VisitedObject): string => `${namespace}/${name}`;

export class ServiceCalls {
  private readonly byStream = new Map<string, NonNullable<VisitorStream['calls']>>();

  /** Adds a request's calls. Returns whether any of them is new. */
  add({ stream, calls }: VisitorRequest): boolean {
    const before = this.byStream.get(stream);
    for (const { parent, service } of calls) {
      const caller = parent === undefined ? undefined : calls[parent]?.service;
      if (caller === undefined) continue;
      const known = this.byStream.get(stream);
      const called = known?.[idOf(caller)];
      if (called && (!service || called.includes(idOf(service)))) continue;
      const all = [...(called ?? []), ...(service ? [idOf(service)] : [])];
      this.byStream.set(stream, { ...known, [idOf(caller)]: all });
    }
    return this.byStream.get(stream) !== before;
  }

  /** Returns the streams with their calls. */
  addTo(streams: readonly VisitorStream[]): VisitorStream[] {
    return streams.map((stream) => {
      const calls = this.byStream.get(stream.id);
      return calls ? { ...stream, calls } : stream;
    });
  }
}
