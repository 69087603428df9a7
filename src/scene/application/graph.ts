/** The application as a graph: objects, and the references between them. */
import type { AssumedCall } from '../../lib/assumptions.ts';
import type {
  BrokenReference,
  CardView,
  OwnerView,
  PodView,
  ServiceView,
} from '../../worker/protocol.ts';

export type Labels = PodView['labels'];

/** The columns, in the direction of a request. */
export const COLUMN = {
  gateway: 0,
  route: 1,
  service: 2,
  workload: 3,
  data: 4,
  volume: 5,
  role: 6,
} as const;

/** The Pods of one controller. */
export interface PodGroup {
  readonly key: string;
  /** The ReplicaSet or Job between the workload and these Pods. */
  readonly owner?: OwnerView;
  readonly pods: readonly PodView[];
  /** The number of Pods that should exist. */
  readonly wanted: number;
  /** The number of Pods to keep room for. */
  readonly reserved: number;
}

export interface Scope {
  readonly cluster?: string | undefined;
  /** Empty for cluster-scoped objects. */
  readonly namespace: string;
}

export interface GraphNode extends Scope {
  /** The object's uid, if it exists. */
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  column: number;
  /** The key of the section that it is drawn in. */
  section: string;
  readonly problems: BrokenReference[];
  readonly service?: ServiceView;
  readonly card?: CardView;
  readonly owner?: OwnerView;
  /** Set for a Pod without a workload. */
  readonly pod?: PodView;
  readonly groups: readonly PodGroup[];
  /** The label keys that selectors use for its Pods. */
  readonly labelKeys: Set<string>;
}

export interface GraphEdge {
  readonly from: GraphNode;
  readonly to: GraphNode;
  readonly isBroken: boolean;
}

/** A workload's calls to one Service. */
export interface GraphCall {
  readonly from: GraphNode;
  readonly to: GraphNode;
  /** The assumptions of its stand-ins. Empty for a call that a simulated program has made. */
  readonly assumed: readonly (AssumedCall & { readonly image: string })[];
}

/** One namespace of one cluster. */
export interface Section extends Scope {
  readonly key: string;
  /** The Namespace's uid, if the page has its view. */
  readonly uid: string | undefined;
  readonly nodes: GraphNode[];
}

export interface CallOrder {
  /** The places of entries and workloads, in the namespaces that have an entry or a caller. */
  readonly ranks: ReadonlyMap<GraphNode, number>;
  /** The workloads that have made a call for a visitor, or are assumed to make one. */
  readonly callers: ReadonlySet<GraphNode>;
  /** Pairs that share a row without a line, so that a wrong selector moves nothing. */
  readonly namesakes: readonly GraphEdge[];
}

export interface ApplicationGraph {
  readonly order: CallOrder;
  readonly sections: readonly Section[];
  readonly edges: readonly GraphEdge[];
  readonly calls: readonly GraphCall[];
  /** False where the extras could give away the cause that the learner has to find. */
  readonly allowsExtras: boolean;
}

export const sectionKey = ({ cluster = '', namespace }: Scope): string =>
  `namespace/${cluster}/${namespace}`;

export function createNode(
  { uid, name, namespace, cluster }: Scope & { readonly uid: string; readonly name: string },
  fields: Pick<GraphNode, 'kind' | 'column'> & Partial<GraphNode>,
): GraphNode {
  const section = sectionKey({ cluster, namespace });
  return {
    key: uid,
    name,
    namespace,
    cluster,
    section,
    problems: [],
    groups: [],
    labelKeys: new Set(),
    ...fields,
  };
}

/** Whether requests enter here: it is a Gateway, an Ingress or a route. */
export const isEntry = ({ column, kind }: GraphNode): boolean =>
  column <= COLUMN.route && kind !== 'Secret';

/** Whether an edge only joins a workload to its settings or to a policy. */
export const isSideEdge = ({ from, to, isBroken }: GraphEdge): boolean =>
  !isBroken &&
  !from.service &&
  to.kind !== 'PersistentVolumeClaim' &&
  (from.column === COLUMN.workload || to.column === COLUMN.workload);

export const podsOf = ({ groups }: GraphNode): PodView[] => groups.flatMap(({ pods }) => pods);

export const pairsOf = (labels: Labels): string[] =>
  Object.entries(labels).map(([key, value]) => `${key}=${value}`);

const collator = new Intl.Collator('en', { numeric: true });

/** Orders by name, with `web-2` before `web-10`. */
export const byName = (a: { readonly name: string }, b: { readonly name: string }): number =>
  collator.compare(a.name, b.name);

export function groupBy<Item, Key>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}
