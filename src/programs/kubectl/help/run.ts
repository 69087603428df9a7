import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const runHelp = {
  name: 'run',
  short: 'Start one Pod from an image',
  details: [
    'The Pod has no controller, so nothing replaces it if it is deleted. For an application, use "kubectl create deployment".',
  ],
  examples: [
    ['Start a web server', 'kubectl run site --image=nginx'],
    ["Declare the container's port", 'kubectl run store --image=redis --port=6379'],
    [
      'Set environment variables',
      'kubectl run tuned --image=nginx --env=MODE=fast --env=COLOR=blue',
    ],
    ['Set labels', 'kubectl run front --image=nginx --labels=app=shop,tier=front'],
    [
      'Write a manifest instead',
      'kubectl run site --image=nginx -o yaml --dry-run=client > site.yaml',
    ],
    [
      'Set a field that has no flag',
      'kubectl run pinned --image=nginx --overrides=\'{"spec":{"nodeName":"worker-1"}}\'',
    ],
    [
      'Open a shell in a Pod that is deleted when you leave',
      'kubectl run test --image=busybox --rm -it --restart=Never -- sh',
    ],
    [
      "Pass arguments to the image's entrypoint",
      'kubectl run queue --image=redis -- redis-server --port 7000',
    ],
    ['Replace the entrypoint', 'kubectl run idle --image=busybox --command -- sleep 3600'],
  ],
  usage:
    'kubectl run NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  flags: {
    ...flag.printFlags,
    annotations: {
      type: 'array',
      default: [],
      usage: 'An annotation, as KEY=value. Repeat it for more.',
    },
    attach: {
      type: 'boolean',
      default: false,
      usage:
        "Connect to the container once it runs. -i turns this on. With --restart=Never, kubectl returns the container's exit code.",
    },
    cascade: flag.cascade,
    command: {
      type: 'boolean',
      default: false,
      usage:
        "Use the words after -- as the container's command. Without this flag they are its args.",
    },
    'detach-keys': flag.detachKeys,
    'dry-run': flag.dryRun,
    env: flag.env,
    expose: {
      type: 'boolean',
      default: false,
      usage: 'Also create a ClusterIP Service for --port.',
    },
    'field-manager': { ...flag.fieldManager, default: 'kubectl-run' },
    filename: {
      short: 'f',
      type: 'list',
      default: [],
      deprecated: {
        since: 'runFilenameDeprecated',
        warning: 'it is ignored by kubectl run and will be removed in a future release',
      },
      usage: 'Ignored. To create a Pod from a manifest, use "kubectl apply -f".',
    },
    force: flag.force,
    'grace-period': flag.gracePeriod,
    image: flag.image,
    'image-pull-policy': flag.imagePullPolicy,
    kustomize: { short: 'k', type: 'string', default: '', usage: 'Ignored, like -f.' },
    labels: {
      short: 'l',
      type: 'string',
      default: '',
      usage: "The Pod's labels, such as app=shop,tier=front. The default is run=NAME.",
    },
    'leave-stdin-open': {
      type: 'boolean',
      default: false,
      usage: "With -i, keep the container's input open after you disconnect.",
    },
    'override-type': flag.overrideType,
    overrides: flag.overrides,
    'pod-running-timeout': flag.podRunningTimeout,
    port: { type: 'string', default: '', usage: 'The containerPort to declare.' },
    privileged: {
      type: 'boolean',
      default: false,
      usage: 'Give the container full access to its node.',
    },
    quiet: flag.quiet,
    recursive: { short: 'R', type: 'boolean', default: false, usage: 'Ignored, like -f.' },
    restart: {
      type: 'string',
      default: 'Always',
      usage: 'When the kubelet restarts the container: Always, OnFailure or Never.',
    },
    rm: {
      type: 'boolean',
      default: false,
      usage: 'Delete the Pod when you disconnect. Needs -i or --attach.',
    },
    'save-config': flag.saveConfig,
    stdin: flag.stdin,
    timeout: flag.timeout,
    tty: flag.tty,
    wait: flag.wait,
  },
} as const satisfies Help;
