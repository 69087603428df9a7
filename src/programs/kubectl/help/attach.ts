import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const attachHelp = {
  name: 'attach',
  short: "Connect to a container's main process",
  details: [
    'You see what the process prints from now on. To start another process, such as a shell, use "kubectl exec".',
  ],
  examples: [
    ['Watch the output of the Pod app', 'kubectl attach app'],
    ['Choose the container', 'kubectl attach app -c nginx'],
    [
      'Also type into it, if the container has stdin and tty set',
      'kubectl attach app -c nginx -it',
    ],
    ['Use one Pod of a Deployment', 'kubectl attach deployment/web'],
  ],
  usage: 'kubectl attach (POD | TYPE/NAME) -c CONTAINER [options]',
  flags: {
    container: flag.container,
    'detach-keys': flag.detachKeys,
    'pod-running-timeout': flag.podRunningTimeout,
    quiet: flag.quiet,
    stdin: flag.stdin,
    tty: flag.tty,
  },
} as const satisfies Help;
