import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const taintHelp = {
  name: 'taint',
  short: 'Add or remove taints, which keep Pods off a node',
  details: [
    'Write a taint as KEY=value:EFFECT or KEY:EFFECT, with the same characters as in a label. A - at the end removes it.',
    'The effect applies to Pods without a matching toleration. NoSchedule keeps new Pods away. PreferNoSchedule does so if another node fits. NoExecute also evicts running Pods.',
  ],
  examples: [
    [
      'Reserve worker-1 for Pods that tolerate team=blue',
      'kubectl taint node worker-1 team=blue:NoSchedule',
    ],
    ['Remove that taint', 'kubectl taint node worker-1 team:NoSchedule-'],
    [
      'Add a taint without a value, and evict the Pods',
      'kubectl taint node worker-1 repair:NoExecute',
    ],
    ['Remove a key, whatever its effects', 'kubectl taint node worker-1 repair-'],
    [
      'Taint the nodes with a label',
      'kubectl taint nodes -l disk=ssd costly=true:PreferNoSchedule',
    ],
  ],
  usage:
    'kubectl taint NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ... KEY_N=VAL_N:TAINT_EFFECT_N [options]',
  flags: {
    ...flag.printFlags,
    all: { type: 'boolean', default: false, usage: 'Act on every node.' },
    'dry-run': flag.dryRun,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-taint' },
    overwrite: {
      type: 'boolean',
      default: false,
      usage: 'Allow a new value for a taint that the node already has.',
    },
    selector: flag.selector,
    validate: flag.validate,
  },
} as const satisfies Help;
