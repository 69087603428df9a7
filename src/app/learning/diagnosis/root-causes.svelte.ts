/** The diagnosis of the moment that is shown. */
import type { RootCause } from '../../../worker/protocol.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { newestFirst } from './newest-first.ts';

/** Real ms between two polls. A poll visits every object, so each Pod adds a millisecond. */
const POLL_MS = 400;

class RootCauses {
  #found = $state.raw<{ readonly resets: number; readonly causes: readonly RootCause[] }>();

  /** Asks the director after each change of the world, while `isWanted` returns true. */
  poll(isWanted: () => boolean): void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    $effect.root(() => {
      $effect(() => {
        if (!lifecycle.hasStarted || !isWanted()) {
          this.#found = undefined;
          return;
        }
        if (lifecycle.isPreviewing) return;
        void [world.now, world.version, world.resets];
        timer ??= setTimeout(() => {
          timer = undefined;
          if (isWanted()) void this.refresh();
        }, POLL_MS + world.model.pods.size);
      });
    });
  }

  /** Undefined until the director has answered, also after a seek. */
  get current(): readonly RootCause[] | undefined {
    return this.#found?.resets === world.resets ? this.#found.causes : undefined;
  }

  async refresh(): Promise<readonly RootCause[] | undefined> {
    const { resets } = world;
    const answer = await world.director?.diagnose().catch(() => undefined);
    const causes = answer && newestFirst(answer, this.#found?.causes ?? []);
    const found = causes && { resets, causes };
    if (JSON.stringify(found) !== JSON.stringify(this.#found)) this.#found = found;
    return causes;
  }
}

export const rootCauses = new RootCauses();
