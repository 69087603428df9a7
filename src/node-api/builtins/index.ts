/** The built-in modules that do not use the network. */
import buffer from 'buffer';
import path from 'path';
import { StringDecoder } from 'string_decoder';
import { missingFunctions } from '../errors.ts';
import { fs } from '../fs/index.ts';
import { decodeUtf8 } from '../globals/buffer.ts';
import { timers } from '../globals/timers.ts';
import { isatty } from '../process/stdio.ts';
import { assert, strictAssert } from './assert.ts';
import { crypto } from './crypto.ts';
import { events } from './events.ts';
import { os } from './os.ts';
import { querystring } from './querystring.ts';
import { readline } from './readline.ts';
import { consumers, stream } from './stream.ts';
import { timerPromises } from './timer-promises.ts';
import { url } from './url.ts';
import { util } from './util-module.ts';

export const coreModules = {
  assert,
  'assert/strict': strictAssert,
  buffer: {
    ...buffer,
    ...missingFunctions('buffer.', 'Blob File isAscii transcode'),
    atob,
    btoa,
    kStringMaxLength: 2 ** 30 - 1,
    constants: { MAX_LENGTH: buffer.kMaxLength, MAX_STRING_LENGTH: 2 ** 30 - 1 },
    isUtf8: (bytes: Uint8Array): boolean => decodeUtf8(bytes) !== undefined,
  },
  console,
  crypto,
  events,
  fs,
  'fs/promises': fs.promises,
  os,
  path: Object.assign(path, missingFunctions('path.', 'matchesGlob toNamespacedPath')),
  'path/posix': path,
  perf_hooks: {
    performance,
    ...missingFunctions('perf_hooks.', 'PerformanceObserver createHistogram monitorEventLoopDelay'),
  },
  process,
  querystring,
  readline,
  'readline/promises': readline,
  stream,
  'stream/consumers': consumers,
  'stream/promises': stream.promises,
  string_decoder: { StringDecoder },
  timers: { ...timers, promises: timerPromises },
  'timers/promises': timerPromises,
  tty: { isatty, ...missingFunctions('tty.', 'ReadStream WriteStream') },
  url,
  util,
  'util/types': util.types,
};
