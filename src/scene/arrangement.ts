/**
 * Chooses the layout from the contents. Each way to save room has a cost, and the cheapest
 * combination in which everything fits is used. Idle machinery is cheap, owners cost more, and the
 * text on Pods costs most.
 */
import type { MachineView, PodView } from '../worker/protocol.ts';
import type { Choice, Viewport, ViewState } from './frame.ts';
import type { Box } from './geometry.ts';
import {
  type MachineBox,
  type Machinery,
  MANY_NODES,
  type Needs,
  placeInGrid,
  placeMachines,
  sortMachines,
} from './machine-boxes.ts';
import { lacksComponents, neededWidth, type Occupancy } from './machine-contents.ts';
import type { SceneModel } from './model.ts';
import {
  type Loss,
  ownerAreaHeight,
  type OwnerStyle,
  type OwnerTable,
  planExpanded,
  planOwnerArea,
} from './owner-area.ts';
import { MAX_PENDING, NOTE_WIDTH, type PendingPlan, planPending } from './pending-pods.ts';
import { DENSE, LARGE, MEDIUM, type PodForm, TWO_LABELS, UNLABELLED } from './pod-face.ts';
import { gridWidth } from './pod-grid.ts';
import type { Workloads } from './workloads.ts';

type Priced<T> = readonly (readonly [option: T, cost: number])[];

const MACHINERY: Priced<Machinery | 'grid'> = [
  ['whole', 0],
  ['column', 2],
  ['strip', 5],
  ['thin', 7],
  ['busy-only', 16],
  ['grid', 30],
];
const NODE_ROWS: Priced<number> = [
  [1, 0],
  [2, 25],
  [3, 28],
];
const compact = (rows: number, folded = 0): OwnerStyle => ({ rows, isCompact: true, folded });
const OWNER_STYLES: Priced<OwnerStyle> = [
  [{ rows: 2, isCompact: false, folded: 0 }, 0],
  [compact(2), 6],
  [compact(1), 10],
  [compact(3), 11],
  [compact(2, 1), 15],
  [compact(1, 1), 17],
  [compact(3, 1), 18],
  [compact(4, 1), 20],
  [compact(2, Infinity), 60],
  [compact(1, Infinity), 62],
];
const LOSS_COSTS: Readonly<Record<Loss, number>> = {
  nothing: 0,
  'add-ons': 14,
  cards: 40,
  workloads: 170,
};
/** Without a form, each node shows what it has room for, down to dots. */
const POD_FORMS: Priced<PodForm | undefined> = [
  [LARGE, 0],
  [MEDIUM, 4],
  [DENSE, 16],
  [TWO_LABELS, 100],
  [UNLABELLED, 220],
  [undefined, 300],
];
const COSTS = {
  /** Unscheduled Pods stand in a lane between the machines, or some are only counted. */
  lane: 8,
  hiddenPending: 240,
  /** The control plane has no room for its components. */
  unnamed: 14,
  /** A few Pods are only dots, because their machine's box is small. */
  dots: 300,
  /** The overlay's own layout or its figures give way. */
  overlay: 45,
  /** The last choice is kept unless another is cheaper by more than this. */
  change: 25,
};

/** The space around the scene. */
export const EDGE = { side: 10, top: 8 };
/** The least height of the machines with their cables. A lower view is scaled down. */
const MIN_MACHINES_HEIGHT = 84;
/** The height above the machines for the overlay's figures: a share of the view, within limits. */
const FIGURES = { least: 108, most: 156, share: 0.4 };

export interface Contents extends Occupancy {
  readonly model: SceneModel;
  readonly items: Workloads;
  readonly waiting: readonly PodView[];
  readonly isIdle: boolean;
}

export interface Arrangement {
  readonly choice: Choice;
  readonly cost: number;
  readonly form: PodForm | undefined;
  readonly machineBoxes: readonly MachineBox[];
  /** The space above the machines, and its part above the workers. */
  readonly above: Box;
  readonly workers: Box;
  /** The room for the table. Undefined if the overlay's figures take all of it. */
  readonly ownerArea: Box | undefined;
  readonly table: OwnerTable;
  readonly pending: PendingPlan;
  /** The room for unscheduled Pods, if they are not beside the owners. */
  readonly lane: Box | undefined;
  readonly zones: ReadonlyMap<string, Box> | undefined;
}

/** Every combination of the options, cheapest first. */
const CHOICES = MACHINERY.flatMap(([kind, a], machinery) =>
  NODE_ROWS.slice(0, kind === 'grid' ? 1 : undefined).flatMap(([, b], nodeRows) =>
    OWNER_STYLES.flatMap(([, c], owners) =>
      POD_FORMS.map(([, d], pods): Choice => ({
        machinery,
        nodeRows,
        owners,
        pods,
        cost: a + b + c + d,
      })),
    ),
  ),
).sort((a, b) => a.cost - b.cost);

const optionOf = <T>(options: Priced<T>, index: number): T => options[index]?.[0] as T;

