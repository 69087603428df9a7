/** The module `timers/promises`. */
import type { Handle } from '../event-loop.ts';
import { timers } from '../globals/timers.ts';
import { type Abortable, abortable } from './events.ts';
import { util } from './util-module.ts';

type TimerOptions = Abortable & { readonly ref?: boolean };

const waitFor = (
  start: (done: () => void) => Handle,
  value: unknown,
  options: TimerOptions = {},
): Promise<unknown> =>
  abortable(options, (resolve) => {
    const timer = start(() => resolve(value));
    if (options.ref === false) timer.unref();
    return () => timer.close();
  });

const setTimeout = (ms?: number, value?: unknown, options?: TimerOptions): Promise<unknown> =>
  waitFor((done) => timers.setTimeout(done, ms), value, options);

const setImmediate = (value?: unknown, options?: TimerOptions): Promise<unknown> =>
  waitFor((done) => timers.setImmediate(done), value, options);

async function* setInterval(ms = 1, value?: unknown, options?: TimerOptions): AsyncGenerator {
  for (let dueAt = performance.now() + ms; ; dueAt += ms)
    yield setTimeout(Math.ceil(dueAt - performance.now()), value, options);
}

for (const [name, promised] of Object.entries({ setTimeout, setImmediate }))
  Reflect.set(Reflect.get(timers, name), util.promisify.custom, promised);

export const timerPromises = {
  setTimeout,
  setImmediate,
  setInterval,
  scheduler: {
    wait: (ms: number, options?: TimerOptions) => setTimeout(ms, undefined, options),
    yield: setImmediate,
  },
};
