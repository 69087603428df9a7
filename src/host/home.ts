/** Apart from the disks: a file that is fetched later needs this, and nothing of what lies on them. */
import type { MachineDescription } from './index.ts';

/** Where a machine's console begins. */
export const homeOf = (role: MachineDescription['role']): string =>
  role === 'workstation' ? '/home/learner' : '/root';
