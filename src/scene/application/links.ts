/** Resolves the references between the graph's nodes, and marks those that the diagnosis finds broken. */
import {
  type CardView,
  type ChainLink,
  type Diagnosis,
  type ServiceView,
} from '../../worker/protocol.ts';
import {
  COLUMN,
  createNode,
  type GraphEdge,
  type GraphNode,
  groupBy,
  type Labels,
  podsOf,
  type Scope,
  sectionKey,
} from './graph.ts';

const idOf = (scope: Scope, reference: string): string => `${sectionKey(scope)}/${reference}`;

const COLUMN_OF_MISSING: ReadonlyMap<string, number> = new Map([
  ['Gateway', COLUMN.gateway],
  ['Service', COLUMN.service],
  ['Deployment', COLUMN.workload],
  ['Role', COLUMN.role],
]);

/** Whether this is the API server's Service, which is drawn only if something refers to it. */
export const isApiService = ({ kind, namespace, name }: GraphNode): boolean =>
  kind === 'Service' && namespace === 'default' && name === 'kubernetes';

export class Links {
  /** Placeholders for required objects that do not exist. */
  readonly missing: GraphNode[] = [];
  readonly #edges = new Map<string, GraphEdge>();
  readonly #nodes: Map<string, GraphNode>;
  readonly #workloads: Map<string, GraphNode[]>;

  constructor(nodes: readonly GraphNode[], diagnoses: readonly Diagnosis[]) {
    const workloads = nodes.filter(({ column }) => column === COLUMN.workload);
    this.#nodes = new Map(nodes.map((node) => [idOf(node, `${node.kind}/${node.name}`), node]));
    this.#workloads = groupBy(workloads, sectionKey);
    for (const node of nodes) if (node.service) this.#linkService(node, node.service);
    for (const node of workloads) this.#linkWorkload(node);
    for (const node of nodes) if (node.card) this.#linkCard(node, node.card);
    const byUid = indexByUid(diagnoses.length === 0 ? [] : nodes);
    for (const diagnosis of diagnoses) this.#mark(diagnosis, byUid);
  }

  get edges(): GraphEdge[] {
    return [...this.#edges.values()];
  }

  #link(from: GraphNode | undefined, to: GraphNode | undefined, isBroken = false): void {
    if (from === undefined || to === undefined || from === to) return;
    this.#edges.set(`${from.key}>${to.key}`, { from, to, isBroken });
  }

