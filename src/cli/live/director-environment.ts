/** The director's environment in Node, with a single thread. */
import '../../worker/install-kubectl.ts';
import { performance } from 'node:perf_hooks';
import type { DirectorEnvironment } from '../../worker/director-environment.ts';
import { descriptions } from '../descriptions.ts';

export const serverEnvironment: DirectorEnvironment = {
  now: () => performance.now(),
  every(ms, callback) {
    const timer = setInterval(callback, ms);
    return () => clearInterval(timer);
  },
  yieldToEvents: () => new Promise((resolve) => setImmediate(resolve)),
  cores: 1,
  descriptions,
};
