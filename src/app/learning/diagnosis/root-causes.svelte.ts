/** The diagnosis of the moment that is shown. The director is asked only while something reads it. */
import { createSubscriber } from 'svelte/reactivity';
import type { RootCause } from '../../../worker/protocol.ts';
import { world } from '../../state/world.svelte.ts';
import { drawLater } from '../../workspace/cluster-view/render-loop.ts';
import { newestFirst } from './newest-first.ts';

/** Real ms between two polls. A poll visits every object, so each Pod adds a millisecond. */
const POLL_MS = 400;

class RootCauses {
  #found = $state.raw<{ readonly resets: number; readonly causes: readonly RootCause[] }>();
  readonly #subscribe = createSubscriber(() =>
    $effect.root(() => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      $effect(() => {
        void [world.now, world.version, world.resets];
        if (!world.isOpen) return;
        timer ??= drawLater(POLL_MS + world.model.pods.size, () => {
          timer = undefined;
          void this.refresh();
        });
      });
      return () => {
        clearTimeout(timer);
        this.#found = undefined;
      };
    }),
  );

  /** Undefined until the director has answered, also after a seek. */
  get current(): readonly RootCause[] | undefined {
    this.#subscribe();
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
