import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const uncordonHelp = {
  name: 'uncordon',
  short: 'Let a node take new Pods again',
  details: ['Pods that were evicted do not move back.'],
  examples: [['End the maintenance of worker-1', 'kubectl uncordon worker-1']],
  usage: 'kubectl uncordon NODE [options]',
  flags: { 'dry-run': flag.dryRun, selector: flag.selector },
} as const satisfies Help;
