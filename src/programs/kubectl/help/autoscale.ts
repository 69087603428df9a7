import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const autoscaleHelp = {
  name: 'autoscale',
  short: 'Create a HorizontalPodAutoscaler for a workload',
  details: [
    "The autoscaler changes the replicas of a Deployment, StatefulSet, ReplicaSet or ReplicationController, to keep the Pods' average usage near a target.",
    "It needs metrics-server. A target in percent refers to the containers' requests, so they must have requests.",
  ],
  examples: [
    [
      'Keep 2 to 6 Pods, with the default target of 80% CPU',
      'kubectl autoscale deployment web --min=2 --max=6',
    ],
    [
      'Aim for half of the requested CPU',
      'kubectl autoscale deployment web --max=8 --cpu-percent=50',
      { until: 'autoscaleTargetFlags' },
    ],
    [
      'Aim for half of the requested CPU',
      'kubectl autoscale deployment web --max=8 --cpu=50%',
      { since: 'autoscaleTargetFlags' },
    ],
    [
      'Add Pods when either CPU or memory is above its target',
      'kubectl autoscale deployment web --max=8 --cpu=50% --memory=75%',
      { since: 'autoscaleTargetFlags' },
    ],
    [
      'Give the targets as amounts for each Pod',
      'kubectl autoscale deployment web --max=8 --cpu=200m --memory=128Mi',
      { since: 'autoscaleTargetFlags' },
    ],
  ],
  usage:
    'kubectl autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu=CPU] [--memory=MEMORY] [options]',
  before: {
    autoscaleTargetFlags: {
      usage:
        'kubectl autoscale (-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu-percent=CPU] [options]',
    },
  },
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    cpu: {
      type: 'string',
      default: '',
      since: 'autoscaleTargetFlags',
      usage:
        'The CPU target for each Pod: a share of its request (50%), or an amount (200m). A plain number means millicores.',
    },
    'cpu-percent': {
      type: 'int',
      default: -1,
      deprecated: {
        since: 'autoscaleTargetFlags',
        warning:
          "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
      },
      usage:
        'The CPU target for each Pod, in percent of its request. Without it, the target is 80.',
    },
    'dry-run': flag.dryRun,
    'field-manager': { ...flag.fieldManager, default: 'kubectl-autoscale' },
    max: { type: 'int', default: -1, usage: 'The most replicas. Required.' },
    memory: {
      type: 'string',
      default: '',
      since: 'autoscaleTargetFlags',
      usage:
        'The memory target for each Pod: a share of its request (75%), or an amount (128Mi). A plain number means Mi.',
    },
    min: { type: 'int', default: -1, usage: 'The fewest replicas. Without it, the minimum is 1.' },
    name: {
      type: 'string',
      default: '',
      usage: "The autoscaler's name. The default is the workload's name.",
    },
    'save-config': flag.saveConfig,
  },
} as const satisfies Help;
