/** The cluster view as a text outline: machines with their Pods, owners, Services, pending Pods. */
import type {
  CardView,
  MachineView,
  OwnerView,
  PodView,
  ServiceView,
} from '../../../worker/protocol.ts';
import { idleNodeCount } from '../../../scene/compose.ts';
import { componentKey, machineKey } from '../../../scene/frame.ts';
import { isBuiltIn, type SceneModel } from '../../../scene/model.ts';
import { sortMachines } from '../../../scene/machine-boxes.ts';
import { hasStandIn, severityOf, isSystem } from '../../../scene/text.ts';
import type { PageMessages } from '../../locales/en/page.ts';

export interface OutlineNode {
  readonly id: string;
  /** Its key in the cluster view. Absent for a heading. */
  readonly key?: string;
  readonly text: string;
  /** Set if the node can be expanded. Its id is then its name in the expanded parts. */
  readonly isExpanded?: boolean;
  readonly children: readonly OutlineNode[];
}

export interface OutlineRow extends Omit<OutlineNode, 'children'> {
  readonly depth: number;
}

/** A machine's Pods beyond this number are only counted. */
const PODS_MAX = 24;

/**
 * Builds the outline.
 * @param more returns additional nodes for a machine.
 */
export function outline(
  model: SceneModel,
  words: PageMessages,
  more?: (machine: MachineView) => OutlineNode[],
): OutlineNode[] {
  const pods = [...model.pods.values()];
  const machines = sortMachines(model.machines.values()).map((machine) =>
    machineNode(
      machine,
      pods.filter((pod) => pod.node === machine.name),
      words,
      more?.(machine) ?? [],
    ),
  );
  const owners = [...model.owners.values()].filter((each) => !isBuiltIn(model, each.namespace));
  const services = [...model.services.values()].filter((each) => !isBuiltIn(model, each.namespace));
  const waiting = pods.filter((pod) => pod.node === undefined);
  // The introduction speaks of one cluster.
  const isOneOfSeveral = [...model.machines.values()].some(({ cluster }) => cluster);
  const idle = isOneOfSeveral ? undefined : idleNodeCount(model);
  return [
    {
      id: 'machines',
      text:
        idle === undefined
          ? words.machines
          : words.stageFirst(idle, model.machines.has('minikube')).join(' '),
      children: machines,
    },
    ...section(
      'owners',
      words.owners,
      owners.map((owner) => ownerNode(owner, words)),
    ),
    ...section(
      'services',
      words.services,
      services.map((each) => serviceNode(each, words)),
    ),
    ...section('cards', words.cards, [...model.cards.values()].map(cardNode)),
    ...section('waiting', words.waitingPods, podNodes(waiting, words)),
  ];
}

const section = (id: string, text: string, children: readonly OutlineNode[]): OutlineNode[] =>
  children.length === 0 ? [] : [{ id, text, children }];

function machineNode(
  machine: MachineView,
  pods: readonly PodView[],
  words: PageMessages,
  more: readonly OutlineNode[],
): OutlineNode {
  const facts = [
    machine.name,
    machine.role,
    machine.ip,
    machine.zone ?? '',
    machine.nodeStatus ?? '',
    machine.isOn ? '' : words.poweredOff,
    machine.isCableCut ? words.cableCut : '',
  ];
  const components = machine.components.map((component) => ({
    id: componentKey(machine.name, component.name),
    key: componentKey(machine.name, component.name),
    text: `${component.name} ${component.isRunning ? 'running' : 'stopped'}${component.isHeld ? ', held' : ''}`,
    children: [],
  }));
  return {
    id: machineKey(machine.name),
    key: machineKey(machine.name),
    text: facts.filter(Boolean).join(', '),
    children: [...podNodes(pods, words), ...components, ...more],
  };
}

function podNodes(pods: readonly PodView[], words: PageMessages): OutlineNode[] {
  const sorted = pods.toSorted(
    (a, b) =>
      Number(isSystem(a.namespace)) - Number(isSystem(b.namespace)) ||
      severityOf(b.look) - severityOf(a.look) ||
      (a.name < b.name ? -1 : 1),
  );
  const shown = sorted.slice(0, PODS_MAX).map((pod) => podNode(pod, words));
  const left = sorted.length - shown.length;
  const first = sorted[PODS_MAX];
  if (first === undefined) return shown;
  return [...shown, { id: `more/${first.uid}`, text: words.more(left), children: [] }];
}

function podNode(pod: PodView, words: PageMessages): OutlineNode {
  const restarts = pod.containers.reduce((sum, each) => sum + each.restarts, 0);
  const facts = [
    `Pod ${pod.name}`,
    `${pod.ready} ${pod.status}`,
    pod.cpuSign,
    hasStandIn(pod) ? words.standIn : '',
    pod.ip ?? '',
    restarts > 0 ? words.restarts(restarts) : '',
    ...Object.entries(pod.labels).map(([key, value]) => `${key}=${value}`),
  ];
  return { id: pod.uid, key: pod.uid, text: facts.filter(Boolean).join(', '), children: [] };
}

const ownerNode = (owner: OwnerView, words: PageMessages): OutlineNode => ({
  id: owner.uid,
  key: owner.uid,
  text: `${owner.kind} ${owner.name}, ${words.readyOf(owner.ready, owner.wanted)}`,
  children: [],
});

const cardNode = ({ uid, kind, name, note, metrics = [] }: CardView): OutlineNode => ({
  id: uid,
  key: uid,
  text: [`${kind} ${name}`, note, ...metrics].filter(Boolean).join(', '),
  children: [],
});

const serviceNode = (service: ServiceView, words: PageMessages): OutlineNode => ({
  id: service.uid,
  key: service.uid,
  text: [
    `Service ${service.name}`,
    service.clusterIP,
    ...(service.externalIP === undefined ? [] : [`EXTERNAL-IP ${service.externalIP}`]),
    service.ports.join(' '),
    words.endpoints(service.endpoints.length),
  ].join(', '),
  children: [],
});

export function flatten(nodes: readonly OutlineNode[], depth = 0): OutlineRow[] {
  return nodes.flatMap(({ children, ...row }) => [
    { ...row, depth },
    ...flatten(children, depth + 1),
  ]);
}

/**
 * Returns rows that are closer to the wanted ones, with at most `most` new rows. Old rows stay until
 * their replacements are there. An unchanged row stays the same object, so it is not rendered again.
 */
export function approachRows(
  shown: readonly OutlineRow[],
  wanted: readonly OutlineRow[],
  most: number,
): { rows: OutlineRow[]; isDone: boolean } {
  const old = new Map(shown.map((row) => [row.id, row]));
  const rows: OutlineRow[] = [];
  let added = 0;
  for (const row of wanted) {
    const known = old.get(row.id);
    if (known === undefined && (added += 1) > most) {
      const last = shown.findLastIndex(({ id }) => !old.has(id));
      return { rows: [...rows, ...shown.slice(last + 1)], isDone: false };
    }
    old.delete(row.id);
    const isSame =
      known?.text === row.text && known.depth === row.depth && known.isExpanded === row.isExpanded;
    rows.push(isSame ? known : row);
  }
  return { rows, isDone: true };
}
