/** Polls the director for a stuck object while simulated time passes. */
import type { StuckObject } from '../../../worker/protocol.ts';
import { drawLater } from '../../workspace/cluster-view/render-loop.ts';
import { world } from '../../state/world.svelte.ts';

/** Real ms between two polls. A poll visits every object, so each Pod adds a millisecond. */
const POLL_MS = 600;

/** Watches for a stuck object while the calling component is mounted. */
export function watchStuck(): { readonly current: StuckObject | undefined } {
  let stuck = $state.raw<StuckObject | undefined>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function poll(): Promise<void> {
    timer = undefined;
    const found = await world.director?.stuck().catch(() => undefined);
    if (JSON.stringify(found) !== JSON.stringify(stuck)) stuck = found;
  }

  $effect(() => {
    void world.now;
    void world.version;
    if (world.isOpen) timer ??= drawLater(POLL_MS + world.model.pods.size, () => void poll());
  });
  $effect(() => () => clearTimeout(timer));
  return {
    get current() {
      return stuck;
    },
  };
}
