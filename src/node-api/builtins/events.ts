/** Completes the package `events`. */
import EventEmitter from 'events';
import { Readable } from 'stream';
import { abortError, missingFunctions } from '../errors.ts';

export interface Abortable {
  readonly signal?: AbortSignal | undefined;
}

/** Returns a promise that a signal rejects. `start` returns the function that cancels its work. */
export function abortable<Value>(
  { signal }: Abortable,
  start: (resolve: (value: Value) => void, reject: (error: unknown) => void) => () => void,
): Promise<Value> {
  if (signal === undefined) return new Promise(start);
  if (signal.aborted) return Promise.reject(abortError(signal.reason));
  let onAbort: () => void;
  return new Promise<Value>((resolve, reject) => {
    const cancel = start(resolve, reject);
    onAbort = () => {
      cancel();
      reject(abortError(signal.reason));
    };
    signal.addEventListener('abort', onAbort);
  }).finally(() => signal.removeEventListener('abort', onAbort));
}

/** Returns the function that removes the listeners again. */
function listen(
  source: EventEmitter | EventTarget,
  name: string,
  onEvent: (...args: unknown[]) => void,
  onError: (error: Error) => void,
): () => void {
  if (source instanceof EventTarget) {
    source.addEventListener(name, onEvent);
    return () => source.removeEventListener(name, onEvent);
  }
  source.on(name, onEvent);
  if (name !== 'error') source.on('error', onError);
  return () => source.off(name, onEvent).off('error', onError);
}

const once = (source: EventEmitter, name: string, options: Abortable = {}): Promise<unknown[]> =>
  abortable(options, (resolve, reject) => {
    const stop = listen(
      source,
      name,
      (...args) => {
        stop();
        resolve(args);
      },
      (error) => {
        stop();
        reject(error);
      },
    );
    return stop;
  });

function on(
  source: EventEmitter,
  name: string,
  { signal, close = [] }: Abortable & { close?: string[] } = {},
): AsyncIterator<unknown[]> {
  const queue = new Readable({ objectMode: true, signal, read: () => undefined });
  queue.on(
    'close',
    listen(
      source,
      name,
      (...args) => queue.push(args),
      (error) => queue.destroy(error),
    ),
  );
  for (const last of close) source.once(last, () => queue.push(null));
  return queue[Symbol.asyncIterator]();
}

export const events: unknown = Object.assign(EventEmitter, {
  ...missingFunctions('events.', 'EventEmitterAsyncResource getMaxListeners setMaxListeners'),
  once,
  on,
  getEventListeners: (source: EventEmitter, name: string): unknown[] => source.listeners(name),
});
