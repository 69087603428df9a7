/** Lays out the components in a machine box: the control plane's in rows, daemons at the bottom. */
import type { ComponentView, MachineView } from '../worker/protocol.ts';
import type { ComponentGlyph } from './frame.ts';
import { componentKey } from './frame.ts';
import type { Box } from './geometry.ts';
import { sansWidth } from './text.ts';

/** The rows of the control plane: the API server's clients above it, etcd below. */
const THREE_ROWS = [
  ['kube-scheduler', 'kube-controller-manager'],
  ['kube-apiserver'],
  ['etcd'],
] as const;
/** The rows for lower rooms. */
const TWO_ROWS = [THREE_ROWS[0], [THREE_ROWS[1][0], THREE_ROWS[2][0]]] as const;
const ONE_ROW = [THREE_ROWS.flat()];
const CONTROL_PLANE: readonly string[] = THREE_ROWS.flat();

export const PILL_HEIGHT = 20;

export const daemonsOf = ({ role, components }: MachineView): ComponentView[] =>
  components.filter(({ name }) => role !== 'control-plane' || !CONTROL_PLANE.includes(name));

const DAEMONS = ['borgmaster', 'kubelet', 'borglet', 'kube-proxy', 'containerd', 'flanneld'];

/** Returns a daemon's priority. The most important comes first and keeps its label longest. */
function rank(name: string): number {
  const at = DAEMONS.indexOf(name);
  return at < 0 ? DAEMONS.length : at;
}

const SHORT: Readonly<Record<string, string>> = {
  'kube-controller-manager': 'controllers',
  'kube-apiserver': 'apiserver',
  'kube-scheduler': 'scheduler',
};
const GAP = 8;
/** The padding on each side of a component's label. */
const PAD = { least: 7, most: 14 };

/** Places a control plane's components in as many rows as fit. A row without room for names is left out. */
export function placeControlPlane(
  { name: machine, components: known }: MachineView,
  room: Box,
  apiServerVersion?: string,
): ComponentGlyph[] {
  const rows = room.height >= 96 ? THREE_ROWS : room.height >= 52 ? TWO_ROWS : ONE_ROW;
  const step = room.height / rows.length;
  const height = Math.min(28, step - 6);
  return rows.flatMap((names, row) => {
    const letters = (labels: readonly string[]): number =>
      labels.reduce((sum, label) => sum + sansWidth(label), 0);
    const free = (labels: readonly string[]): number =>
      (room.width - letters(labels) - GAP * (labels.length - 1)) / 2 / labels.length;
    const short = names.map((name) => SHORT[name] ?? name);
    const versioned = (labels: readonly string[]): string[] =>
      labels.map((label) =>
        apiServerVersion && label.endsWith('apiserver') ? `${label} ${apiServerVersion}` : label,
      );
    const labels =
      [versioned(names), versioned(short), names].find((each) => free(each) >= PAD.least) ?? short;
    const pad = Math.min(PAD.most, free(labels));
    if (pad < 2) return [];
    const span = letters(labels) + 2 * pad * labels.length + GAP * (labels.length - 1);
    let x = room.x + (room.width - span) / 2;
    return names.flatMap((name, index): ComponentGlyph[] => {
      const label = labels[index] as string;
      const width = sansWidth(label) + 2 * pad;
      const box = { x, y: room.y + (row + 0.5) * step - height / 2, width, height };
      x += width + GAP;
      const component = known.find((each) => each.name === name);
      if (component === undefined) return [];
      const shape = name === 'kube-apiserver' ? 'hub' : name === 'etcd' ? 'store' : 'plain';
      return [{ key: componentKey(machine, name), box, shape, label, component }];
    });
  });
}

/** The width of a daemon without a label. */
const DOT = { usual: 14, least: 6 };

/** Daemons that are labelled even when they are running and the machine is collapsed. */
const ALWAYS_NAMED: readonly string[] = [
  'kubelet',
  'kube-proxy',
  'borgmaster',
  'borglet',
  'cloud-controller-manager',
  'cluster-autoscaler',
];

/** Lays the daemons out in a row. Those without room for a label become dots. */
export function placeDaemons(
  machine: string,
  components: readonly ComponentView[],
  footer: Box,
  isOpen: boolean,
): ComponentGlyph[] {
  const daemons = components.toSorted((a, b) => rank(a.name) - rank(b.name));
  const namedWidth = (name: string): number => sansWidth(name) + 10;
  const isUrgent = ({ name, isRunning }: ComponentView): boolean =>
    name === 'kubelet' || name === 'borgmaster' || !isRunning;
  let spare = footer.width - DOT.least * daemons.length;
  const named = new Set<string>();
  for (const each of daemons.toSorted((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)))) {
    const need = namedWidth(each.name) - DOT.least;
    if (need > spare || !(isOpen || !each.isRunning || ALWAYS_NAMED.includes(each.name))) continue;
    spare -= need;
    named.add(each.name);
  }
  const dot = Math.min(DOT.usual, DOT.least + spare / (daemons.length - named.size));
  let x = footer.x;
  return daemons.map((component) => {
    const { name } = component;
    const width = named.has(name) ? namedWidth(name) : dot;
    const box = { x, y: footer.y, width, height: PILL_HEIGHT };
    x += width;
    const label = named.has(name) ? name : '';
    return { key: componentKey(machine, name), box, shape: 'pill', label, component };
  });
}
