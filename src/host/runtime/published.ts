/**
 * The changeable content of the public registries. Sites share no state, so each machine keeps a
 * replica. A change reaches every machine after the link's latency, even one that is powered off
 * or unplugged, because the replica stands for a server on the internet.
 */
import type { Machine } from '../machine.ts';
import type { ImageRegistry } from './registry.ts';
import { reportChange } from '../processes/command-tracer.ts';

/** A change to one key. If two machines change a key, the later change wins everywhere. */
export interface PublishedEvent {
  readonly type: 'published';
  readonly key: string;
  /** Plain, JSON-safe data that is never modified. Undefined deletes the key. */
  readonly value: unknown;
  readonly at: number;
  readonly site: number;
}

type Listener = (key: string, value: unknown) => void;

/** One machine's replica. A key starts with its kind, as in `stand-in/docker.io/jane/shop:1`. */
export class Published {
  /** The built-in images. */
  readonly registry: ImageRegistry;
  private readonly machine: Machine;
  private readonly address: number;
  private readonly changes = new Map<string, PublishedEvent>();
  private readonly listeners = new Set<Listener>();

  /** @param address the receiver that passes events to `receive`. It is the same on every site. */
  constructor(machine: Machine, registry: ImageRegistry, address: number) {
    this.machine = machine;
    this.registry = registry;
    this.address = address;
    replicas.set(machine, this);
  }

  get(key: string): unknown {
    return this.changes.get(key)?.value;
  }

  /** Returns the entries whose keys start with `prefix`, without it, sorted by key. */
  list(prefix: string): readonly (readonly [string, unknown])[] {
    return [...this.changes.values()]
      .filter(({ key, value }) => key.startsWith(prefix) && value !== undefined)
      .toSorted((a, b) => (a.key < b.key ? -1 : 1))
      .map(({ key, value }) => [key.slice(prefix.length), value]);
  }

  /** Sets or deletes a key: at once on this machine, and after the link's latency on all others. */
  publish(key: string, value: unknown): void {
    const { site } = this.machine;
    const event: PublishedEvent = { type: 'published', key, value, at: site.now, site: site.index };
    reportChange();
    site.broadcast(this.address, event);
    this.receive(event);
  }

  receive(event: PublishedEvent): void {
    const last = this.changes.get(event.key);
    if (last !== undefined && (last.at - event.at || last.site - event.site) > 0) return;
    this.changes.set(event.key, event);
    for (const listener of [...this.listeners]) listener(event.key, event.value);
  }

  /** Calls back when a key changes. Returns an unsubscribe function. */
  onChange(changed: Listener): () => void {
    this.listeners.add(changed);
    return () => this.listeners.delete(changed);
  }
}

const replicas = new WeakMap<Machine, Published>();

/** Returns a machine's replica. Every machine of a world has one; a bare test machine has none. */
export const publishedOf = (machine: Machine): Published | undefined => replicas.get(machine);
