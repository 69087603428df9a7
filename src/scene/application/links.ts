/** Resolves the references between the graph's nodes. */
import {
  type CardView,
  isInfrastructureNamespace,
  type PodView,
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
  type Problem,
  type Scope,
  sectionKey,
} from './graph.ts';
import { backendProblems, keyProblems, selectorProblem, targetPortProblems } from './problems.ts';

const idOf = (scope: Scope, reference: string): string => `${sectionKey(scope)}/${reference}`;
const isActive = ({ look }: PodView): boolean => !/^(succeeded|failed|terminating)$/.test(look);

/** Whether this is the API server's Service, which is drawn only if something refers to it. */
export const isApiService = ({ kind, namespace, name }: GraphNode): boolean =>
  kind === 'Service' && namespace === 'default' && name === 'kubernetes';

export class Links {
  /** Placeholders for required objects that do not exist. */
  readonly missing: GraphNode[] = [];
  readonly #edges = new Map<string, GraphEdge>();
  readonly #nodes: Map<string, GraphNode>;
  readonly #workloads: Map<string, GraphNode[]>;
  readonly #marksProblems: boolean;

  constructor(nodes: readonly GraphNode[], marksProblems: boolean) {
    const workloads = nodes.filter(({ column }) => column === COLUMN.workload);
    this.#nodes = new Map(nodes.map((node) => [idOf(node, `${node.kind}/${node.name}`), node]));
    this.#workloads = groupBy(workloads, sectionKey);
    this.#marksProblems = marksProblems;
    const unmatched = nodes.filter(
      (node) => node.service && !this.#linkService(node, node.service),
    );
    const served = new Set(this.edges.map(({ to }) => to));
    for (const node of unmatched) this.#linkNearest(node, served);
    for (const node of workloads) this.#linkWorkload(node);
    for (const node of nodes) if (node.card) this.#linkCard(node, node.card);
  }

  get edges(): GraphEdge[] {
    return [...this.#edges.values()];
  }

  #isChecked({ namespace }: Scope): boolean {
    return this.#marksProblems && !isInfrastructureNamespace(namespace);
  }

  #link(from: GraphNode | undefined, to: GraphNode | undefined, hasProblem = false): void {
    if (from === undefined || to === undefined || from === to) return;
    const key = `${from.key}>${to.key}`;
    const isBroken = hasProblem || this.missing.includes(from) || this.missing.includes(to);
    if (isBroken || !this.#edges.has(key)) this.#edges.set(key, { from, to, isBroken });
  }

  /** Adds problems to a node, if they are marked there. Returns whether there are any. */
  #report(node: GraphNode, problems: readonly Problem[]): boolean {
    if (!this.#isChecked(node)) return false;
    for (const problem of problems)
      if (!node.problems.some(({ wanted }) => wanted === problem.wanted))
        node.problems.push(problem);
    return problems.length > 0;
  }

  /** Returns an object's node, or else a placeholder if problems are marked. */
  #require(scope: Scope, kind: string, name: string, column: number): GraphNode | undefined {
    const id = idOf(scope, `${kind}/${name}`);
    const uid = `missing/${id}`;
    const known = this.#nodes.get(id) ?? this.#nodes.get(uid);
    if (known !== undefined || !this.#isChecked(scope)) return known;
    const problems: Problem[] = [{ type: 'missing', wanted: name, found: '' }];
    const node = createNode({ ...scope, uid, name }, { kind, column, problems });
    this.#nodes.set(uid, node);
    this.missing.push(node);
    return node;
  }

  /** Finds the workloads whose Pods or Pod template match, and has them show the selector's labels. */
  #select(scope: Scope, selector: Labels): { workload: GraphNode; pods: PodView[] }[] {
    const pairs = Object.entries(selector);
    const matches = (labels: Labels | undefined): boolean =>
      pairs.every(([key, value]) => labels?.[key] === value);
    return (this.#workloads.get(sectionKey(scope)) ?? []).flatMap((workload) => {
      const pods = workload.groups.flatMap((group) =>
        group.pods.filter(({ labels }) => matches(labels)),
      );
      if (pods.length === 0 && !matches(templateLabels(workload, selector))) return [];
      for (const [key] of pairs) workload.labelKeys.add(key);
      return { workload, pods };
    });
  }

  /** Links a Service to its workloads. Returns false if its selector matches nothing. */
  #linkService(node: GraphNode, service: ServiceView): boolean {
    if (service.type === 'ExternalName' || Object.keys(service.selector).length === 0) return true;
    const selected = this.#select(node, service.selector);
    const isBroken = this.#report(
      node,
      targetPortProblems(
        service,
        selected.flatMap(({ pods }) => pods),
      ),
    );
    for (const { workload } of selected) this.#link(node, workload, isBroken);
    return selected.length > 0;
  }

  #linkNearest(node: GraphNode, served: ReadonlySet<GraphNode>): void {
    // An earlier release's picture has no Pod templates to compare with.
    if (node.service?.mappings === undefined) return;
    const { problem, nearest } = selectorProblem(
      node.service,
      this.#workloads.get(node.section) ?? [],
      served,
    );
    if (this.#report(node, [problem])) this.#link(node, nearest, true);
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
    // A Job needs its objects only while it has Pods to run.
    const users = [owner?.kind === 'Job' ? undefined : owner, ...pods.filter(isActive)];
    const needs = users.flatMap((user) => user?.needs ?? []);
    const distinct = new Map(needs.map((need) => [`${need.kind}/${need.name}/${need.key}`, need]));
    for (const { kind, name, key } of distinct.values()) {
      const target = this.#require(node, kind, name, COLUMN.data);
      if (target) this.#link(node, target, this.#report(target, keyProblems(key, target.card)));
    }
  }

  #linkCard(node: GraphNode, card: CardView): void {
    const { cluster } = node;
    for (const { namespace, name } of card.gateways ?? []) {
      const problems = (card.refusals ?? [])
        .filter(({ gateway }) => gateway === name)
        .map(({ reason }): Problem => ({ type: 'refused', wanted: name, found: reason }));
      this.#link(
        this.#require({ cluster, namespace }, 'Gateway', name, COLUMN.gateway),
        node,
        this.#report(node, problems),
      );
    }
    for (const backend of card.backends ?? []) {
      const target = this.#require(
        { ...backend, cluster },
        'Service',
        backend.name,
        COLUMN.service,
      );
      this.#link(
        node,
        target,
        this.#report(node, backendProblems(card.kind, backend, target?.service)),
      );
    }
    for (const { kind, name } of card.needs ?? []) {
      const secret = this.#require(node, kind, name, COLUMN.data);
      if (secret && !this.edges.some(({ to }) => to === secret)) secret.column = node.column + 1;
      this.#link(node, secret);
    }
    if (card.selector && !card.hasExpressions)
      for (const { workload } of this.#select(node, card.selector)) this.#link(node, workload);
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

const POD_NAME = 'statefulset.kubernetes.io/pod-name';

/** Returns the labels of a workload's future Pods. A StatefulSet adds each Pod's name. */
function templateLabels({ owner, kind, name }: GraphNode, selector: Labels): Labels | undefined {
  const podName = selector[POD_NAME];
  const isOwn =
    kind === 'StatefulSet' && podName !== undefined && podName.replace(/\d+$/, '') === `${name}-`;
  return isOwn ? { ...owner?.podLabels, [POD_NAME]: podName } : owner?.podLabels;
}
