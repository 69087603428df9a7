/** `fs.watchFile`, which polls. */
import EventEmitter from 'events';
import { type Callback, checkCallback } from '../errors.ts';
import { entryOperations, Stats } from './entries.ts';
import { exists, toPath } from './system-calls.ts';

const watchers = new Map<string, StatWatcher>();

const statsOf = (path: string): Stats =>
  (exists(path) && entryOperations.stat(path)) || new Stats({ mode: 0, size: 0, mtimeMs: 0 });

class StatWatcher extends EventEmitter {
  readonly timer: NodeJS.Timeout;

  constructor(path: string, { interval = 5007, persistent = true }) {
    super();
    let current = statsOf(path);
    this.timer = setInterval(() => {
      const previous = current;
      current = statsOf(path);
      if (current.mtimeMs !== previous.mtimeMs || current.size !== previous.size)
        this.emit('change', current, previous);
    }, interval);
    if (!persistent) this.unref();
  }

  unref(): this {
    this.timer.unref();
    return this;
  }
}

export function watchFile(
  given: unknown,
  options: object,
  listener: unknown = options,
): EventEmitter {
  const [path, callback] = [toPath(given), checkCallback(listener, 'listener')];
  const watcher = watchers.get(path) ?? new StatWatcher(path, options);
  watchers.set(path, watcher);
  return watcher.on('change', callback);
}

export function unwatchFile(path: unknown, listener?: Callback): void {
  const watcher = watchers.get(toPath(path));
  if (listener && watcher?.off('change', listener).listenerCount('change')) return;
  clearInterval(watcher?.timer);
  watchers.delete(toPath(path));
}
