/** Defines the globals that QuickJS lacks. */
import '../stack/trace.ts';
import './locale.ts';
import './missing.ts';
import EventEmitter from 'events';
import { nextTick } from '../event-loop.ts';
import { Buffer } from './buffer.ts';
import { console } from './console.ts';
import { defineGlobals } from './define.ts';
import { AbortController, AbortSignal, CustomEvent, Event, EventTarget } from './event-target.ts';
import { performance } from './performance.ts';
import { structuredClone } from './structured-clone.ts';
import { atob, btoa, TextDecoder, TextEncoder } from './text-encoding.ts';
import { timers } from './timers.ts';
import { URL, URLSearchParams } from './url.ts';

defineGlobals({
  ...timers,
  global: globalThis,
  // Streams need this much, and `process/start.ts` adds the rest.
  process: Object.assign(new EventEmitter(), {
    nextTick,
    env: {},
    [Symbol.toStringTag]: 'process',
  }),
  AbortController,
  AbortSignal,
  Buffer,
  CustomEvent,
  Event,
  EventTarget,
  TextDecoder,
  TextEncoder,
  URL,
  URLSearchParams,
  atob,
  btoa,
  console,
  performance,
  structuredClone,
});
