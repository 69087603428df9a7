import type { Program } from '../processes/program.ts';

/** The pause program. It holds the sandbox's namespaces and sleeps until it is terminated. */
export const pause: Program = {
  name: 'pause',
  start: (process) => {
    if (process.args.includes('-v')) {
      process.print('pause.c v3.10\n');
      process.after(0, {});
      return { receive: () => process.end(0) };
    }
    return {
      signal: (signal) => {
        if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
        process.printError('Shutting down, got signal: Terminated\n');
        process.end(0);
        return true;
      },
    };
  },
};
