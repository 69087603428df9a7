import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const logsHelp = {
  name: 'logs',
  short: "Print a container's output",
  details: [
    'The log has what the container wrote to standard output and standard error. It starts again at each restart: after a crash, read the one before with --previous.',
  ],
  examples: [
    ['Read the log of the Pod app', 'kubectl logs app'],
    ['Find out why its container nginx last ended', 'kubectl logs app -c nginx --previous'],
    ['Keep printing new lines', 'kubectl logs app -c nginx -f'],
    [
      "Read all its containers, and mark each line's source",
      'kubectl logs app --all-containers --prefix',
    ],
    ['Read the last ten lines', 'kubectl logs app --tail=10'],
    ['Read the last five minutes', 'kubectl logs app --since=5m'],
    [
      "Start at a given time, and show each line's time",
      'kubectl logs app --timestamps --since-time=2025-01-15T09:30:00Z',
    ],
    ['Stop after 1000 bytes', 'kubectl logs app --limit-bytes=1000'],
    ['Read one Pod of a Deployment', 'kubectl logs deployment/web -c nginx'],
    ['Read all its Pods', 'kubectl logs deployment/web --all-pods'],
    [
      "Read a Job's Pod, and wait up to a minute for it",
      'kubectl logs job/report --pod-running-timeout=1m',
    ],
    [
      'Read the whole logs of Pods with a label',
      'kubectl logs -l app=web --all-containers --tail=-1',
    ],
    [
      'Follow up to 20 logs, even if some fail',
      'kubectl logs -l app=web -f --max-log-requests=20 --ignore-errors',
    ],
    [
      'Read from a kubelet whose certificate has expired',
      'kubectl logs app --insecure-skip-tls-verify-backend',
    ],
  ],
  usage: 'kubectl logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]',
  flags: {
    'all-containers': {
      type: 'boolean',
      default: false,
      usage: 'Read every container, including init containers.',
    },
    'all-pods': {
      type: 'boolean',
      default: false,
      usage: 'Read every Pod of the workload. This turns on --prefix.',
    },
    container: flag.container,
    follow: {
      short: 'f',
      type: 'boolean',
      default: false,
      usage: 'Keep running, and print new lines. Ctrl+C stops it.',
    },
    'ignore-errors': {
      type: 'boolean',
      default: false,
      usage: 'Continue with the other logs if one fails.',
    },
    'insecure-skip-tls-verify-backend': {
      type: 'boolean',
      default: false,
      usage:
        'Let the API server accept any certificate from the kubelet. The log could then be forged.',
    },
    'limit-bytes': {
      type: 'int',
      default: 0,
      usage: 'Stop after this many bytes. 0 means no limit.',
    },
    'max-log-requests': { type: 'int', default: 5, usage: 'How many logs -f may follow at once.' },
    'pod-running-timeout': { ...flag.podRunningTimeout, default: '20s' },
    prefix: {
      type: 'boolean',
      default: false,
      usage: 'Start each line with the names of its Pod and container.',
    },
    previous: {
      short: 'p',
      type: 'boolean',
      default: false,
      usage: "Read the log from before the container's last restart.",
    },
    selector: flag.selector,
    since: {
      type: 'duration',
      default: '0s',
      usage: 'Start this long ago, such as 30s or 2h. Not with --since-time.',
    },
    'since-time': {
      type: 'string',
      default: '',
      usage: 'Start at this time, such as 2025-01-15T09:30:00Z. Not with --since.',
    },
    tail: {
      type: 'int',
      default: -1,
      usage: 'Print only this many of the last lines. -1 prints all. With -l, the default is 10.',
    },
    timestamps: { type: 'boolean', default: false, usage: 'Start each line with its time.' },
  },
} as const satisfies Help;