  #find(scope: Scope, kind: string, name: string): GraphNode | undefined {
    return this.#nodes.get(idOf(scope, `${kind}/${name}`));
  }

  #mark({ chain, reference }: Diagnosis, byUid: ReadonlyMap<string, GraphNode>): void {
    const node = byUid.get(chain.findLast(({ uid }) => uid !== undefined)?.uid ?? '');
    if (node === undefined || reference === undefined) return;
    const { type, to, wanted } = reference;
    const other = type === 'missing' ? to && this.#placeholder(node, to) : byUid.get(to?.uid ?? '');
    const problems = (type === 'missing' || type === 'key' ? other : node)?.problems;
    if (!problems?.some((each) => each.wanted === wanted)) problems?.push(reference);
    if (type === 'targetPort' || type === 'portName') {
      for (const edge of this.edges) if (edge.from === node) this.#link(node, edge.to, true);
    } else if (other?.kind === 'Gateway') this.#link(other, node, true);
    else this.#link(node, other, true);
  }

  /** Returns undefined if the object has been created since the diagnosis. */
  #placeholder(
    user: GraphNode,
    { kind, name, namespace = user.namespace }: ChainLink,
  ): GraphNode | undefined {
    const scope = { cluster: user.cluster, namespace };
    if (this.#find(scope, kind, name) !== undefined) return undefined;
    const uid = `missing/${idOf(scope, `${kind}/${name}`)}`;
    const known = this.missing.find(({ key }) => key === uid);
    if (known !== undefined) return known;
    const column = COLUMN_OF_MISSING.get(kind) ?? Math.min(user.column + 1, COLUMN.data);
    const node = createNode({ ...scope, uid, name }, { kind, column });
    this.missing.push(node);
    return node;
  }

  /** Finds the workloads whose Pods or Pod template match, and has them show the selector's labels. */
  #select(scope: Scope, selector: Labels): GraphNode[] {
    const pairs = Object.entries(selector);
    const matches = (labels: Labels | undefined): boolean =>
      pairs.every(([key, value]) => labels?.[key] === value);
    return (this.#workloads.get(sectionKey(scope)) ?? []).flatMap((workload) => {
      const hasPod = podsOf(workload).some(({ labels }) => matches(labels));
      if (!hasPod && !matches(templateLabels(workload, selector))) return [];
      for (const [key] of pairs) workload.labelKeys.add(key);
      return workload;
    });
  }

  #linkService(node: GraphNode, { type, selector }: ServiceView): void {
    if (type === 'ExternalName' || Object.keys(selector).length === 0) return;
    for (const workload of this.#select(node, selector)) this.#link(node, workload);
  }

  #linkWorkload(node: GraphNode): void {
    const { owner } = node;
    const pods = podsOf(node);
    for (const reference of new Set([owner, ...pods].flatMap((user) => user?.uses ?? [])))
      this.#link(node, this.#nodes.get(idOf(node, reference)));
    // A StatefulSet's claims stay beside it while their Pods are gone.
    for (const template of owner?.claimTemplates ?? []) {
      const prefix = idOf(node, `PersistentVolumeClaim/${template}-${node.name}-`);
      for (const [id, claim] of this.#nodes)
        if (id.startsWith(prefix) && /^\d+$/.test(id.slice(prefix.length))) this.#link(node, claim);
    }
  }

  #linkCard(node: GraphNode, card: CardView): void {
    const { cluster } = node;
    for (const { namespace, name } of card.gateways ?? [])
      this.#link(this.#find({ cluster, namespace }, 'Gateway', name), node);
    for (const { namespace, name } of card.backends ?? [])
      this.#link(node, this.#find({ cluster, namespace }, 'Service', name));
    for (const { kind, name } of card.needs ?? []) {
      const secret = this.#find(node, kind, name);
      if (secret && !this.edges.some(({ to }) => to === secret)) secret.column = node.column + 1;
      this.#link(node, secret);
    }
    if (card.selector && !card.hasExpressions)
      for (const workload of this.#select(node, card.selector)) this.#link(node, workload);
    for (const reference of card.leadsTo ?? []) {
      const target =
        this.#nodes.get(idOf(node, reference)) ??
        this.#nodes.get(idOf({ cluster, namespace: '' }, reference));
      // A volume is drawn beside its claim.
      if (target?.kind === 'PersistentVolume') target.section = node.section;
      this.#link(node, target);
    }
  }
}

/** Maps each object's uid to the node that draws it. A workload also draws its Pods and their owners. */
function indexByUid(nodes: readonly GraphNode[]): Map<string, GraphNode> {
  const index = new Map(nodes.map((node) => [node.key, node]));
  for (const node of nodes)
    for (const { owner, pods } of node.groups)
      for (const { uid } of owner ? [owner, ...pods] : pods) index.set(uid, node);
  return index;
}

const POD_NAME = 'statefulset.kubernetes.io/pod-name';

/** Returns the labels of a workload's future Pods. A StatefulSet adds each Pod's name. */
function templateLabels({ owner, kind, name }: GraphNode, selector: Labels): Labels | undefined {
  const podName = selector[POD_NAME];
  const isOwn =
    kind === 'StatefulSet' && podName !== undefined && podName.replace(/\d+$/, '') === `${name}-`;
  return isOwn ? { ...owner?.podLabels, [POD_NAME]: podName } : owner?.podLabels;
}
