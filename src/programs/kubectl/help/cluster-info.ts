import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const clusterInfoHelp = {
  name: 'cluster-info',
  short: 'Show the URLs of the API server and of cluster services',
  details: [
    'A cluster service, such as CoreDNS, is a Service that is labelled kubernetes.io/cluster-service=true.',
  ],
  examples: [['Check that kubectl reaches the cluster', 'kubectl cluster-info']],
  usage: 'kubectl cluster-info [flags] [options]',
  flags: {},
  children: {
    dump: {
      name: 'dump',
      short: 'Collect objects and logs for troubleshooting',
      details: [
        'The dump has the nodes, and the workloads, Services, Events and Pod logs of kube-system and your namespace. It is long, so consider writing it to a directory.',
      ],
      examples: [
        ['Print the dump', 'kubectl cluster-info dump'],
        ['Write it to files', 'kubectl cluster-info dump --output-directory=dump'],
        ['Include every namespace', 'kubectl cluster-info dump -A'],
        [
          'Choose the namespaces',
          'kubectl cluster-info dump --namespaces=dev,default --output-directory=dump',
        ],
      ],
      usage: 'kubectl cluster-info dump [flags] [options]',
      flags: {
        ...flag.printFlags,
        'all-namespaces': {
          short: 'A',
          type: 'boolean',
          default: false,
          usage: 'Include every namespace. This overrides --namespaces.',
        },
        namespaces: {
          type: 'list',
          default: [],
          usage: 'The namespaces to include, joined with commas.',
        },
        output: { ...flag.output, default: 'json' },
        'output-directory': {
          type: 'string',
          default: '',
          usage:
            'Write files into this directory, with a subdirectory for each namespace and Pod. - means standard output.',
        },
        'pod-running-timeout': { ...flag.podRunningTimeout, default: '20s' },
      },
    },
  },
} as const satisfies Help;
