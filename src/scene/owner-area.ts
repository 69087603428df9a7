/**
 * Lays out the owner area above the machines: a table of owners, Services and cards. Each column is
 * as wide as its names need, and the gaps between columns are free for lines.
 */
import type { CardView } from '../worker/protocol.ts';
import type { OwnerArea } from './frame.ts';
import type { Box } from './geometry.ts';
import { tileWidth, type Tile } from './tile-text.ts';
import { isAddOn } from './text.ts';
import { serviceHues, type Workload, type Workloads } from './workloads.ts';

export interface OwnerStyle {
  readonly rows: number;
  readonly isCompact: boolean;
  /** A Deployment stands for its ReplicaSets while it has at most this many. 0 shows all. */
  readonly folded: number;
}

const SPACING = {
  full: { height: 38, gapX: 12, gapY: 10 },
  compact: { height: 30, gapX: 6, gapY: 6 },
};
const spacingOf = ({ isCompact }: OwnerStyle) => SPACING[isCompact ? 'compact' : 'full'];

export function ownerAreaHeight(style: OwnerStyle): number {
  const { height, gapY } = spacingOf(style);
  return style.rows * (height + gapY) - gapY;
}

/** The width of the note that counts and expands the objects without room. */
const MORE = 34;
/** A column grows by at most this much, which makes room for notes and whole hashes. */
const GROWTH = 48;
/** Columns do not grow into this width, so that an unscheduled Pod does not move them. */
const KEPT_FREE = 190;

/** The kinds of objects that are hidden for lack of room, from the first to the last. Hiding what is folded loses nothing. */
const LOSSES = ['nothing', 'add-ons', 'cards', 'workloads'] as const;
export type Loss = (typeof LOSSES)[number];

/** Objects above each other, from the top. An undefined cell stays empty. */
interface Stack {
  readonly cells: readonly (Tile | undefined)[];
  readonly loss: Loss;
  /** Whether it has to start a column, to be level with its neighbour. */
  readonly isTop?: boolean;
}

export interface OwnerTable {
  readonly style: OwnerStyle;
  readonly columns: readonly { readonly cells: Stack['cells']; readonly width: number }[];
  readonly width: number;
  readonly hidden: number;
  readonly loss: Loss;
}

const isCard = (tile: Tile | undefined): tile is CardView =>
  tile !== undefined && !('wanted' in tile) && !('ports' in tile);

/** Cuts a chain of related objects into stacks, from its end. */
function cut(cells: Stack['cells'], rows: number, loss: Loss): Stack[] {
  if (cells.length <= rows) return cells.length > 0 ? [{ cells, loss }] : [];
  return [...cut(cells.slice(0, -rows), rows, loss), { cells: cells.slice(-rows), loss }].map(
    (stack) => ({ ...stack, isTop: true }),
  );
}

/** Returns a workload's stacks: its cards, its owners, then each Service below its Ingresses. */
function stacksOf(
  { top, children, services, cards }: Workload,
  { rows, folded }: OwnerStyle,
  isFolded: Workloads['isFolded'],
): Stack[] {
  const isOwn = !isAddOn((top ?? services[0]?.service ?? cards[0]?.[0])?.namespace ?? '');
  // An add-on's namespace may hold the user's cards, such as a GitRepository.
  const program = top ?? services[0]?.service;
  const loss = isOwn ? 'workloads' : program && isFolded(program) ? 'nothing' : 'add-ons';
  const served = services.map(({ service, routes }): Tile[] => [...routes, service]);
  const [first, ...others] = children;
  let owners: Stack['cells'][] = [];
  if (top !== undefined) {
    // The cell below a Deployment is kept for its ReplicaSet.
    const isParent = first !== undefined || (rows > 1 && /^(Deployment|CronJob)$/.test(top.kind));
    owners =
      folded > others.length
        ? [[...(served.shift() ?? []), top]]
        : [
            isParent ? [top, first] : [top],
            ...others.map((each) => (rows > 1 ? [undefined, each] : [each])),
          ];
  }
  const chains = cards.map((chain) => cut(chain, rows, isOwn ? 'cards' : loss));
  // Without a Service, there is room next to the owner on both sides.
  const after = chains.splice(
    0,
    services.length === 0 && cards.flat().length > rows ? chains.length >> 1 : 0,
  );
  return [
    ...chains.flat(),
    ...[...owners, ...served].flatMap((chain) => cut(chain, rows, loss)),
    ...after.reverse().flat(),
  ];
}

function columnsOf(
  stacks: readonly Stack[],
  style: OwnerStyle,
  widthOf: (tile: Tile | undefined) => number,
): OwnerTable['columns'] {
  const columns: (Tile | undefined)[][] = [];
  for (const { cells, isTop } of stacks) {
    const last = columns.at(-1) ?? [];
    const mayShare = style.folded > 0 || style.rows > 2 || [...last, ...cells].every(isCard);
    if (last.length > 0 && mayShare && !isTop && last.length + cells.length <= style.rows)
      last.push(...cells);
    else columns.push([...cells]);
  }
  return columns.map((cells) => ({ cells, width: Math.max(...cells.map(widthOf)) }));
}

