/** Groups the hollow nodes by zone, and counts their states and their Pods. */
import type { DisplayState, HollowNodeView, PodView } from '../../worker/protocol.ts';
import type { SceneModel } from '../model.ts';
import { isSystem } from '../text.ts';

/** The states by which a hollow node's Pods are counted, in the order in which they fill it. */
export const POD_STATES = [
  'ready',
  'starting',
  'failing',
  'unknown',
  'terminating',
  'completed',
] as const;
export type PodState = (typeof POD_STATES)[number];

const STATE_OF: Readonly<Record<DisplayState, PodState>> = {
  pending: 'starting',
  pulling: 'starting',
  creating: 'starting',
  running: 'starting',
  ready: 'ready',
  backoff: 'failing',
  failed: 'failing',
  unknown: 'unknown',
  terminating: 'terminating',
  succeeded: 'completed',
};

export const podStateOf = ({ look }: PodView): PodState => STATE_OF[look];

/** A node can have several of these at once. */
export const NODE_PROBLEMS = ['off', 'notReady', 'cordoned'] as const;
export type NodeProblem = (typeof NODE_PROBLEMS)[number];

export interface HollowNode extends Readonly<Record<NodeProblem, boolean>> {
  readonly view: HollowNodeView;
  readonly pods: PodView[];
}

/** The counts of some hollow nodes, and of the Pods on them. */
export interface Counts {
  readonly nodeCount: number;
  readonly problems: Readonly<Record<NodeProblem, number>>;
  readonly pods: Readonly<Record<PodState, number>>;
}

export interface Zone extends Counts {
  readonly name: string;
  /** In the order of their numbers. A deleted Node keeps its place. */
  readonly nodes: readonly HollowNode[];
  /** One Pod of each owner that has Pods in the zone. */
  readonly samples: readonly PodView[];
}

export interface Census {
  readonly zones: readonly Zone[];
  readonly nodes: ReadonlyMap<string, HollowNode>;
  /** The Pods on real nodes or on none, and the zones' samples. */
  readonly otherPods: Map<string, PodView>;
  /** The number of Pods that fills a node's square. */
  readonly podsWhenFull: number;
}

const censuses = new WeakMap<SceneModel, { version: number; census: Census }>();

/** Returns the model's census. It is taken once per version, since it visits every Pod. */
export function censusOf(model: SceneModel): Census {
  const known = censuses.get(model);
  if (known?.version === model.version) return known.census;
  const census = takeCensus(model);
  censuses.set(model, { version: model.version, census });
  return census;
}

function takeCensus(model: SceneModel): Census {
  const isHostOff = [...model.machines.values()].some(
    ({ role, isOn }) => role === 'hollow-host' && !isOn,
  );
  const nodes = new Map<string, HollowNode>();
  const byZone = new Map<string, HollowNode[]>();
  for (const view of [...model.hollowNodes.values()].sort(byNumber)) {
    const node = {
      view,
      pods: [],
      off: isHostOff || !view.isOn,
      notReady: /^(NotReady|Unknown)/.test(view.nodeStatus ?? ''),
      cordoned: view.nodeStatus?.endsWith('SchedulingDisabled') === true,
    };
    nodes.set(view.name, node);
    if (!byZone.has(view.zone)) byZone.set(view.zone, []);
    byZone.get(view.zone)?.push(node);
  }
  const otherPods = new Map<string, PodView>();
  for (const pod of model.pods.values()) {
    const node = nodes.get(pod.node ?? '');
    if (node === undefined) otherPods.set(pod.uid, pod);
    else node.pods.push(pod);
  }
  const zones = [...byZone]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, own]) => ({ name, nodes: own, samples: samplesOf(own), ...countsOf(own) }));
  for (const pod of zones.flatMap(({ samples }) => samples)) otherPods.set(pod.uid, pod);
  return { zones, nodes, otherPods, podsWhenFull: podsWhenFull(model) };
}

const byNumber = ({ name: a }: HollowNodeView, { name: b }: HollowNodeView): number =>
  a.length - b.length || (a < b ? -1 : 1);

export function countsOf(nodes: readonly HollowNode[]): Counts {
  const problems = { off: 0, notReady: 0, cordoned: 0 };
  const pods = { ready: 0, starting: 0, failing: 0, unknown: 0, terminating: 0, completed: 0 };
  let nodeCount = 0;
  for (const node of nodes) {
    if (node.view.nodeStatus === undefined) continue;
    nodeCount += 1;
    for (const problem of NODE_PROBLEMS) if (node[problem]) problems[problem] += 1;
    for (const pod of node.pods) pods[podStateOf(pod)] += 1;
  }
  return { nodeCount, problems, pods };
}

function samplesOf(nodes: readonly HollowNode[]): PodView[] {
  const byOwner = new Map<string | undefined, PodView>();
  for (const { pods } of nodes) {
    for (const pod of pods)
      if (byOwner.get(pod.owner)?.look !== 'ready') byOwner.set(pod.owner, pod);
  }
  return [...byOwner.values()];
}

/**
 * Returns twice the average of the desired Pods per node, as a square number. Desired counts do not
 * change while Pods start or move, so a rising fill always means more Pods.
 */
function podsWhenFull({ owners, hollowNodes }: SceneModel): number {
  let wanted = 0;
  for (const owner of owners.values()) {
    if (owner.owner === undefined && !isSystem(owner.namespace)) wanted += owner.wanted;
  }
  return Math.max(2, Math.ceil(Math.sqrt((2 * wanted) / Math.max(1, hollowNodes.size)))) ** 2;
}