const CROWD_CHOICES = CHOICES.filter(({ pods }) => optionOf(POD_FORMS, pods) === undefined);

export function arrange(contents: Contents, viewport: Viewport, viewState: ViewState): Arrangement {
  const planner = new Planner(contents, viewport, viewState);
  let best: Arrangement | undefined;
  for (const choice of contents.isCrowd ? CROWD_CHOICES : CHOICES) {
    const limit = best?.cost ?? Infinity;
    if (choice.cost >= limit) break;
    const found = planner.attempt(choice, limit);
    if (found !== undefined && found.cost < limit) best = found;
  }
  // A grid of machines with Pods in no particular form always fits.
  const cheapest = best as Arrangement;
  const limit = cheapest.cost + COSTS.change;
  const kept = viewState.kept && planner.attempt(viewState.kept, limit);
  return kept && kept.cost < limit ? kept : cheapest;
}

function cached<T>(cache: Map<string, T>, key: string, compute: () => T): T {
  if (!cache.has(key)) cache.set(key, compute());
  return cache.get(key) as T;
}

/** Tries choices on one state of the cluster, and remembers the measurements that they share. */
class Planner {
  readonly #contents: Contents;
  readonly #viewState: ViewState;
  readonly #machines: readonly MachineView[];
  readonly #whole: Box;
  readonly #hasFigures: boolean;
  readonly #hasOwnLayout: boolean;
  readonly #tables = new Map<string, OwnerTable>();
  readonly #widths = new Map<string, number>();
  readonly #pending = new Map<string, PendingPlan>();

