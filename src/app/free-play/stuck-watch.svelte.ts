/** Asks the world, while its time passes, what of the learner's does not get on. */
import type { StuckObject } from '../../worker/protocol.ts';
import { drawLater } from '../stage/render-loop.ts';
import { world } from '../state/world.svelte.ts';

/** Real ms between two questions. */
const ASK_MS = 600;

/** For a component, as long as it is on the page. */
export function watchStuck(): { readonly now: StuckObject | undefined } {
  let stuck = $state.raw<StuckObject | undefined>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function ask(): Promise<void> {
    timer = undefined;
    const found = await world.director?.stuck().catch(() => undefined);
    if (JSON.stringify(found) !== JSON.stringify(stuck)) stuck = found;
  }

  $effect(() => {
    void world.now;
    void world.version;
    if (world.isOpen) timer ??= drawLater(ASK_MS, () => void ask());
  });
  $effect(() => () => clearTimeout(timer));
  return {
    get now() {
      return stuck;
    },
  };
}
