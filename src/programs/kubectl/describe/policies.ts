/**
 * `describe networkpolicy`, `poddisruptionbudget`, `priorityclass`.
 * The rules are those of kubectl pkg/describe/describe.go.
 */
import { formatLabels } from '../../../api/selectors.ts';
import type {
  NetworkPolicy,
  NetworkPolicyEgressRule,
  NetworkPolicyIngressRule,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  PodDisruptionBudget,
  PriorityClass,
} from '../../../api/types.gen.ts';
import { goTimeText } from '../../../lib/go/text.ts';
import { type Describer, eventsOf } from './describer.ts';
import { writeEvents } from './events.ts';
import { labelsAndAnnotations, nameAndNamespace } from './metadata.ts';
import { type Rows, nonEmpty, writeRows } from './rows.ts';
import { selectorText } from './workloads.ts';
import { orNone } from './writer.ts';

// oxlint-disable-next-line require-yield -- a policy's description needs nothing else
export const describeNetworkPolicy: Describer = function* (w, { object }) {
  const { metadata, spec } = object as unknown as NetworkPolicy;
  const selector = selectorText(spec?.podSelector);
  const note =
    selector === '<none>' ? ' (Allowing the specific traffic to all pods in this namespace)' : '';
  writeRows(w, {
    ...nameAndNamespace(metadata),
    'Created on': goTimeText(metadata.creationTimestamp),
    ...labelsAndAnnotations(metadata),
    Spec: [
      `PodSelector:     ${selector}${note}`,
      directions.map((direction) =>
        spec?.policyTypes?.includes(direction.type)
          ? { [`Allowing ${direction.name} traffic`]: trafficRows(direction, spec[direction.name]) }
          : `Not affecting ${direction.name} traffic`,
      ),
      `Policy Types: ${orNone(spec?.policyTypes?.join(', '))}`,
    ],
  });
};

const directions = [
  { type: 'Ingress', name: 'ingress', peers: 'from', title: 'From', end: 'source' },
  { type: 'Egress', name: 'egress', peers: 'to', title: 'To', end: 'destination' },
] as const;

const trafficRows = (
  { name, peers, title, end }: (typeof directions)[number],
  rules: readonly (NetworkPolicyIngressRule & NetworkPolicyEgressRule)[] | undefined,
): Rows[] =>
  nonEmpty(rules)?.map((rule, i) => [
    i > 0 && '----------',
    nonEmpty(rule.ports)?.map(portText) ?? 'To Port: <any> (traffic allowed to all ports)',
    nonEmpty(rule[peers])?.map((peer) => ({ [title]: peerRows(peer) })) ??
      `${title}: <any> (traffic not restricted by ${end})`,
  ]) ?? [`<none> (Selected pods are isolated for ${name} connectivity)`];

const portText = ({ port = '<nil>', endPort, protocol = 'TCP' }: NetworkPolicyPort): string =>
  endPort === undefined
    ? `To Port: ${port}/${protocol}`
    : `To Port Range: ${port}-${endPort}/${protocol}`;

const peerRows = ({ namespaceSelector, podSelector, ipBlock }: NetworkPolicyPeer): Rows[] => [
  namespaceSelector && `NamespaceSelector: ${selectorText(namespaceSelector)}`,
  podSelector && `PodSelector: ${selectorText(podSelector)}`,
  !(namespaceSelector ?? podSelector) && {
    IPBlock: ipBlock && [`CIDR: ${ipBlock.cidr}`, `Except: ${ipBlock.except?.join(', ') ?? ''}`],
  },
];

export const describePodDisruptionBudget: Describer = function* (w, subject) {
  const { metadata, spec, status } = subject.object as unknown as PodDisruptionBudget;
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', metadata.name);
  w.field(0, 'Namespace', metadata.namespace);
  if (spec?.minAvailable !== undefined) w.field(0, 'Min available', spec.minAvailable);
  else if (spec?.maxUnavailable !== undefined) w.field(0, 'Max unavailable', spec.maxUnavailable);
  w.field(0, 'Selector', spec?.selector === undefined ? '<unset>' : selectorText(spec.selector));
  w.write(0, 'Status:\n');
  w.field(2, 'Allowed disruptions', status?.disruptionsAllowed ?? 0);
  w.field(2, 'Current', status?.currentHealthy ?? 0);
  w.field(2, 'Desired', status?.desiredHealthy ?? 0);
  w.field(2, 'Total', status?.expectedPods ?? 0);
  writeEvents(w, events);
};

export const describePriorityClass: Describer = function* (w, subject) {
  const priority = subject.object as unknown as PriorityClass;
  const events = yield* eventsOf(subject);
  w.field(0, 'Name', priority.metadata.name);
  w.field(0, 'Value', priority.value);
  w.field(0, 'GlobalDefault', priority.globalDefault ?? false);
  w.field(0, 'PreemptionPolicy', priority.preemptionPolicy);
  w.field(0, 'Description', priority.description);
  w.field(0, 'Annotations', orNone(formatLabels(priority.metadata.annotations)));
  writeEvents(w, events);
};
