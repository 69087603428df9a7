/** Gives JavaScriptCore's shell the globals of a browser that the simulation needs. */
import { bytesOf, textOf } from '../../src/kernel/bytes.ts';

if (!('TextEncoder' in globalThis))
  Object.assign(globalThis, {
    console: { log: Reflect.get(globalThis, 'print') },
    TextEncoder: class {
      encode = bytesOf;
    },
    TextDecoder: class {
      decode = textOf;
    },
  });
