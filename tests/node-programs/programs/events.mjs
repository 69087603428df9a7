import { EventEmitter, on, once } from 'node:events';
const source = new EventEmitter();
setImmediate(() => source.emit('ready', 1, 2));
console.log(await once(source, 'ready'), source.eventNames());
setImmediate(() => [1, 2].map((n) => source.emit('item', n)));
for await (const [n] of on(source, 'item')) {
  console.log(n);
  if (n === 2) break;
}
const controller = new AbortController();
const signal = AbortSignal.any([controller.signal]);
signal.addEventListener('abort', ({ type }) => console.log(type, signal.reason.message));
controller.abort();
