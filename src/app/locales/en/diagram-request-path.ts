/** The texts of the diagram "Request path". */
import type { Causes, ServiceStep } from '../../../worker/protocol.ts';
import type { CauseTexts } from '../cause-texts.ts';
import { earlierOptions } from '../earlier.ts';

/** The short names of the causes. Their sentences are in the files `causes-*.ts`. */
const labels: Partial<CauseTexts<Causes>> = {
  nameUnresolved: () => 'Unknown name',
  dnsError: () => 'DNS error',
  noReadyEndpoint: () => 'No ready endpoints',
  selectorMatchesNothing: () => 'No ready endpoints',
  serviceWithoutSelector: () => 'No ready endpoints',
  endpointsNotApplied: () => 'No ready endpoints',
  noLocalEndpoint: () => 'No endpoint on this node',
  servicePortUnknown: ({ wanted }) => `No port ${wanted}`,
  backendPortUnknown: ({ wanted }) => `No port ${wanted}`,
  podPortClosed: ({ wanted }) => `Port ${wanted} is closed`,
  machinePortClosed: ({ port }) => `Port ${port} is closed`,
  listensOnLoopback: ({ port }) => `Port ${port} is closed`,
  routeTargetMissing: ({ kind }) => `No such ${kind}`,
  referenceNotGranted: () => 'Invalid backend',
  proxyResponse: ({ status }) => `HTTP ${status}`,
  addressUnused: () => 'Unknown address',
  routeMissing: () => 'No route',
  addressOnlyInCluster: () => 'No route into the cluster',
  serviceRuleMissing: () => 'No rule on this node',
  serviceIgnoresPing: () => 'No rule for ping',
  machineCableCut: () => 'Network link down',
  machinePoweredOff: () => 'Powered off',
  networkPartitioned: () => 'Network partition',
  packetLost: () => 'Packet lost',
  firewallBlocks: () => 'Firewall',
  packetDropped: () => 'Dropped',
};

export const messages = {
  title: 'Request path',
  empty: 'Send a request with curl, wget, nslookup or the browser to see its path here.',
  options: earlierOptions('Earlier requests', (steps) => `−${steps}`),
  results: {
    answered: 'Answered',
    connected: 'Connected',
    waiting: 'Waiting for an answer',
    refused: 'Connection refused',
    unreachable: 'Unreachable',
    unanswered: 'No answer',
    unresolved: 'Name not resolved',
  },
  by: (name: string) => `from ${name}`,
  dns: 'DNS lookup',
  dnsServer: 'server',
  noAnswer: 'no answer',
  links: {
    network: 'network',
    internet: 'to the internet',
    overlay: 'overlay network (VXLAN)',
    'port-forward': 'kubectl port-forward',
  },
  source: 'source becomes',
  destination: 'destination becomes',
  viaEndpoints: 'endpoints only',
  notReady: 'not ready',
  tally: (count: number) => `Last ${count} requests to this address`,
  failed: 'failed',
  labels,
  /** The label of the other causes, which are all about a proxy's rules. */
  noRule: 'No matching rule',
  replyDropped: 'Reply dropped',
  client: (who: string, program: string) => `${program} starts the request in ${who}.`,
  server: (who: string, address: string) => `It reaches ${who} at ${address}.`,
  podOn: (pod: string, machine: string) => `the Pod ${pod} on ${machine}`,
  service: ({ name, by, address }: ServiceStep, machine: string) =>
    by === 'endpoints'
      ? `The ingress controller uses the endpoints of the Service ${name}.`
      : `On ${machine}, ${address} belongs to the Service ${name} (${by}).`,
  endpoints: (names: readonly string[]) => `Endpoints: ${names.join(', ')}.`,
  chosen: 'chosen',
  ingress: (name: string, rule: string, service: string) =>
    `The rule ${rule} of the ${name} leads to the Service ${service}.`,
  leaves: (machine: string, link: string) => `It leaves ${machine}: ${link}.`,
};
