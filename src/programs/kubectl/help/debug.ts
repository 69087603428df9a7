import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const debugHelp = {
  name: 'debug',
  short: 'Start a container with tools to examine a Pod or a node',
  details: [
    "For a Pod, this adds an ephemeral container without a restart. Use it when the Pod's image has no shell.",
    'With --copy-to, it creates a changed copy of the Pod instead. Use that when the container crashes at once.',
    "For a node, it creates a Pod that shares the node's network and processes, and has its files under /host.",
    "A profile's capabilities may have no effect in a Pod that does not run as root.",
  ],
  examples: [
    [
      'Open a shell in the Pod app, and see the processes of its container nginx',
      'kubectl debug app -it --image=busybox --target=nginx',
    ],
    ['Find the Pod by its manifest', 'kubectl debug -f pod.yaml --image=alpine -it'],
    [
      'Add a container named tools, without connecting to it',
      'kubectl debug app --image=busybox -c tools -- sleep 600',
    ],
    ['Add the container to a copy', 'kubectl debug app --copy-to=app-tools --image=busybox -it'],
    [
      "In a copy, run a shell instead of a container's command",
      'kubectl debug app --copy-to=app-shell -c nginx -it -- sh',
    ],
    [
      'In a copy, replace every image',
      "kubectl debug app --copy-to=app-alpine --set-image='*=nginx:alpine'",
    ],
    [
      'In a copy, replace one image and add a container',
      'kubectl debug app --copy-to=app-both --set-image=nginx=nginx:alpine --image=busybox -it',
    ],
    ['Open a shell on a node', 'kubectl debug node/worker-1 --image=ubuntu -it'],
  ],
  usage: 'kubectl debug (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ] [options]',
  flags: {
    'arguments-only': {
      type: 'boolean',
      default: false,
      usage: "Keep the image's entrypoint, and use the words after -- as its arguments.",
    },
    attach: flag.attach,
    container: {
      short: 'c',
      type: 'string',
      default: '',
      usage: "The new container's name, or the container to change in a copy.",
    },
    'copy-to': {
      type: 'string',
      default: '',
      usage: 'Work on a copy of the Pod, which gets this name.',
    },
    custom: {
      type: 'string',
      default: '',
      usage: 'A YAML or JSON file with more fields for the container, such as securityContext.',
    },
    env: flag.env,
    filename: flag.filename,
    image: flag.image,
    'image-pull-policy': flag.imagePullPolicy,
    'keep-annotations': {
      type: 'boolean',
      default: false,
      usage: "Give the copy the Pod's annotations.",
    },
    'keep-init-containers': {
      type: 'boolean',
      default: true,
      usage: "Give the copy the Pod's init containers.",
    },
    'keep-labels': {
      type: 'boolean',
      default: false,
      usage: "Give the copy the Pod's labels. Services and controllers then select it too.",
    },
    'keep-liveness': {
      type: 'boolean',
      default: false,
      usage: "Give the copy the Pod's liveness probes.",
    },
    'keep-readiness': {
      type: 'boolean',
      default: false,
      usage: "Give the copy the Pod's readiness probes.",
    },
    'keep-startup': {
      type: 'boolean',
      default: false,
      usage: "Give the copy the Pod's startup probes.",
    },
    profile: {
      type: 'string',
      default: 'general',
      before: { debugGeneralProfile: { default: 'legacy' } },
      usage:
        "The container's privileges: general, baseline or restricted (as in the Pod Security Standards), netadmin (may change the network), sysadmin (privileged), or the deprecated legacy.",
    },
    quiet: flag.quiet,
    replace: { type: 'boolean', default: false, usage: 'Delete the Pod after copying it.' },
    'same-node': { type: 'boolean', default: false, usage: "Run the copy on the Pod's node." },
    'set-image': {
      type: 'list',
      default: [],
      usage: 'Other images for the copy, as CONTAINER=IMAGE. * means every container.',
    },
    'share-processes': {
      type: 'boolean',
      default: true,
      usage: "Let the copy's containers see each other's processes.",
    },
    stdin: flag.stdin,
    target: {
      type: 'string',
      default: '',
      usage: 'The container whose processes the ephemeral container sees.',
    },
    tty: flag.tty,
  },
} as const satisfies Help;