/** Returns what stays of a workload among many: its owners, and the ways to it from outside. */
function briefStacksOf(
  workload: Workload,
  style: OwnerStyle,
  isFolded: Workloads['isFolded'],
): Stack[] {
  const { top, services, cards } = workload;
  const kept = services.filter(
    ({ service, routes }) =>
      !top || routes.length > 0 || /^(LoadBalancer|NodePort)$/.test(service.type),
  );
  const brief = { ...workload, services: kept, cards: [] };
  const folded = [
    ...services.flatMap((each) => (kept.includes(each) ? [] : each.service)),
    ...cards.flat(),
  ];
  return [
    ...stacksOf(brief, { ...style, folded: Math.max(1, style.folded) }, isFolded),
    ...folded.map((tile): Stack => ({ cells: [tile], loss: 'nothing' })),
  ];
}

/** Arranges the objects in columns, and hides the least important until the rest fit a width. */
export function planOwnerArea(
  { workloads, isFolded, isBrief }: Workloads,
  style: OwnerStyle,
  room: number,
): OwnerTable {
  const stacks = workloads.flatMap((workload) =>
    (isBrief ? briefStacksOf : stacksOf)(workload, style, isFolded),
  );
  const widths = new Map(
    stacks.flatMap(({ cells }) =>
      cells.map((tile) => [tile, tile ? tileWidth(tile, style.isCompact) : 0] as const),
    ),
  );
  const ranked = stacks.toSorted((a, b) => LOSSES.indexOf(b.loss) - LOSSES.indexOf(a.loss));
  const { gapX } = spacingOf(style);
  const tableOf = (count: number): OwnerTable => {
    const shown = new Set(ranked.slice(0, count));
    const columns = columnsOf(
      stacks.filter((each) => shown.has(each)),
      isBrief ? { ...style, folded: 1 } : style,
      (tile) => widths.get(tile) ?? 0,
    );
    const hidden = ranked.slice(count).flatMap(({ cells }) => cells.filter(Boolean)).length;
    const span = columns.reduce((sum, { width }) => sum + width + gapX, -gapX);
    const width = Math.max(0, span) + (hidden > 0 ? MORE : 0);
    return { style, columns, width, hidden, loss: ranked[count]?.loss ?? 'nothing' };
  };
  const unfolded = stacks.filter(({ loss }) => loss !== 'nothing').length;
  const whole = tableOf(unfolded);
  if (whole.width <= room) return whole;
  let [fitting, tooMany] = [0, unfolded];
  while (tooMany - fitting > 1) {
    const count = (fitting + tooMany) >> 1;
    if (tableOf(count).width <= room) fitting = count;
    else tooMany = count;
  }
  return tableOf(fitting);
}

/** Returns the table with the fewest rows that shows every object, or else with all of them in a column. */
export function planExpanded(items: Workloads, room: number): OwnerTable {
  for (let rows = 2; ; rows += Math.ceil(rows / 4)) {
    const table = planOwnerArea(
      { ...items, isFolded: () => false, isBrief: false },
      { rows, isCompact: true, folded: 0 },
      Infinity,
    );
    const width = table.width + MORE;
    if (width <= room || table.columns.length < 2) return { ...table, width };
  }
}

export interface OwnerPlacement {
  readonly area: Box;
  /** The x at which the table is centred, as far as the area allows. */
  readonly centre: number;
  /** The width on the left that unscheduled Pods need. */
  readonly reserved: number;
  readonly isExpanded: boolean;
  /** The word for revisions that are scaled to zero. */
  readonly oldWord: string;
}

export function placeOwnerArea(
  { style, columns, width: least, hidden }: OwnerTable,
  items: Workloads,
  { area, centre, reserved, isExpanded, oldWord }: OwnerPlacement,
): OwnerArea {
  const { height, gapX, gapY } = spacingOf(style);
  const spare = Math.max(0, area.width - least - Math.max(reserved, KEPT_FREE));
  const growth = Math.min(GROWTH, spare / Math.max(1, columns.length));
  const span = least + growth * columns.length;
  const left = Math.max(area.x + reserved, Math.min(area.x + area.width - span, centre - span / 2));
  const placed: OwnerArea = { owners: [], services: [], cards: [], notes: [], left };
  const hues = serviceHues(items.services);
  let x = left;
  columns.forEach(({ cells, width: needed }, index) => {
    const width = needed + growth;
    // Owners and Services stay low, where their lines to Pods start.
    const first = cells.every(isCard) ? 0 : style.rows - cells.length;
    cells.forEach((tile, row) => {
      if (tile === undefined) return;
      const [key, box] = [
        tile.uid,
        { x, y: area.y + (first + row) * (height + gapY), width, height },
      ];
      if ('ports' in tile)
        placed.services.push({ key, box, service: tile, hue: hues.get(key) ?? 0 });
      else if ('wanted' in tile) {
        const count = items.oldRevisions.get(key) ?? 0;
        const next = columns[index + 1];
        // A Deployment stands between its first two ReplicaSets.
        if (style.rows === 2 && first + row === 0 && next && next.cells[0] === undefined)
          box.x += (next.width + growth + gapX) / 2;
        placed.owners.push({ key, box, owner: tile, old: count > 0 ? `+${count} ${oldWord}` : '' });
      } else placed.cards.push({ key, box, card: tile });
    });
    x += width + gapX;
  });
  if (hidden > 0 || isExpanded) {
    const at = { x: left + span - MORE + 10, y: area.y + height / 2 + 4 };
    placed.notes.push({
      key: 'more/floats',
      at,
      text: `+${hidden}`,
      folds: 'floats',
      isOpen: isExpanded,
    });
  }
  return placed;
}
