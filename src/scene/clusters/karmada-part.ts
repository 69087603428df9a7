/**
 * Composes Karmada's control plane: its machine, and beside it the resource templates, each above
 * its ResourceBinding and next to its policies. It has no nodes and no Pods.
 */
import type { CardView, MachineView, OwnerView, ServiceView } from '../../worker/protocol.ts';
import { linksOf } from '../cards/card-links.ts';
import { componentKey, type ComponentGlyph, machineKey, type ViewState } from '../frame.ts';
import type { Box } from '../geometry.ts';
import { controlPlaneLinks } from '../lines.ts';
import { type MachineBox, machineBoxOf } from '../machine-boxes.ts';
import type { SceneModel } from '../model.ts';
import { isOwnService, serviceHues } from '../workloads.ts';
import { isSystem, sansWidth } from '../text.ts';
import { CABLE, type ClusterPart, PADDING, RISER_X } from './cluster-part.ts';
import type { ClusterModel } from './split.ts';

const GAP = 14;
const CARD = { least: 104, most: 204, height: 36 };
/** The machine's width with and without its components. */
const MACHINE = { full: 200, mini: 64 };
/** An outline narrower than this has no room for the machine's components. */
const MIN_FULL_WIDTH = 600;
const TOP = 18;

const heightOf = (rows: number): number => rows * (CARD.height + GAP) - GAP;

/** The outline's height with each binding below its template, and with both in one row. */
export const KARMADA_HEIGHTS = {
  roomy: TOP + heightOf(2) + PADDING.bottom,
  tight: TOP + heightOf(1) + PADDING.bottom,
};

type View = OwnerView | ServiceView | CardView;
/** The objects of a column, from the top. */
type Column = readonly View[];

const widthOf = (columns: number, machine: number): number =>
  2 * PADDING.side + machine + columns * (CARD.least + GAP) + 1;

/** Returns the least size of the outline for each number of columns at which its objects can wrap. */
export function karmadaSizes({ model }: ClusterModel): Pick<Box, 'width' | 'height'>[] {
  const length = Math.max(1, columnsOf(model, 2).length);
  return Array.from({ length }, (_, index) => ({
    width: widthOf(index + 1, MACHINE.mini),
    height: TOP + heightOf(2 * Math.ceil(length / (index + 1))) + PADDING.bottom,
  }));
}

export function composeKarmada(
  cluster: ClusterModel,
  room: Box,
  viewState: ViewState,
  rows: 1 | 2,
): ClusterPart {
  const height = heightOf(rows);
  const { model } = cluster;
  const columns = columnsOf(model, rows);
  const fullWidth = Math.max(MIN_FULL_WIDTH, widthOf(columns.length, MACHINE.full));
  const detail: keyof typeof MACHINE = rows === 1 || room.width < fullWidth ? 'mini' : 'full';
  const corner = { x: room.x + PADDING.side, y: room.y + TOP };
  const machineBoxes = [...model.machines.values()].map((machine, index): MachineBox => {
    const width = MACHINE[detail];
    const box = { ...corner, x: corner.x + index * (width + GAP), width, height };
    return { ...machineBoxOf(machine, box, box.y + height + CABLE), detail, riserX: RISER_X };
  });
  const x = corner.x + machineBoxes.length * (MACHINE[detail] + GAP);
  const area = { ...corner, x, width: room.x + room.width - PADDING.side - x, height };
  // A row that wraps would separate a binding from its template.
  if (rows === 1 && columns.length > columnsIn(area))
    return composeKarmada(cluster, room, viewState, 2);
  const cells = placeColumns(columns, area);
  const components = machineBoxes.flatMap(({ machine, box }) =>
    detail === 'full' ? placeComponents(machine, box) : [],
  );
  const { messages } = viewState;
  const hues = serviceHues([...model.services.values()].filter(isOwnService));
  const glyphs = {
    machines: machineBoxes.map(({ machine, box }) => ({
      ...{ key: machineKey(machine.name), box, detail, machine, messages, facts: [] },
    })),
    components,
    owners: cells.flatMap(({ view, box }) =>
      'wanted' in view ? { key: view.uid, box, owner: view, old: '' } : [],
    ),
    services: cells.flatMap(({ view, box }) =>
      'ports' in view ? { key: view.uid, box, service: view, hue: hues.get(view.uid) ?? 0 } : [],
    ),
    cards: cells.flatMap(({ view, box }) =>
      model.cards.has(view.uid) ? { key: view.uid, box, card: view as CardView } : [],
    ),
    ...{ pods: [], groups: [], dots: [], notes: [] },
  } as const;
  const cardLines = viewState.cardArea?.lines(model, glyphs, viewState) ?? [];
  const bottom = Math.max(area.y + height, ...cells.map(({ box }) => box.y + box.height));
  return {
    ...cluster,
    outline: { ...room, height: bottom + PADDING.bottom - room.y },
    glyphs: { ...glyphs, lines: [...controlPlaneLinks(components), ...cardLines] },
    machineBoxes,
    vacancy: cells.length === 0 ? area : undefined,
  };
}

