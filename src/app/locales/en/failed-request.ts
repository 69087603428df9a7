/** The texts about a visitor's failed request. Code is in backquotes. */
import type { RequestCauses } from '../../../worker/protocol.ts';

const router = (isProxied: boolean): string =>
  isProxied ? 'the Ingress controller' : "kube-proxy's rules on the node";
const down = (isOff: boolean): string => (isOff ? 'powered off' : 'cut off from the network');

const causes: { readonly [Is in keyof RequestCauses]: (values: RequestCauses[Is]) => string } = {
  targetMissing: ({ kind, name }) => `The ${kind} \`${name}\` did not exist.`,
  noAddress: ({ kind, name }) => `The ${kind} \`${name}\` had no address that visitors could use.`,
  nameUnresolved: ({ host, lostAt }) =>
    `DNS gave no address for \`${host}\`.${lostAt ? ` The query was lost at \`${lostAt}\`, which was unreachable.` : ''}`,
  noEndpoints: ({ service }) =>
    `The Service \`${service}\` had no ready endpoint, so no Pod got the request.`,
  endpointsNotApplied: ({ service, isProxied }) =>
    `The Service \`${service}\` had a ready endpoint, but ${router(isProxied)} had none for this port yet. A Pod that has just become ready gets requests only after a short delay.`,
  rulesOutdated: ({ node, service }) =>
    `kube-proxy was not running on \`${node}\`, so that node's rules still had the old endpoints of the Service \`${service}\`.`,
  nodeDown: ({ node, isOff, isReady }) =>
    `The Pod's node \`${node}\` was ${down(isOff)}.${isReady ? ' The control plane had not marked the node NotReady yet, so the Pod still got requests.' : ''}`,
  entryDown: ({ node, isOff }) =>
    `The request had to pass through \`${node}\`, which was ${down(isOff)}.`,
  terminating: ({ isProxied, hasOthers }) =>
    `The Pod was being deleted and had stopped accepting connections, but ${router(isProxied)} still pointed at it. ${hasOthers ? 'Stopping a Pod and removing its endpoint start at the same time, and neither waits for the other.' : 'No other Pod was ready to take its place.'}`,
  podDeleted: ({ isProxied }) =>
    `The Pod was deleted, but ${router(isProxied)} still pointed at its address when the request was sent.`,
  exitedOnSigterm: () =>
    'The Pod was being deleted. Its program got SIGTERM, and closed the connection without finishing this request.',
  gracePeriodOver: () =>
    'The Pod was being deleted, and its grace period ended before it had answered. The container was killed with SIGKILL.',
  containerDown: ({ container, reason, exitCode, wasServing }) =>
    `The container \`${container}\` ${
      {
        liveness: 'failed its liveness probe, so the kubelet stopped it',
        memory: 'ran out of memory and was killed (OOMKilled)',
        stopped: 'was stopped',
        exit: `exited with code ${exitCode}`,
      }[reason]
    }. ${wasServing ? 'This request was still open, and was lost.' : 'Requests were still sent to its Pod.'}`,
  notListening: ({ seconds, hasProbe }) =>
    `The container had started ${seconds} s earlier, and was not listening on any port. ${hasProbe ? 'Its readiness probe had not kept requests away from it.' : 'It has no readiness probe, so the Pod counted as Ready anyway.'}`,
  wrongPort: ({ port, open }) =>
    `The request was sent to port ${port} of the Pod, where no program was listening. Open ports: ${open}.`,
  noResponse: () =>
    'The Pod got the request, but had not answered when the caller gave up. Its program was overloaded, slow or stuck.',
  packetDropped: ({ node, reason }) =>
    `A packet of this request was dropped ${reason.startsWith('filter ') ? 'by the firewall, iptables, ' : ''}on \`${node}\` (\`${reason}\`).`,
  proxyResponse: ({ status }) => `The Ingress controller itself answered with HTTP ${status}.`,
  notHttp: () => 'The program on this port of the Pod did not answer in HTTP.',
  errorResponse: ({ status, text, image }) =>
    `The request reached the marked Pod, and its application${image && ` (\`${image}\`)`} itself answered with HTTP ${status}${text && `: \`${text}\``}.`,
};

export const messages = {
  title: (time: string): string => `Failed request at ${time}`,
  took: (ms: number): string => `${ms} ms`,
  back: 'Back to now',
  close: 'Close, and stay at this moment',
  seeking: 'Going back to that moment…',
  path: 'The path of the request',
  visitor: 'Visitor',
  address: 'Address',
  podOn: (node: string): string => `Pod on ${node}`,
  failedHere: 'failed here',
  sentenceGap: ' ',
  withheld: 'Finding the cause is your task, so calls from a Pod to other Services are not shown.',
  why: 'Why?',
  upstream: (caller: string, called: string): string =>
    `\`${caller}\` needed an answer from \`${called}\`.`,
  unknown: 'The state of the cluster at this moment does not show why the request failed.',
  causes,
};
