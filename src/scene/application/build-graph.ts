/** Builds the application's graph from the page's model. */
import type { VisitorStream } from '../../lib/traffic/visitors.ts';
import { type CardView, type Diagnosis, isInfrastructureNamespace } from '../../worker/protocol.ts';
import { isRevealed, type SceneModel } from '../model.ts';
import { callOrderOf } from './call-order.ts';
import { assumedCallsOf, observedCallsOf } from './calls.ts';
import {
  type ApplicationGraph,
  byName,
  COLUMN,
  createNode,
  groupBy,
  isEntry,
  type Scope,
  type Section,
  sectionKey,
} from './graph.ts';
import { isApiService, Links } from './links.ts';
import { workloadNodes } from './workloads.ts';

export interface GraphOptions {
  /** The diagnoses whose broken references are marked. */
  readonly diagnoses: readonly Diagnosis[];
  readonly allowsExtras: boolean;
  /** The system's and add-ons' namespaces that are open. */
  readonly opened: ReadonlySet<string>;
  /** The visitors, whose calls order the workloads. */
  readonly streams?: readonly VisitorStream[];
}

const COLUMN_OF_KIND: ReadonlyMap<string, number> = new Map([
  ['Gateway', COLUMN.gateway],
  ['Ingress', COLUMN.route],
  ['PersistentVolumeClaim', COLUMN.data],
  ['PersistentVolume', COLUMN.volume],
  ['RoleBinding', COLUMN.volume],
  ['Role', COLUMN.role],
]);

function columnOf({ kind, backends, selector, leadsTo }: CardView): number {
  // Policies and autoscalers point at workloads, as Services do.
  const other = (selector ?? leadsTo) ? COLUMN.service : COLUMN.data;
  return COLUMN_OF_KIND.get(kind) ?? (backends ? COLUMN.route : other);
}

export function buildGraph(
  model: SceneModel,
  { diagnoses, allowsExtras, opened, streams = [] }: GraphOptions,
): ApplicationGraph {
  const isOpen = (namespace: string): boolean =>
    opened.has(namespace) || !isInfrastructureNamespace(namespace);
  const shown = <View extends Scope & { readonly name: string }>(
    views: ReadonlyMap<string, View>,
  ): View[] =>
    [...views.values()].filter((view) => isOpen(view.namespace) || isRevealed(model, view));
  const cards = groupBy(shown(model.cards), ({ kind }) => kind === 'Namespace');
  const nodes = [
    ...shown(model.services).map((service) =>
      createNode(service, { kind: 'Service', column: COLUMN.service, service }),
    ),
    ...workloadNodes(shown(model.owners), shown(model.pods)),
    ...(cards.get(false) ?? []).map((card) =>
      createNode(card, { kind: card.kind, column: columnOf(card), card }),
    ),
  ].sort(byName);
  const { edges, missing } = new Links(nodes, diagnoses);
  const assumed = assumedCallsOf([...nodes, ...missing], isOpen);
  const calls = [...assumed.calls, ...(allowsExtras ? observedCallsOf(nodes, edges, streams) : [])];

  const sections = new Map<string, Section>();
  function addSection({ cluster, namespace }: Scope, uid?: string): void {
    const key = sectionKey({ cluster, namespace });
    if (!sections.has(key)) sections.set(key, { key, uid, cluster, namespace, nodes: [] });
  }
  for (const { cluster, name, uid } of cards.get(true) ?? [])
    addSection({ cluster, namespace: name }, uid);
  const drawn = [...nodes, ...missing, ...assumed.missing].filter(
    (node) =>
      !isApiService(node) ||
      [...edges, ...calls].some(({ from, to }) => to === node || from === node),
  );
  for (const node of drawn) if (node.section === sectionKey(node)) addSection(node);
  for (const node of drawn.sort(byName)) sections.get(node.section)?.nodes.push(node);
  const order = callOrderOf(drawn, edges, streams, assumed.calls);
  const placeOf = (section: Section): number =>
    section.nodes.reduce(
      (least, node) =>
        Math.min(
          least,
          isEntry(node) ? node.column - COLUMN.service : (order.ranks.get(node) ?? least),
        ),
      drawn.length,
    );
  return {
    edges,
    calls,
    order,
    allowsExtras,
    sections: [...sections.values()].sort(
      (a, b) => rankOf(a) - rankOf(b) || placeOf(a) - placeOf(b) || (a.key < b.key ? -1 : 1),
    ),
  };
}

function rankOf({ namespace, nodes }: Section): number {
  if (isInfrastructureNamespace(namespace)) return 2;
  return namespace === '' || nodes.length === 0 ? 1 : 0;
}

/** A namespace that is folded unless the user opens it, with its Pods in all clusters. */
export interface FoldedNamespace {
  readonly name: string;
  readonly pods: number;
  readonly ready: number;
}

export function foldedNamespaces({ pods, owners, cards }: SceneModel): FoldedNamespace[] {
  const byNamespace = groupBy(pods.values(), ({ namespace }) => namespace);
  const others = [...owners.values(), ...cards.values()].map(({ namespace }) => namespace);
  return [...new Set([...byNamespace.keys(), ...others])]
    .filter(isInfrastructureNamespace)
    .sort()
    .map((name) => {
      const running = (byNamespace.get(name) ?? []).filter(({ look }) => look !== 'succeeded');
      return {
        name,
        pods: running.length,
        ready: running.filter(({ look }) => look === 'ready').length,
      };
    });
}
