/**
 * The Pods that wait for a held kubelet. A kubelet that is not held has a worker for each Pod, so
 * nothing waits.
 */
import { keyOf } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import {
  type HoldableQueue,
  type Holds,
  maxNamedItems,
  type QueueContents,
  type Site,
} from '../../kernel/index.ts';
import { kubeletComponent } from '../../lib/holds.ts';

interface Worker {
  readonly pod: Pod;
}

export class PodQueue implements HoldableQueue {
  private readonly holds: Holds;
  private readonly name: string;
  /** The next work of each Pod. So many changes of a Pod are one item. */
  private readonly waiting = new Map<Worker, () => void>();
  /** Periodic syncs wait outside the queue until their Pod changes. They would soon fill it with every Pod. */
  private readonly periodic = new Map<Worker, () => void>();
  private taking: Worker | undefined;

  constructor({ holds, name }: Site) {
    this.holds = holds;
    this.name = kubeletComponent(name);
  }

  start(): void {
    this.holds.attach(this.name, this);
  }

  stop(): void {
    this.holds.detach(this.name, this);
  }

  /** Does a Pod's work now or, if the kubelet is held, when the Pod is taken. It replaces the Pod's waiting work. */
  run(worker: Worker, work: () => void, isPeriodic = false): void {
    if (!this.holds.has(this.name) || this.taking === worker) return work();
    this.periodic.delete(worker);
    (isPeriodic && !this.waiting.has(worker) ? this.periodic : this.waiting).set(worker, work);
    this.holds.noteChange(this.name);
  }

  /** Like `run`, but for news of a change. Work that waits already will see that change, so it stays. */
  notify(worker: Worker, tell: () => void): void {
    if (!this.holds.has(this.name)) return tell();
    this.run(worker, this.waiting.get(worker) ?? this.periodic.get(worker) ?? tell);
  }

  remove(worker: Worker): void {
    this.periodic.delete(worker);
    if (this.waiting.delete(worker)) this.holds.noteChange(this.name);
  }

  contents(): QueueContents {
    const first = [...this.waiting.keys()].slice(0, maxNamedItems);
    return { size: this.waiting.size, items: first.map(({ pod }) => keyOf(pod)) };
  }

  takeOne(): string | undefined {
    const [first] = this.waiting;
    if (first === undefined) return undefined;
    const [worker, work] = first;
    this.waiting.delete(worker);
    this.taking = worker;
    work();
    this.taking = undefined;
    return keyOf(worker.pod);
  }

  release(): void {
    while (this.waiting.size > 0) this.takeOne();
    for (const [worker, work] of this.periodic) {
      this.periodic.delete(worker);
      work();
    }
  }
}
