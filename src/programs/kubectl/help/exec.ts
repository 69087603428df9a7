import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const execHelp = {
  name: 'exec',
  short: 'Run a command inside a running container',
  details: [
    "Put the command after --, so that kubectl does not read its flags. The program must be in the container's image. Pipes and variables need a shell there: sh -c '...'.",
  ],
  examples: [
    ['Print the environment of the Pod app', 'kubectl exec app -- env'],
    [
      'Choose the container, and pass flags to the command',
      'kubectl exec app -c nginx -- ls -l /etc/nginx',
    ],
    ['Open a shell', 'kubectl exec -it app -- sh'],
    ['Read a variable of the container', "kubectl exec app -- sh -c 'echo $HOSTNAME'"],
    ['Use one Pod of a Deployment', 'kubectl exec deployment/web -- hostname'],
    ['Use one Pod behind a Service', 'kubectl exec service/web -- hostname'],
  ],
  usage: 'kubectl exec (POD | TYPE/NAME) [-c CONTAINER] [flags] -- COMMAND [args...] [options]',
  flags: {
    container: flag.container,
    filename: flag.filename,
    'pod-running-timeout': flag.podRunningTimeout,
    quiet: flag.quiet,
    stdin: flag.stdin,
    tty: flag.tty,
  },
} as const satisfies Help;
