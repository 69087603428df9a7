/**
 * Lets a person hold the consumer of a queue, and make it take one item at a time. A hold belongs to
 * the site and names the queue, so it outlasts the program that owns the queue.
 */
import type { TraceRecord } from './trace.ts';

/** How many of a queue's items a report names. */
export const maxNamedItems = 20;

export interface QueueContents {
  readonly size: number;
  /** The first items, in the order in which they would be taken. At most `maxNamedItems`. */
  readonly items: readonly string[];
}

export interface HoldableQueue {
  contents(): QueueContents;
  /** Starts work on the first item. Returns its name, or undefined if none can be taken now. */
  takeOne(): string | undefined;
  /** Goes back to taking items by itself. */
  release(): void;
}

/** Reports that a hold has begun or ended, or that its queue has changed. It is not hashed. */
export type HoldReport = {
  readonly type: 'hold';
  readonly machine: string;
  readonly component: string;
  readonly isHeld: boolean;
  /** Absent if no program on this machine consumes the queue now. */
  readonly queue: QueueContents | undefined;
  /** The item that a step has just taken. */
  readonly taken: string | undefined;
};

interface ReportingSite {
  readonly name: string;
  report(record: TraceRecord): void;
}

export class Holds {
  private readonly site: ReportingSite;
  private readonly held = new Set<string>();
  private readonly queues = new Map<string, HoldableQueue>();

  constructor(site: ReportingSite) {
    this.site = site;
  }

  get names(): readonly string[] {
    return [...this.held];
  }

  /** Whether a queue must leave its items waiting. */
  has(name: string): boolean {
    return this.held.size > 0 && this.held.has(name);
  }

  /** Registers a queue whose consumer has started. It replaces an earlier one of that name. */
  attach(name: string, queue: HoldableQueue): void {
    this.queues.set(name, queue);
    this.noteChange(name);
  }

  detach(name: string, queue: HoldableQueue): void {
    if (this.queues.get(name) !== queue) return;
    this.queues.delete(name);
    this.noteChange(name);
  }

  /** A queue calls this after its items have changed. */
  noteChange(name: string): void {
    if (this.has(name)) this.report(name);
  }

  /** Work that has already begun goes on to its end. */
  hold(name: string): void {
    this.held.add(name);
    this.report(name);
  }

  /** Does nothing unless the queue is held and has an item. A step is not saved for later. */
  step(name: string): void {
    const taken = this.has(name) ? this.queues.get(name)?.takeOne() : undefined;
    if (taken !== undefined) this.report(name, taken);
  }

  release(name: string): void {
    if (!this.held.delete(name)) return;
    this.report(name);
    this.queues.get(name)?.release();
  }

  private report(component: string, taken?: string): void {
    const isHeld = this.held.has(component);
    const queue = isHeld ? this.queues.get(component)?.contents() : undefined;
    const machine = this.site.name;
    const report: HoldReport = { type: 'hold', machine, component, isHeld, queue, taken };
    this.site.report(report);
  }
}
