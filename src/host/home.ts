import type { MachineDescription } from './index.ts';

/** Returns the home directory of a machine's console user. */
export const homeOf = (role: MachineDescription['role']): string =>
  role === 'workstation' ? '/home/learner' : '/root';
