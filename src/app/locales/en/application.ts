/** The texts of the application view; loaded with it. */
import type { ApplicationMessages } from '../../../scene/application/messages.ts';

const picture: ApplicationMessages = {
  clusterWide: 'Not in a namespace',
  inCluster: (name) => `cluster ${name}`,
  noPods: 'No Pods',
  notReady: 'not ready',
  loadAndTarget: 'load/target',
  standIn: 'stand-in',
  selector: 'selector',
  endpoints: (count) => `${count} ready ${count === 1 ? 'endpoint' : 'endpoints'}`,
  externalIP: 'External IP',
  template: 'template',
  restarts: (count) => `${count} ${count === 1 ? 'restart' : 'restarts'}`,
  revision: (revision) => `revision ${revision}`,
  more: (count) => `and ${count} more`,
  refersTo: (objects) => `refers to ${objects}`,
  brokenTo: (objects) => `Broken reference to ${objects}`,
  notDrawn: (count) => `${count} more ${count === 1 ? 'object' : 'objects'} in the details`,
  assumedCall: (caller, service) => `Assumed call from ${caller} to ${service}`,
  observedCall: (caller, service) => `Call from ${caller} to ${service}`,
  needs: { required: 'required', optional: 'optional' },
  sources: {
    env: (name) => `found in the variable ${name}`,
    args: (name) => `found in the argument ${name}`,
    file: (name) => `found in the file ${name}`,
    description: () => 'added by you',
  },
  problems: {
    selector: (wanted, found) => [
      `Selector needs ${wanted}`,
      found ? `Pods have ${found}` : 'No Pod matches',
    ],
    refused: (gateway, reason) => [`Gateway ${gateway} reports`, reason],
    missing: () => ['Does not exist'],
    key: (wanted, found) => [
      `Pods need the key ${wanted}`,
      found ? `Its keys: ${found}` : 'It has no keys',
    ],
    servicePort: (wanted, found) => [
      `Sends to ${wanted}`,
      found ? `The Service has port ${found}` : 'The Service has no ports',
    ],
    targetPort: (wanted, found) => [`targetPort is ${wanted}`, `Pods listen on ${found}`],
    portName: (wanted, found) => [
      `targetPort is ${wanted}`,
      found ? `Pods' port names: ${found}` : 'Pods have no named port',
    ],
  },
};

export const messages = {
  ...picture,
  title: 'Application',
  empty: 'No application yet',
  emptyHelp:
    'Create a Pod or a Deployment. It appears here with its Services, configuration and storage.',
  system: 'System namespaces',
  readyPods: (ready: number, all: number): string => `${ready} of ${all} Pods ready`,
  showDetails: 'Show all details',
  asText: 'Show as text',
  save: 'Save as SVG',
  scroll: 'More',
  legend: { required: 'assumed call', optional: 'optional call' },
  standInFor: (image: string): string => `A stand-in runs in place of ${image}`,
  opensCard: 'Click to see and correct what is assumed.',
};
