import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const scaleHelp = {
  name: 'scale',
  short: 'Set how many Pods a workload runs',
  details: [
    'This changes spec.replicas of a Deployment, StatefulSet, ReplicaSet or ReplicationController. Its controller then creates or deletes Pods.',
  ],
  examples: [
    ['Run four Pods', 'kubectl scale deployment web --replicas=4'],
    [
      'Go to six, but only from four',
      'kubectl scale deployment web --replicas=6 --current-replicas=4',
    ],
    ['Find the workload by its manifest', 'kubectl scale -f web.yaml --replicas=2'],
    ['Scale a StatefulSet', 'kubectl scale statefulset db --replicas=2'],
    [
      'Stop all Pods of two workloads',
      'kubectl scale deployment/web replicaset/cache --replicas=0',
    ],
  ],
  usage:
    'kubectl scale [--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME) [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    all: flag.all,
    'current-replicas': {
      type: 'int',
      default: -1,
      usage: 'Fail unless the workload has this many replicas now. -1 skips the check.',
    },
    'dry-run': flag.dryRun,
    replicas: { type: 'int', default: 0, usage: 'How many Pods to run. Required.' },
    'resource-version': flag.resourceVersion,
    selector: flag.selector,
    timeout: {
      type: 'duration',
      default: '0s',
      usage: 'How long to wait for the new number of Pods, such as 1m. 0 returns at once.',
    },
  },
} as const satisfies Help;
