/**
 * The order in which a Pod's containers get their stop signal: first the main containers, and then
 * the sidecars, last to first (kubernetes.io, "Sidecar Containers").
 */
import { isSidecar } from '../../api/kinds/pod/queries.ts';
import type { PodSpec } from '../../api/types.gen.ts';

export class StopOrder {
  /** The names of the containers that have not ended yet. */
  private readonly running: Set<string>;
  private readonly sidecars: readonly string[];
  private readonly main: readonly string[];
  private readonly waiting = new Map<string, () => void>();

  constructor({ containers, initContainers = [] }: PodSpec, running: readonly string[]) {
    this.running = new Set(running);
    this.sidecars = initContainers.filter(isSidecar).map(({ name }) => name);
    this.main = containers.map(({ name }) => name);
  }

  /** Whether a container is a sidecar whose main containers or later sidecars still run. */
  mustWait(name: string): boolean {
    const index = this.sidecars.indexOf(name);
    const earlier = index < 0 ? [] : [...this.main, ...this.sidecars.slice(index + 1)];
    return earlier.some((other) => this.running.has(other));
  }

  /** Calls `proceed` when a container that must wait may be stopped. */
  onTurn(name: string, proceed: () => void): void {
    this.waiting.set(name, proceed);
  }

  markEnded(name: string): void {
    this.running.delete(name);
    this.waiting.delete(name);
    for (const [next, proceed] of this.waiting)
      if (!this.mustWait(next) && this.waiting.delete(next)) proceed();
  }
}
