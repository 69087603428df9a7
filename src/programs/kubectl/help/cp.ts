import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const cpHelp = {
  name: 'cp',
  short: 'Copy files between this machine and a container',
  details: [
    "Write a path in a container as POD:PATH or NAMESPACE/POD:PATH. The container's image must have tar.",
  ],
  examples: [
    ['Copy a directory into the Pod app', 'kubectl cp manifests app:/tmp/manifests'],
    [
      'Copy a file into one of its containers',
      'kubectl cp index.html app:/tmp/index.html -c nginx',
    ],
    ['Copy to a Pod in the namespace dev', 'kubectl cp index.html dev/app:/tmp/index.html'],
    ['Copy a file out of that Pod', 'kubectl cp dev/app:/etc/nginx/nginx.conf nginx.conf'],
    [
      'Run tar yourself to keep symbolic links and file modes',
      'tar -c manifests | kubectl exec -i app -- tar -x -C /tmp',
    ],
    ['The same, out of the Pod', 'kubectl exec app -- tar -c -C /etc nginx | tar -x'],
  ],
  usage: 'kubectl cp <file-spec-src> <file-spec-dest> [options]',
  flags: {
    container: flag.container,
    'no-preserve': {
      type: 'boolean',
      default: false,
      usage: "Give the copies the container's default owner and permissions.",
    },
    retries: {
      type: 'int',
      default: 0,
      usage:
        'How often to resume an interrupted copy out of a container. A negative number means no limit.',
    },
  },
} as const satisfies Help;
