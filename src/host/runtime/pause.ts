import type { Program } from '../program.ts';

/** The pause program. It holds the sandbox's namespaces and sleeps until it is terminated. */
export const pause: Program = {
  name: 'pause',
  start: (process) => ({
    signal: (signal) => {
      if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
      process.printError('Shutting down, got signal: Terminated\n');
      process.end(0);
      return true;
    },
  }),
};
