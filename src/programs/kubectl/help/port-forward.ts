import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const portForwardHelp = {
  name: 'port-forward',
  short: 'Reach a Pod through a port on this machine',
  details: [
    'Write each port as LOCAL:REMOTE. The traffic goes through the API server for as long as the command runs.',
    'For a Service or a workload, kubectl chooses one Pod and stays with it. If that Pod ends, run the command again.',
  ],
  examples: [
    ['Reach port 80 of the Pod app at localhost:8080', 'kubectl port-forward app 8080:80'],
    ['Forward two ports under their own numbers', 'kubectl port-forward pod/app 8080 9113'],
    ['Use one Pod of a Deployment', 'kubectl port-forward deployment/web 8080:80'],
    ["Use a Service's port, by number or by name", 'kubectl port-forward service/web 8080:http'],
    ['Let kubectl choose a free local port', 'kubectl port-forward app :80'],
    [
      'Accept connections from other machines',
      'kubectl port-forward app 8080:80 --address=0.0.0.0',
    ],
    [
      'Listen on chosen addresses of this machine',
      'kubectl port-forward app 8080:80 --address=127.0.0.1,127.0.0.2',
    ],
  ],
  usage:
    'kubectl port-forward TYPE/NAME [options] [LOCAL_PORT:]REMOTE_PORT [...[LOCAL_PORT_N:]REMOTE_PORT_N]',
  flags: {
    address: {
      type: 'list',
      default: ['localhost'],
      usage: 'Where to listen: localhost or IP addresses, joined with commas.',
    },
    'pod-running-timeout': flag.podRunningTimeout,
  },
} as const satisfies Help;