/** Orders the objects. Cluster objects are left out, because each is drawn on its member. */
function columnsOf(model: SceneModel, rows: number): Column[] {
  const stacked = (views: readonly View[]): Column[] =>
    views.flatMap((_, index) => (index % rows === 0 ? [views.slice(index, index + rows)] : []));
  const links = linksOf(model).filter(({ card }) => card.member === undefined);
  const left = new Set(links.map(({ card }) => card));
  /** Removes and returns the remaining cards that refer to an object: its bindings, or the others. */
  const take = ({ uid }: View, isBinding: boolean): CardView[] =>
    links
      .filter(({ card, ends }) => ends.includes(uid) && (card.targets !== undefined) === isBinding)
      .flatMap(({ card }) => (left.delete(card) ? card : []));
  const isBound = ({ uid }: CardView): boolean =>
    links.some(({ card, ends }) => card.targets !== undefined && ends.includes(uid));
  const templates: View[] = [
    ...[...model.owners.values()].filter(({ namespace }) => !isSystem(namespace)),
    ...[...model.services.values()].filter(isOwnService),
    ...[...left].filter((card) => isBound(card) && left.delete(card)),
  ];
  const columns = templates.flatMap((template) => [
    ...stacked(take(template, false)),
    ...stacked([template, ...take(template, true)]),
  ]);
  return [...columns, ...stacked([...left])];
}

const columnsIn = ({ width }: Box): number =>
  Math.max(1, Math.floor((width + GAP) / (CARD.least + GAP)));

/** Places the columns in an area. Those that do not fit continue below it. */
function placeColumns(columns: readonly Column[], area: Box): { view: View; box: Box }[] {
  const across = Math.min(columns.length, columnsIn(area));
  const width = Math.min(CARD.most, (area.width + GAP) / across - GAP);
  const span = across * (width + GAP) - GAP;
  // The members are centred below the whole scene, whose right edge is that of the area.
  const first = Math.max(area.x, (area.x + area.width - span) / 2 + width / 2);
  const left = Math.min(first, area.x + area.width - span);
  return columns.flatMap((column, index) =>
    column.map((view, row) => {
      const x = left + (index % across) * (width + GAP);
      const y =
        area.y + Math.floor(index / across) * (area.height + GAP) + row * (CARD.height + GAP);
      return { view, box: { x, y, width, height: CARD.height } };
    }),
  );
}

/** The rows of components: the API server's clients above it and etcd. */
const ROWS = [
  [/scheduler/, /controller-manager/],
  [/apiserver/, /etcd/],
];

function placeComponents({ name, components }: MachineView, box: Box): ComponentGlyph[] {
  const width = (box.width - 3 * 10) / 2;
  return ROWS.flatMap((patterns, row) =>
    patterns.flatMap((pattern, column): ComponentGlyph[] => {
      const component = components.findLast((each) => pattern.test(each.name));
      if (component === undefined) return [];
      const short = pattern.source.replace('controller-manager', 'controllers');
      const [x, y] = [box.x + 10 + column * (width + 10), box.y + 6 + row * 28];
      return [
        {
          key: componentKey(name, component.name),
          box: { x, y, width, height: 21 },
          shape: row === 0 ? 'plain' : column === 0 ? 'hub' : 'store',
          label: sansWidth(component.name) + 12 <= width ? component.name : short,
          component,
        },
      ];
    }),
  );
}