  constructor(contents: Contents, { width, height, origin }: Viewport, viewState: ViewState) {
    this.#contents = contents;
    this.#viewState = viewState;
    this.#machines = sortMachines(contents.model.machines.values());
    this.#whole = {
      x: EDGE.side,
      y: EDGE.top,
      ...origin,
      width: width - 2 * EDGE.side,
      height: height - EDGE.top,
    };
    const { overlay } = viewState;
    this.#hasFigures = overlay?.hasFigures?.(contents.model, contents.isIdle, viewState) === true;
    this.#hasOwnLayout = overlay?.placeMachines(this.#machines, this.#whole, false) !== undefined;
  }

  /** Returns the arrangement for a choice, or undefined if it does not fit or cannot cost less than `limit`. */
  attempt(choice: Choice, limit: number): Arrangement | undefined {
    const { waiting, isCrowd } = this.#contents;
    const needsGrid =
      !this.#hasOwnLayout &&
      !this.#viewState.overlay?.placeNodes &&
      this.#machines.length > MANY_NODES + 1;
    if (needsGrid && optionOf(MACHINERY, choice.machinery) !== 'grid') return undefined;
    if (isCrowd && optionOf(POD_FORMS, choice.pods) !== undefined) return undefined;
    if (choice.cost + lossCost(this.#tableOf(choice, this.#whole.width)) >= limit) return undefined;
    const beside = this.#place(choice, false);
    if (!beside?.pending.hidden || waiting.length > MAX_PENDING) return beside;
    return this.#place(choice, true) ?? beside;
  }

  #tableOf({ owners }: Choice, width: number): OwnerTable {
    const { items } = this.#contents;
    if (this.#viewState.expanded.has('floats'))
      return cached(this.#tables, `${width}`, () => planExpanded(items, width));
    return cached(this.#tables, `${owners} ${width}`, () =>
      planOwnerArea(items, optionOf(OWNER_STYLES, owners), width),
    );
  }

  /** Divides the height between the owners, with the gap for their lines, and the machines. */
  #divide(choice: Choice): { above: Box; below: Box } {
    const whole = this.#whole;
    const usual = optionOf(OWNER_STYLES, choice.owners);
    const gap =
      optionOf(POD_FORMS, choice.pods)?.isRoomy === false
        ? 13
        : Math.max(18, Math.min(44, whole.height * 0.07));
    const figures = this.#hasFigures
      ? Math.max(FIGURES.least, Math.min(FIGURES.most, whole.height * FIGURES.share))
      : 0;
    const heightOf = (style: OwnerStyle): number =>
      Math.round(Math.max(figures, ownerAreaHeight(style) + gap));
    const height = heightOf(this.#tableOf(choice, whole.width).style);
    // An expanded table makes the scene taller.
    const rest = whole.height - heightOf(usual);
    return { above: { ...whole, height }, below: { ...whole, y: whole.y + height, height: rest } };
  }

  #placeMachines(choice: Choice, area: Box, hasLane: boolean): ReturnType<typeof placeMachines> {
    const contents = this.#contents;
    const { overlay } = this.#viewState;
    const machinery = optionOf(MACHINERY, choice.machinery);
    const form = optionOf(POD_FORMS, choice.pods);
    const widthOf = (machine: MachineView, height: number, hasComponents: boolean): number =>
      cached(this.#widths, `${machine.name} ${choice.pods} ${height} ${hasComponents}`, () =>
        neededWidth(machine, { height, form, hasComponents }, contents, this.#viewState),
      );
    const isOwn = this.#hasOwnLayout && (machinery === 'whole' || overlay?.isOnlyLayout === true);
    const needs: Needs = {
      widthOf,
      placeNodes: overlay?.placeNodes,
      hasPods: ({ name }) => contents.shownOn(name).length > 0,
      laneWidth: (height) =>
        hasLane ? gridWidth(contents.waiting, form ?? UNLABELLED, height, contents.faceOf) : 0,
    };
    const rows = optionOf(NODE_ROWS, choice.nodeRows);
    if (!isOwn && machinery !== 'grid')
      return placeMachines(this.#machines, area, machinery, rows, needs);
    if (hasLane || choice.nodeRows > 0 || (!isOwn && form !== undefined)) return undefined;
    const zoned =
      needs.placeNodes &&
      placeMachines(this.#machines, area, 'thin', 1, { ...needs, isSmall: true });
    if (zoned) return zoned;
    // An overlay has two layouts, so the options in between would only repeat one.
    if (machinery !== 'whole' && machinery !== 'strip' && machinery !== 'grid') return undefined;
    const own = isOwn
      ? overlay?.placeMachines(this.#machines, area, machinery !== 'whole')
      : undefined;
    const machineBoxes = own ?? placeInGrid(this.#machines, area);
    const fits = ({ machine, box, detail }: MachineBox): boolean =>
      contents.shownOn(machine.name).length === 0 ||
      (detail === 'full' && widthOf(machine, box.height, false) <= box.width);
    return form === undefined || machineBoxes.every(fits) ? { machineBoxes } : undefined;
  }

  #place(choice: Choice, hasLane: boolean): Arrangement | undefined {
    const { model, isIdle, faceOf } = this.#contents;
    const { above, below } = this.#divide(choice);
    const area = { ...below, height: Math.max(MIN_MACHINES_HEIGHT, below.height) };
    const placed = this.#placeMachines(choice, area, hasLane);
    if (placed === undefined) return undefined;
    const { machineBoxes, lane, zones } = placed;
    const workers = spanOfWorkers(machineBoxes, above);
    const { overlay } = this.#viewState;
    const rooms = { ownerArea: above, workers, machineBoxes, isEmpty: isIdle };
    const room = this.#hasFigures ? overlay?.share(model, rooms, this.#viewState).ownerArea : above;
    const { width } = room ?? above;
    const form = optionOf(POD_FORMS, choice.pods);
    const waiting = hasLane ? [] : this.#contents.waiting;
    const table = this.#tableOf(choice, width - (waiting.length > 0 ? NOTE_WIDTH : 0));
    const free = { width: width - table.width, height: ownerAreaHeight(table.style) };
    const pending = cached(
      this.#pending,
      `${choice.pods} ${free.width} ${free.height} ${hasLane}`,
      () => planPending(waiting, form ?? DENSE, free, faceOf),
    );
    const isPendingLost =
      waiting.length > MAX_PENDING ? pending.shown.length === 0 : pending.hidden > 0;
    const isOverlayLost =
      (this.#hasFigures || this.#hasOwnLayout) && !overlay?.isOnlyLayout && choice.machinery > 0;
    const hasDots =
      !this.#contents.isCrowd &&
      !this.#hasOwnLayout &&
      machineBoxes.some(
        ({ machine, detail }) =>
          detail !== 'full' && this.#contents.shownOn(machine.name).length > 0,
      );
    const bottom = Math.max(below.y, ...machineBoxes.map(({ trunkY }) => trunkY));
    const cost =
      choice.cost +
      lossCost(table) +
      (hasLane ? COSTS.lane : 0) +
      (isPendingLost ? (waiting.length > MAX_PENDING ? COSTS.change : COSTS.hiddenPending) : 0) +
      (machineBoxes.some(lacksComponents) ? COSTS.unnamed : 0) +
      (hasDots ? COSTS.dots : 0) +
      (isOverlayLost ? COSTS.overlay : 0) +
      // A scene that is taller than the view is scaled down, and all its text with it.
      10 * Math.max(0, bottom - below.y - below.height, area.height - below.height);
    const ownerArea = room && { ...room, height: free.height };
    return {
      choice,
      cost,
      form,
      machineBoxes,
      above,
      workers,
      ownerArea,
      table,
      pending,
      lane,
      zones,
    };
  }
}

const lossCost = ({ loss, hidden }: OwnerTable): number =>
  LOSS_COSTS[loss] + (loss === 'workloads' ? 6 : loss === 'cards' ? 3 : 0) * hidden;

/** Returns the part of an area that is above the workers. */
function spanOfWorkers(machineBoxes: readonly MachineBox[], area: Box): Box {
  const workers = machineBoxes.filter(({ machine }) => /worker|hollow/.test(machine.role));
  if (workers.length === 0) return area;
  const x = Math.min(...workers.map(({ box }) => box.x));
  return { ...area, x, width: Math.max(...workers.map(({ box }) => box.x + box.width)) - x };
}
