/** The texts of the diagram "Request path". */
import type { PathProblem, ServiceStep } from '../../../worker/protocol.ts';
import { earlierOptions } from '../earlier.ts';

export type ProblemText = (
  problem: PathProblem,
  machine: string,
) => readonly [label: string, sentence: string];

const describeProblem: ProblemText = (problem, machine) => {
  switch (problem.reason) {
    case 'unknown-name':
      return ['Unknown name', `DNS has no address for ${problem.name}, so nothing was sent.`];
    case 'dns-error':
      return ['DNS error', `The DNS server could not answer for ${problem.name}.`];
    case 'no-endpoints': {
      const { unready, selector } = problem;
      const cause =
        unready > 0
          ? 'none of its Pods is ready'
          : selector
            ? `no running Pod matches its selector ${selector}`
            : 'it has no selector';
      return ['No ready endpoints', `The Service has no ready endpoints: ${cause}.`];
    }
    case 'no-local-endpoints':
      return [
        'No endpoint on this node',
        `The Service has ${problem.policy}: Local, and ${machine} has no ready Pod of it.`,
      ];
    case 'service-port':
      return [
        `No port ${problem.port}`,
        `The Service has no port ${problem.port}. It has ${problem.ports.join(', ')}.`,
      ];
    case 'closed-port': {
      const declared =
        problem.ports.length > 0 ? ` The Pod declares port ${problem.ports.join(', ')}.` : '';
      return [
        `Port ${problem.port} is closed`,
        `No program listens on port ${problem.port} of this address.${declared}`,
      ];
    }
    case 'no-ingress-rule': {
      const ignored =
        problem.ignored &&
        ` It ignores the Ingress ${problem.ignored}, which does not have its IngressClass.`;
      return [
        'No Ingress rule',
        `No Ingress rule matches ${problem.target}, so the ingress controller itself answers.${ignored}`,
      ];
    }
    case 'no-gateway-rule': {
      const refused =
        problem.route && ` The HTTPRoute ${problem.route} is not accepted: ${problem.why}.`;
      return [
        'No route',
        `No rule matches ${problem.target}, so the Gateway itself answers.${refused}`,
      ];
    }
    case 'invalid-backend':
      return [
        'Invalid backend',
        `A rule of the HTTPRoute ${problem.route} matches, but its backend is invalid: ${problem.why}.`,
      ];
    case 'no-service':
      return [
        'No such Service',
        `The Ingress rule names the Service ${problem.name}, which is not in its namespace.`,
      ];
    case 'policy': {
      const { policies, pod, side } = problem;
      const names = policies.join(', ');
      const [subject, verb] =
        policies.length > 1 ? ['NetworkPolicies', 'select'] : ['NetworkPolicy', 'selects'];
      return [
        `${subject} ${names}`,
        `The ${subject} ${names} ${verb} the Pod ${pod}, and no ${side.toLowerCase()} rule allows this connection.`,
      ];
    }
    case 'no-address':
      return ['Unknown address', `Nothing answers at the address ${problem.address}.`];
    case 'no-route':
      return ['No route', `${machine} has no route to ${problem.address}.`];
    case 'outside-cluster':
      return [
        'No route into the cluster',
        `${problem.address} can be reached only from inside the cluster.`,
      ];
    case 'no-service-rule':
      return [
        'No rule on this node',
        `kube-proxy has not written a rule for this Service on ${machine}.`,
      ];
    case 'service-ping':
      return [
        'No rule for ping',
        'A ClusterIP is virtual: its rules match only the Service’s ports, and ping uses no port.',
      ];
    case 'cable':
      return ['Network link down', `${machine} is disconnected from the network.`];
    case 'off':
      return ['Powered off', `${machine} is powered off.`];
    case 'blocked':
      return ['Network partition', 'The network between the two machines is blocked.'];
    case 'lost':
      return ['Packet lost', 'The network lost the packet.'];
    case 'firewall':
      return ['Firewall', `A firewall rule on ${machine} stopped the packet (${problem.detail}).`];
    case 'dropped':
      return ['Dropped', `${machine} dropped the packet: ${problem.detail}.`];
    case 'reply-dropped':
      return [
        'Reply dropped',
        `The request arrived, but the reply was dropped (${problem.detail}).`,
      ];
  }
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
  problem: describeProblem,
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
