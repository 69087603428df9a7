import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const rolloutHelp = {
  name: 'rollout',
  short: "Follow, undo or restart a workload's update",
  details: [
    'When the Pod template of a Deployment, DaemonSet or StatefulSet changes, its controller replaces the Pods. That is a rollout, and each template is a revision.',
  ],
  examples: [
    ['Wait for an update to finish', 'kubectl rollout status deployment/web'],
    ['Replace all Pods', 'kubectl rollout restart daemonset/agent'],
    ['Do so for the Deployments with a label', 'kubectl rollout restart deployments -l app=web'],
    ['Return to the revision before', 'kubectl rollout undo deployment/web'],
  ],
  usage: 'kubectl rollout SUBCOMMAND [options]',
  flags: {},
  children: {
    history: {
      name: 'history',
      short: "List a workload's revisions",
      details: ['The column CHANGE-CAUSE shows the annotation kubernetes.io/change-cause.'],
      examples: [
        ['See which revisions you can return to', 'kubectl rollout history deployment/web'],
        ['Show the Pod template of one', 'kubectl rollout history daemonset/agent --revision=1'],
      ],
      usage: 'kubectl rollout history (TYPE NAME | TYPE/NAME) [flags] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        revision: { type: 'int', default: 0, usage: 'Show the Pod template of this revision.' },
        selector: flag.selector,
      },
    },
    pause: {
      name: 'pause',
      short: 'Stop a Deployment from rolling out changes',
      details: [
        'Its Pods keep running, and it can still scale. Changes to the template wait for "kubectl rollout resume". Other workloads cannot be paused.',
      ],
      examples: [
        ['Collect several changes for one rollout', 'kubectl rollout pause deployment/web'],
      ],
      usage: 'kubectl rollout pause RESOURCE [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-rollout' },
        selector: flag.selector,
      },
    },
    restart: {
      name: 'restart',
      short: 'Replace all Pods of a workload',
      details: [
        'kubectl writes the time into an annotation of the Pod template, which starts a normal rollout. The new Pods read their ConfigMaps and Secrets again.',
      ],
      examples: [
        ['Restart a Deployment', 'kubectl rollout restart deployment/web'],
        ['Restart a DaemonSet', 'kubectl rollout restart daemonset/agent'],
        ['Restart the Deployments with a label', 'kubectl rollout restart deployments -l app=web'],
        ['Restart every Deployment in dev', 'kubectl rollout restart deployments -n dev'],
      ],
      usage: 'kubectl rollout restart RESOURCE [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-rollout' },
        selector: flag.selector,
      },
    },
    resume: {
      name: 'resume',
      short: 'Let a paused Deployment continue',
      examples: [
        ['Roll out the changes made during the pause', 'kubectl rollout resume deployment/web'],
      ],
      usage: 'kubectl rollout resume RESOURCE [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        'field-manager': { ...flag.fieldManager, default: 'kubectl-rollout' },
        selector: flag.selector,
      },
    },
    status: {
      name: 'status',
      short: 'Wait for a rollout, and print its progress',
      details: [
        'The command succeeds once the new Pods are available, and fails if a Deployment passes its progress deadline. If another rollout starts, it follows that one.',
      ],
      examples: [
        ['Wait for at most two minutes', 'kubectl rollout status deployment/web --timeout=2m'],
        ['Print the state without waiting', 'kubectl rollout status deployment/web --watch=false'],
      ],
      usage: 'kubectl rollout status (TYPE NAME | TYPE/NAME) [flags] [options]',
      flags: {
        ...flag.fileFlags,
        revision: {
          type: 'int',
          default: 0,
          usage:
            'Follow this revision only, and fail if another replaces it. 0 follows the newest.',
        },
        selector: flag.selector,
        timeout: {
          type: 'duration',
          default: '0s',
          usage: 'Fail after this time, such as 2m. 0 means no limit.',
        },
        watch: {
          short: 'w',
          type: 'boolean',
          default: true,
          usage: 'With false, print the state once and return.',
        },
      },
    },
    undo: {
      name: 'undo',
      short: 'Return a workload to an earlier revision',
      details: ['Only the Pod template is restored. It gets a new revision number.'],
      examples: [
        ['Go back one revision', 'kubectl rollout undo deployment/web'],
        [
          'Go to a revision from "kubectl rollout history"',
          'kubectl rollout undo daemonset/agent --to-revision=1',
        ],
        [
          'Check that it would work, and change nothing',
          'kubectl rollout undo deployment/web --dry-run=server',
        ],
      ],
      usage: 'kubectl rollout undo (TYPE NAME | TYPE/NAME) [flags] [options]',
      flags: {
        ...flag.printFlags,
        ...flag.fileFlags,
        'dry-run': flag.dryRun,
        selector: flag.selector,
        'to-revision': {
          type: 'int',
          default: 0,
          usage: 'The revision to restore. 0 means the one before the current one.',
        },
      },
    },
  },
} as const satisfies Help;
