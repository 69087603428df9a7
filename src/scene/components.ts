/** Places of the components inside a tank: those of the control plane, daemons along the floor. */
import type { ComponentView } from '../worker/protocol.ts';
import type { ComponentGlyph } from './frame.ts';
import { componentKey, isLow } from './frame.ts';
import type { Box } from './geometry.ts';
import type { Tank } from './tanks.ts';
import { sansWidth } from './text.ts';

/** Who asks the API server above it, what it keeps below. */
const DEEP = [['kube-scheduler', 'kube-controller-manager'], ['kube-apiserver'], ['etcd']] as const;
/** In less height than `FLAT`. */
const SHALLOW = [DEEP[0], [DEEP[1][0], DEEP[2][0]]] as const;
const FLAT = 96;
const CONTROL_PLANE: readonly string[] = DEEP.flat();

export const PILL_HEIGHT = 20;

/** @param isOpen whether one looks into the machine: then everything says its name. */
export function placeComponents(
  tank: Tank,
  room: Box,
  floor: Box,
  isOpen: boolean,
): ComponentGlyph[] {
  if (tank.detail !== 'full') return [];
  const { components, name, role } = tank.machine;
  const isControlPlane = (each: ComponentView) =>
    role === 'control-plane' && CONTROL_PLANE.includes(each.name);
  const daemons = components.filter((each) => !isControlPlane(each));
  return [
    ...controlPlaneOf(name, components.filter(isControlPlane), room),
    ...(isLow(tank.box) ? [] : pills(name, daemons, floor, isOpen)),
  ];
}

const DAEMONS = ['kubelet', 'kube-proxy', 'containerd', 'flanneld'];

/** The daemon that one asks about most comes first, and so keeps its name longest. */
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
/** Beside a name, within its wall. */
const PAD = { least: 7, most: 14 };

function controlPlaneOf(
  machine: string,
  known: readonly ComponentView[],
  room: Box,
): ComponentGlyph[] {
  const rows = room.height < FLAT ? SHALLOW : DEEP;
  const step = room.height / rows.length;
  const height = Math.min(28, step - 6);
  return rows.flatMap((names, row) => {
    const letters = (labels: readonly string[]): number =>
      labels.reduce((sum, label) => sum + sansWidth(label), 0);
    const free = (labels: readonly string[]): number =>
      (room.width - letters(labels) - GAP * (labels.length - 1)) / 2 / labels.length;
    const isWhole = free(names) >= PAD.least;
    const labels = isWhole ? names : names.map((name) => SHORT[name] ?? name);
    const pad = Math.min(PAD.most, free(labels));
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

const DOT = 14;

/** Daemons that are named even while they run and the machine is not unfolded. */
const ALWAYS_NAMED: readonly string[] = ['kubelet', 'kube-proxy'];

/** Lays the daemons out in a row. As far as there is room they have names; the others are dots. */
export function pills(
  machine: string,
  components: readonly ComponentView[],
  floor: Box,
  isOpen: boolean,
): ComponentGlyph[] {
  const daemons = components.toSorted((a, b) => rank(a.name) - rank(b.name));
  const namedWidth = (name: string): number => sansWidth(name) + 10;
  const isUrgent = ({ name, isRunning }: ComponentView): boolean =>
    name === 'kubelet' || !isRunning;
  let spare = floor.width - DOT * daemons.length;
  const named = new Set<string>();
  for (const each of daemons.toSorted((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)))) {
    const need = namedWidth(each.name) - DOT;
    if (need > spare || !(isOpen || !each.isRunning || ALWAYS_NAMED.includes(each.name))) continue;
    spare -= need;
    named.add(each.name);
  }
  let x = floor.x;
  return daemons.map((component) => {
    const { name } = component;
    const width = named.has(name) ? namedWidth(name) : Math.min(DOT, floor.width / daemons.length);
    const box = { x, y: floor.y, width, height: PILL_HEIGHT };
    x += width;
    const label = named.has(name) ? name : '';
    return { key: componentKey(machine, name), box, shape: 'pill', label, component };
  });
}
