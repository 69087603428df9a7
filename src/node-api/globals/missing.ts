/** The globals that only say that they are not simulated. */
import { missingFunctions } from '../errors.ts';
import { defineGlobals } from './define.ts';

defineGlobals({
  ...missingFunctions(
    '',
    'Blob File FormData WebSocket MessageChannel BroadcastChannel CompressionStream DecompressionStream PerformanceObserver URLPattern',
  ),
  WebAssembly: missingFunctions(
    'WebAssembly.',
    'compile instantiate validate Module Instance Memory',
  ),
  Atomics: missingFunctions('Atomics.', 'add load notify store sub wait'),
});
