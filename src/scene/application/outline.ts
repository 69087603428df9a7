/** The application as text: one row for each object, in the order of the picture. */
import type { OwnerView, PodView } from '../../worker/protocol.ts';
import { hasStandIn, severityOf } from '../text.ts';
import { componentsOf } from './components.ts';
import { callKey } from './draw-call.ts';
import {
  countOf,
  countStatuses,
  factsOf,
  imagesOf,
  problemLines,
  restartsOf,
  statusOf,
  typeOf,
  usedLabels,
} from './facts.ts';
import {
  type ApplicationGraph,
  byName,
  type GraphCall,
  type GraphEdge,
  type GraphNode,
  groupBy,
  pairsOf,
  type PodGroup,
} from './graph.ts';
import type { ApplicationMessages } from './messages.ts';

export interface ApplicationRow {
  readonly key: string;
  readonly depth: number;
  readonly title: string;
  readonly facts: string;
  readonly problem?: string;
  /** For an assumed call: the image whose stand-in makes it. */
  readonly image?: string | undefined;
}

/** A larger group lists only its Pods with the worst status. */
const MAX_LISTED = 16;
/** The same limit in an application with many groups. */
const CROWD = { groups: 30, listed: 3 };

const join = (parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' · ');

function callRow(call: GraphCall, messages: ApplicationMessages): ApplicationRow {
  const { from, to, assumed } = call;
  const service = `${to.section === from.section ? '' : `${to.namespace}/`}${to.name}`;
  const ports = [...new Set(assumed.map(({ port }) => `:${port}`))].join(', ');
  const facts = assumed.flatMap(({ need, source }) => [
    messages.needs[need === 'optional' ? need : 'required'],
    messages.sources[source.in](source.name),
  ]);
  return {
    key: callKey(call),
    depth: 2,
    title: messages[assumed.length > 0 ? 'assumedCall' : 'observedCall'](
      from.name,
      service + ports,
    ),
    facts: join([...new Set(facts)]),
    image: assumed[0]?.image,
  };
}

export function outlineOf(
  { sections, edges, calls, order, allowsExtras }: ApplicationGraph,
  messages: ApplicationMessages,
): ApplicationRow[] {
  const outgoing = groupBy(edges, ({ from }) => from);
  const callsOf = groupBy(calls, ({ from }) => from);
  const groups = sections.flatMap(({ nodes }) => nodes.flatMap((node) => node.groups));
  const most =
    groups.filter(({ pods }) => pods.length > CROWD.listed).length > CROWD.groups
      ? CROWD.listed
      : MAX_LISTED;
  const podFacts = (node: GraphNode, pod: PodView): string =>
    join([
      statusOf(pod),
      pod.cpuSign,
      hasStandIn(pod) && messages.standIn,
      pairsOf(usedLabels(node, pod.labels, allowsExtras)).join(', '),
      pod.node,
      ...(allowsExtras ? [pod.ip, ...imagesOf(pod), restartsOf(pod, messages)] : []),
    ]);
  const ownerFacts = (owner: OwnerView): string =>
    join([
      countOf(owner),
      owner.kind === 'ReplicaSet' ? owner.note : allowsExtras && owner.image,
      allowsExtras && owner.condition,
      owner.revision ? messages.revision(owner.revision) : '',
    ]);

  function groupRows(node: GraphNode, { key, owner, pods }: PodGroup): ApplicationRow[] {
    const depth = owner ? 3 : 2;
    const sorted =
      pods.length > most
        ? pods.toSorted((a, b) => severityOf(b.look) - severityOf(a.look))
        : pods.toSorted(byName);
    const rows: ApplicationRow[] = sorted.slice(0, most).map((pod) => ({
      key: pod.uid,
      depth,
      title: `Pod ${pod.name}`,
      facts: podFacts(node, pod),
    }));
    if (owner)
      rows.unshift({
        key,
        depth: 2,
        title: `${owner.kind} ${owner.name}`,
        facts: ownerFacts(owner),
      });
    const rest = countStatuses(sorted.slice(most), messages).map(({ text }) => text);
    if (rest.length > 0)
      rows.push({
        key: `summary/${key}`,
        depth,
        title: messages.more(pods.length - most),
        facts: join(rest),
      });
    return rows;
  }

  function nodeRows(node: GraphNode): ApplicationRow[] {
    const { key, service, card, owner, pod } = node;
    const nameOf = ({ to }: GraphEdge): string =>
      `${to.kind} ${to.section === node.section || !to.namespace ? '' : `${to.namespace}/`}${to.name}`;
    const [whole, broken] = [false, true].map((isBroken) =>
      (outgoing.get(node) ?? [])
        .filter((edge) => edge.isBroken === isBroken)
        .map(nameOf)
        .join(', '),
    );
    const selector = pairsOf((service ?? card)?.selector ?? {}).join(', ');
    const facts = join([
      (card ?? owner)?.isTerminating && 'Terminating',
      owner && ownerFacts(owner),
      pod && podFacts(node, pod),
      typeOf(node),
      ...factsOf(node, messages),
      ...(card?.metrics ?? []).map((metric) => `${messages.loadAndTarget} ${metric}`),
      ...(allowsExtras ? (card?.details ?? []) : []),
      selector && `${messages.selector} ${selector}`,
      service && !service.externalName && messages.endpoints(service.endpoints.length),
      whole && messages.refersTo(whole),
    ]);
    const problem = join([broken && messages.brokenTo(broken), ...problemLines(node, messages)]);
    const row = {
      key,
      depth: 1,
      title: `${node.kind} ${node.name}`,
      facts,
      ...(problem && { problem }),
    };
    return [
      row,
      ...(pod ? [] : node.groups.flatMap((group) => groupRows(node, group))),
      ...(callsOf.get(node) ?? []).map((call) => callRow(call, messages)),
    ];
  }

  return sections.flatMap((section) => {
    const { key, uid, namespace, cluster } = section;
    const title = namespace === '' ? messages.clusterWide : `Namespace ${namespace}`;
    const rows = componentsOf(section, edges, order).flatMap(({ nodes }) =>
      nodes.flatMap(nodeRows),
    );
    return [
      { key: uid ?? key, depth: 0, title, facts: cluster ? messages.inCluster(cluster) : '' },
      ...rows,
    ];
  });
}
