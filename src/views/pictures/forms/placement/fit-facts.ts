/** Reads what a Pod asks of a node, and what each node has of it. */
import { podCondition } from '../../../../api/kinds/pod/queries.ts';
import type { Node, Pod, PodAffinityTerm } from '../../../../api/types.gen.ts';
import type { SchedulerCache } from '../../../../k8s/scheduler/cache.ts';
import { podInfo } from '../../../../k8s/scheduler/node-info.ts';
import type { NodeReport } from '../../../../k8s/scheduler/node-report.ts';
import { preemptionReason } from '../../../../k8s/scheduler/preemption.ts';
import type { Ms } from '../../../../kernel/index.ts';
import type { FormContext } from '../../form.ts';
import { type Facts, indexPods } from './facts.ts';
import { presentCache, verdictsOn } from './fit-verdicts.ts';
import type { NodeFacts } from './node-facts.ts';
import { type PlacedPod, readPods } from './pod-facts.ts';

export type Resource = 'cpu' | 'memory';

export interface FitFacts extends Facts {
  /** The Pod whose rules are checked: the subject's newest without a node, or else its newest. */
  readonly focus: PlacedPod | undefined;
  readonly cache: SchedulerCache;
  /** Returns the scheduler's verdicts on that Pod for a node, if they are drawn. */
  readonly reportOn: ((node: string) => NodeReport | undefined) | undefined;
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
  const focus = living.findLast(({ machine }) => machine === '') ?? living.at(-1);
  const cache = presentCache(context.observer);
  const showsVerdicts = focus && context.fields.has('verdicts') && !context.hidesCauses;
  return {
    ...facts,
    ...indexPods([...facts.pods, ...pods.filter(({ pod }) => !own.has(pod))]),
    focus,
    cache,
    reportOn: showsVerdicts ? verdictsOn(focus.pod, cache, context.observer) : undefined,
    usage: await readCpuUsage(context, machines),
  };
}

export const isPreempted = (pod: Pod): boolean =>
  podCondition(pod, 'DisruptionTarget')?.reason === preemptionReason;

export const requestOf = (pod: Pod, resource: Resource): number =>
  podInfo(pod)[resource === 'cpu' ? 'milliCpu' : 'memory'];

export const formatAmount = (amount: number, resource: Resource): string =>
  resource === 'cpu' ? `${Math.round(amount)}m` : `${Math.round(amount / 2 ** 20)}Mi`;

export function roomOn(
  { metadata }: Node,
  resource: Resource,
  { cache }: FitFacts,
): { readonly requested: number; readonly allocatable: number } {
  const info = cache.node(metadata.name);
  const [requested = 0, allocatable = 0] =
    resource === 'cpu'
      ? [info?.milliCpu, info?.allocatableMilliCpu]
      : [info?.memory, info?.allocatableMemory];
  return { requested, allocatable };
}

export const antiAffinityOf = (pod: Pod): readonly PodAffinityTerm[] => podInfo(pod).antiAffinity;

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
