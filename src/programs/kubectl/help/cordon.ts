import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const cordonHelp = {
  name: 'cordon',
  short: 'Stop new Pods from being scheduled on a node',
  details: [
    'The Pods that are there keep running. "kubectl drain" also evicts them, and "kubectl uncordon" undoes the cordon.',
  ],
  examples: [['Keep new Pods off worker-1', 'kubectl cordon worker-1']],
  usage: 'kubectl cordon NODE [options]',
  flags: { 'dry-run': flag.dryRun, selector: flag.selector },
} as const satisfies Help;
