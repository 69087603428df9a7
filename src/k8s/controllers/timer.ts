/** Timers for the controllers that keep their own state. */
import type { Process } from '../../host/index.ts';
import type { TimerHandle } from '../../kernel/index.ts';

/** Returns a function that sets timers. They call `receive` as long as the process runs. */
export function registerTimer<Payload>(
  process: Process,
  receive: (payload: Payload) => void,
): (delayMs: number, payload: Payload) => TimerHandle {
  const { site } = process;
  const address = site.register({ receive });
  process.onExit(() => site.unregister(address));
  return (delayMs, payload) => site.after(delayMs, address, payload);
}
