/** Lets browser tests wait for commands and advance simulated time (tests/e2e/clock.ts). */
import { lifecycle } from '../state/lifecycle.svelte.ts';
import { selection } from '../state/selection.svelte.ts';
import { openLesson } from '../state/sessions/lesson-sessions.ts';
import { openSandbox } from '../state/sessions/sandbox-sessions.ts';
import { keeper, saver } from '../state/sessions/saver.ts';
import { world } from '../state/world.svelte.ts';

/** Tests and benchmarks also drive builds of earlier releases, so the hooks keep the names of those. */
export function exposeTestHooks(): void {
  Object.defineProperties(world, {
    opened: { value: lifecycle.started },
    isOpen: { get: () => lifecycle.hasStarted },
    isOpening: { get: () => lifecycle.isOpening || lifecycle.isSettingUp },
    hovered: { get: () => selection.hovered },
    crash: { get: () => lifecycle.crash },
    openLesson: { value: (id: string, isAnew: boolean) => openLesson(id, { isAnew }) },
    sessions: {
      value: { openSandbox, saveNow: () => saver.saveNow(), key: () => keeper.slot?.key ?? null },
    },
  });
  const kubarium = { world, prompts: undefined as number | undefined };
  world.onTerminal(({ prompts }) => (kubarium.prompts = prompts));
  Object.assign(globalThis, { kubarium });
}
