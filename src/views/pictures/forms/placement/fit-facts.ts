/** Reads what a Pod asks of a node, and what each node has of it. */
import { podCondition } from '../../../../api/kinds/pod/queries.ts';
import type { Node, Pod, PodAffinityTerm } from '../../../../api/types.gen.ts';
import { quantityMillis, quantityValue } from '../../../../api/quantity.ts';
import { selectorMatches } from '../../../../k8s/client/index.ts';
import { podInfo } from '../../../../k8s/scheduler/node-info.ts';
import { preemptionReason } from '../../../../k8s/scheduler/preemption.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { FormContext } from '../../form.ts';
import { type Facts, indexPods } from './facts.ts';
import type { NodeFacts } from './node-facts.ts';
import { type PlacedPod, readPods } from './pod-facts.ts';

export type Resource = 'cpu' | 'memory';

export interface FitFacts extends Facts {
  /** The Pod whose rules are checked: the subject's newest without a node, or else its newest. */
  readonly focus: PlacedPod | undefined;
  /** With the field `usage`: the millicores that each machine's containers use. */
  readonly usage: ReadonlyMap<string, number>;
}

export interface LabelFacts {
  readonly key: string;
  readonly pair: string;
  readonly addedAt: Ms | undefined;
  readonly removedAt: Ms | undefined;
}

export async function readFit(facts: Facts): Promise<FitFacts> {
  const { context, nodes } = facts;
  const awaitsPod =
    context.outlines.length > 0 && context.objects.every(({ kind }) => kind === 'Node');
  const living = awaitsPod
    ? []
    : facts.pods.filter(({ isGone, pod }) => !isGone && !pod.metadata.deletionTimestamp);
  const machines = nodes.map(({ name }) => name);
  const pods = readPods({ ...context, objects: [], machines }, context.changes);
  const own = new Set(facts.pods.map(({ pod }) => pod));
  return {
    ...facts,
    ...indexPods([...facts.pods, ...pods.filter(({ pod }) => !own.has(pod))]),
    focus: living.findLast(({ machine }) => machine === '') ?? living.at(-1),
    usage: await readCpuUsage(context, machines),
  };
}

export const isPreempted = (pod: Pod): boolean =>
  podCondition(pod, 'DisruptionTarget')?.reason === preemptionReason;

export const requestOf = (pod: Pod, resource: Resource): number =>
  podInfo(pod)[resource === 'cpu' ? 'milliCpu' : 'memory'];

export const formatAmount = (amount: number, resource: Resource): string =>
  resource === 'cpu' ? `${Math.round(amount)}m` : `${Math.round(amount / 2 ** 20)}Mi`;

/** Returns the Pods that count on a node, including the system's. */
const podsOnNode = ({ metadata }: Node, { observer }: FormContext): Pod[] =>
  [...observer.cluster.of<Pod>('Pod').values()].filter(
    ({ spec, status }) =>
      spec.nodeName === metadata.name && !/^(Succeeded|Failed)$/.test(status?.phase ?? ''),
  );

export function roomOn(
  node: Node,
  resource: Resource,
  context: FormContext,
): { readonly requested: number; readonly allocatable: number } {
  const amount = node.status?.allocatable?.[resource] ?? '0';
  return {
    requested: podsOnNode(node, context).reduce((sum, pod) => sum + requestOf(pod, resource), 0),
    allocatable: resource === 'cpu' ? quantityMillis(amount) : quantityValue(amount),
  };
}

export const antiAffinityOf = (pod: Pod): readonly PodAffinityTerm[] => podInfo(pod).antiAffinity;

/** Whether a Pod that the term selects runs in the node's topology domain. */
export function hasRival(
  pod: Pod,
  { labelSelector, topologyKey, namespaces }: PodAffinityTerm,
  node: Node,
  context: FormContext,
): boolean {
  const domain = node.metadata.labels?.[topologyKey];
  const isSelected = selectorMatches(labelSelector);
  return [...context.observer.cluster.of<Node>('Node').values()]
    .filter(({ metadata }) => domain !== undefined && metadata.labels?.[topologyKey] === domain)
    .flatMap((each) => podsOnNode(each, context))
    .some(
      ({ metadata }) =>
        metadata.uid !== pod.metadata.uid &&
        (namespaces ?? [pod.metadata.namespace]).includes(metadata.namespace ?? '') &&
        isSelected(metadata.labels),
    );
}

/** Returns the keys of the node labels that a Pod requires. */
export const requiredKeysOf = ({ spec }: Pod): string[] => [
  ...new Set([
    ...Object.keys(spec.nodeSelector ?? {}),
    ...(
      spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
        ?.nodeSelectorTerms ?? []
    ).flatMap(({ matchExpressions = [] }) => matchExpressions.map(({ key }) => key)),
  ]),
];

/** Returns the labels that a node has, or had during the changes: the user's, and those with one of these keys. */
export function labelsOn(
  { node }: NodeFacts,
  keys: readonly string[],
  { changes }: FormContext,
): LabelFacts[] {
  const pairsOf = (version: Pick<Node, 'metadata'> | undefined): [string, string][] =>
    Object.entries(version?.metadata.labels ?? {})
      .filter(([key]) => keys.includes(key) || !/(kubernetes|k8s)\.io\//.test(key))
      .map(([key, value]) => [`${key}=${value}`, key]);
  const writes = (node ? changes.writesOf(node) : []).map(({ at, previous, record }) => ({
    at,
    before: new Map(pairsOf(previous ?? record.object)),
    after: new Map(pairsOf(record.object)),
  }));
  const now = new Map(pairsOf(node));
  return [...new Map([...writes.flatMap(({ before }) => [...before]), ...now])].map(
    ([pair, key]) => ({
      key,
      pair,
      addedAt: writes.findLast(({ before, after }) => !before.has(pair) && after.has(pair))?.at,
      removedAt: now.has(pair) ? undefined : writes.findLast(({ before }) => before.has(pair))?.at,
    }),
  );
}

/** With the field `usage`, returns the millicores that the containers of the first eight machines use. */
export async function readCpuUsage(
  context: FormContext,
  machines: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const measured = context.fields.has('usage') ? machines.slice(0, 8) : [];
  const usage = await Promise.all(
    measured.map(async (name) => {
      const details = await context.world.queryMachine(name, { type: 'usage' });
      const samples = details?.usage?.containers ?? [];
      return [name, samples.reduce((sum, { cpu }) => sum + cpu, 0)] as const;
    }),
  );
  return new Map(usage);
}
