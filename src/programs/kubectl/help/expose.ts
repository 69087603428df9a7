import * as flag from './flags.ts';
import type { Help } from './types.ts';

export const exposeHelp = {
  name: 'expose',
  short: 'Create a Service for a workload or a Pod',
  details: [
    'This works for a Deployment, ReplicaSet, ReplicationController, Pod or another Service. The new Service takes its name, selector, labels and ports from that object, unless flags give others.',
    'A Service cannot use a selector with matchExpressions.',
  ],
  examples: [
    [
      "Forward port 8080 to port 80 of a Deployment's Pods",
      'kubectl expose deployment web --port=8080 --target-port=80',
    ],
    [
      'Also open a port on every node',
      'kubectl expose deployment web --name=web-public --type=NodePort --port=80',
    ],
    [
      'Find the workload by its manifest',
      'kubectl expose -f web.yaml --name=web-internal --port=80',
    ],
    ['Select by the labels of a Pod', 'kubectl expose pod app --port=80'],
    ['Select the Pods of a ReplicaSet', 'kubectl expose replicaset cache --port=6379'],
    [
      'Add a second Service for the same Pods',
      'kubectl expose service web --name=web-metrics --port=9113',
    ],
    ['Forward UDP', 'kubectl expose deployment web --name=web-quic --protocol=UDP --port=443'],
  ],
  usage:
    'kubectl expose (-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type] [options]',
  flags: {
    ...flag.printFlags,
    ...flag.fileFlags,
    'cluster-ip': {
      type: 'string',
      default: '',
      usage:
        'A fixed address, or None for a headless Service. By default the API server chooses one.',
    },
    'dry-run': flag.dryRun,
    'external-ip': {
      type: 'string',
      default: '',
      usage: 'Another address for the Service. You must route it to a node yourself.',
    },
    'field-manager': { ...flag.fieldManager, default: 'kubectl-expose' },
    labels: {
      short: 'l',
      type: 'string',
      default: '',
      usage: "The Service's own labels, such as team=blue,env=dev.",
    },
    'load-balancer-ip': {
      type: 'string',
      default: '',
      usage: 'The address to ask the load balancer for. Not every provider supports it.',
    },
    name: { type: 'string', default: '', usage: "The Service's name, which is also its DNS name." },
    'override-type': flag.overrideType,
    overrides: flag.overrides,
    port: {
      type: 'string',
      default: '',
      usage: 'The port that clients connect to. The default is each port that the object declares.',
    },
    protocol: { type: 'string', default: '', usage: 'TCP (the default), UDP or SCTP.' },
    'save-config': flag.saveConfig,
    selector: {
      type: 'string',
      default: '',
      usage: 'The labels of the Pods that get the traffic, such as app=web.',
    },
    'session-affinity': {
      type: 'string',
      default: '',
      usage: 'ClientIP keeps each client on one Pod. None does not.',
    },
    'target-port': {
      type: 'string',
      default: '',
      usage: 'The port on which the Pods listen, as a number or a name. The default is --port.',
    },
    type: {
      type: 'string',
      default: '',
      usage: 'ClusterIP (the default), NodePort, LoadBalancer or ExternalName.',
    },
  },
} as const satisfies Help;
