/**
 * Composes the frame of a world with several clusters. Those with nodes are side by side, or stacked
 * in a narrow view. Karmada's control plane is above them.
 */
import { focusOf, highlightOf, placesOf, portsOf, wiresOf } from '../compose.ts';
import type { Frame, Viewport, ViewState } from '../frame.ts';
import type { Box } from '../geometry.ts';
import { type MachineBox, machineBoxOf } from '../machine-boxes.ts';
import { occupancyOf, placeMachineContents } from '../machine-contents.ts';
import type { SceneModel } from '../model.ts';
import { podFaces } from '../pod-face.ts';
import { CABLE, type ClusterPart, type Glyphs, PADDING, RISER_X } from './cluster-part.ts';
import { composeKarmada, KARMADA_HEIGHTS, karmadaSizes } from './karmada-part.ts';
import { memberLinks } from './member-links.ts';
import { composeMember, MEMBER_SIZES } from './member-part.ts';
import type { ClustersMessages } from './messages.ts';
import { outlineFigures } from './outlines.ts';
import { type ClusterModel, splitByCluster } from './split.ts';

/** The space between outlines: side by side, stacked, and below Karmada's, where the links run. */
const GAP = { beside: 16, stacked: 24, links: 34 };
const MARGIN = 18;
const BOTTOM_MARGIN = 10;
const LAPTOP = { width: 124, height: 132, flat: 34 };
/** The height that a flat laptop takes above the clusters, with its cable. */
const LAPTOP_ROW = LAPTOP.flat + CABLE + 18;
/** The scene may be this many times as large as the view before details are left out. */
const MAX_SHRINKING = 1.01;
/** A view narrower than this may stack the clusters. */
const STACKED = 700;

interface Arrangement {
  /** The size of the scene. It is larger than the view if the clusters would not fit. */
  readonly width: number;
  readonly height: number;
  readonly isStacked: boolean;
  /** Whether the laptop is in a flat row above the clusters, and not left of them. */
  readonly hasLaptopRow: boolean;
  readonly karmadaRows: 1 | 2;
}

export function composeClusters(
  model: SceneModel,
  viewport: Viewport,
  viewState: ViewState,
  messages: ClustersMessages,
): Frame {
  const clusters = splitByCluster(model);
  const nodeless = clusters.find(({ isNodeless }) => isNodeless);
  const others = clusters.filter((cluster) => cluster !== nodeless);
  const arrangement = arrange(viewport, others.length, nodeless);
  const { width, height, isStacked, hasLaptopRow } = arrangement;
  const y = MARGIN + (hasLaptopRow ? LAPTOP_ROW - 8 : 0);
  const whole = { x: MARGIN, y, width: width - 2 * MARGIN, height: height - BOTTOM_MARGIN - y };
  const aside = hasLaptopRow ? 0 : LAPTOP.width + GAP.beside;
  const besideLaptop = { ...whole, x: whole.x + aside, width: whole.width - aside };
  const karmada =
    nodeless && composeKarmada(nodeless, besideLaptop, viewState, arrangement.karmadaRows);
  const taken = karmada ? karmada.outline.height + GAP.links : 0;
  const area = karmada ? { ...whole, y: y + taken, height: whole.height - taken } : besideLaptop;
  const members = (isStacked ? stack : spread)(others, area, viewport, viewState);
  const parts = [...(karmada ? [karmada] : []), ...members];
  const laptops = placeLaptops(model, hasLaptopRow, parts[0]?.machineBoxes[0]?.trunkY ?? y);
  const machineBoxes = [...laptops, ...parts.flatMap((part) => part.machineBoxes)];
  const links = members.map(
    (member, index) =>
      karmada && memberLinks(karmada, member, members, !isStacked || index === 0, messages),
  );
  const context = laptops[0]?.machine.context;
  const outlines = parts.map((part) =>
    outlineFigures(part, links[members.indexOf(part)]?.isLost === true, context, messages),
  );
  const clusterFigures = [
    ...outlines.map(({ outline }) => outline),
    ...links.flatMap((each) => each?.lines ?? []),
    ...outlines.map(({ labels }) => labels),
    ...links.flatMap((each) => each?.tags ?? []),
  ];
  const occupancy = occupancyOf(model, viewState, podFaces(model, new Map(), ''));
  const glyphs = joinParts([
    placeMachineContents(laptops, { model, occupancy, viewport, viewState }),
    ...parts.map((part) => part.glyphs),
  ]);
  const places = placesOf(glyphs);
  for (const { key, box } of [...(glyphs.figures ?? []), ...clusterFigures])
    if (box) places.set(key, box);
  const plain: Frame = {
    ...glyphs,
    clusters: clusterFigures,
    bounds: {
      x: 0,
      y: 0,
      width: Math.max(...parts.map(({ outline }) => outline.x + outline.width + MARGIN)),
      height: Math.max(...parts.map(({ outline }) => outline.y + outline.height + BOTTOM_MARGIN)),
    },
    wires: wiresOf(machineBoxes),
    ports: portsOf(machineBoxes),
    places,
    focus: [],
    highlighted: highlightOf(viewState, model),
  };
  return { ...plain, focus: focusOf(plain.places, viewState, model) };
}

/** Returns the first arrangement that is easy to read in the view, or else the one that shrinks least. */
function arrange(
  { width, height }: Viewport,
  members: number,
  nodeless: ClusterModel | undefined,
): Arrangement {
  const hasKarmada = nodeless !== undefined;
  const sizes = nodeless ? karmadaSizes(nodeless) : [];
  const sized = (
    size: 'roomy' | 'tight',
    isStacked: boolean,
    hasLaptopRow: boolean,
  ): Arrangement => {
    const [across, down] = isStacked ? [1, members] : [members, 1];
    const leastWidth =
      2 * MARGIN +
      across * (MEMBER_SIZES[size].width + GAP.beside) +
      (hasLaptopRow || hasKarmada ? -GAP.beside : LAPTOP.width);
    const heightWith = (karmada: number): number =>
      MARGIN +
      (hasLaptopRow ? LAPTOP_ROW - 8 : 0) +
      (hasKarmada ? karmada + GAP.links : 0) +
      down * (MEMBER_SIZES[size].height + GAP.stacked) -
      GAP.stacked +
      BOTTOM_MARGIN;
    const least = Math.max(1, leastWidth / width, heightWith(KARMADA_HEIGHTS[size]) / height);
    const beside = 2 * MARGIN + (hasLaptopRow ? 0 : LAPTOP.width + GAP.beside);
    // If Karmada's objects would wrap, a wider scene may have to shrink less than a taller one.
    const wraps = sizes.some((each) => beside + each.width > width * least);
    const factors = sizes.map((each) =>
      Math.max(least, (beside + each.width) / width, heightWith(each.height) / height),
    );
    const factor = wraps ? Math.min(...factors) : least;
    const karmadaRows = heightWith(KARMADA_HEIGHTS.roomy) <= height * factor + 1 ? 2 : 1;
    return { width: width * factor, height: height * factor, isStacked, hasLaptopRow, karmadaRows };
  };
  const all = (['roomy', 'tight'] as const).flatMap((size) =>
    [
      ...(width < STACKED ? [sized(size, true, true)] : []),
      sized(size, false, false),
      sized(size, false, true),
    ].toSorted((a, b) => a.width - b.width),
  );
  const [best] = all.toSorted((a, b) => a.width - b.width);
  return all.find((each) => each.width <= width * MAX_SHRINKING) ?? (best as Arrangement);
}

/** Places clusters side by side. */
function spread(
  clusters: readonly ClusterModel[],
  area: Box,
  viewport: Viewport,
  viewState: ViewState,
): ClusterPart[] {
  const width = (area.width + GAP.beside) / clusters.length - GAP.beside;
  return clusters.map((cluster, index) =>
    composeMember(
      cluster,
      { ...area, x: area.x + index * (width + GAP.beside), width },
      viewport,
      viewState,
    ),
  );
}

function stack(
  clusters: readonly ClusterModel[],
  area: Box,
  viewport: Viewport,
  viewState: ViewState,
): ClusterPart[] {
  const height = (area.height + GAP.stacked) / clusters.length - GAP.stacked;
  let { y } = area;
  return clusters.map((cluster) => {
    const part = composeMember(cluster, { ...area, y, height }, viewport, viewState);
    y += part.outline.height + GAP.stacked;
    return part;
  });
}

/** Places the machines that belong to no cluster: in a flat row, or left of the first cluster. */
function placeLaptops(model: SceneModel, isFlat: boolean, trunkY: number): MachineBox[] {
  const bottom = isFlat ? MARGIN - 8 + LAPTOP.flat : trunkY - CABLE;
  const height = isFlat ? LAPTOP.flat : Math.min(LAPTOP.height, bottom - MARGIN + 8);
  const machines = [...model.machines.values()].filter(({ cluster }) => cluster === undefined);
  return machines.map((machine, index) => {
    const x = MARGIN + index * (LAPTOP.width + PADDING.side);
    const box = { x, y: bottom - height, width: LAPTOP.width, height };
    return { ...machineBoxOf(machine, box, bottom + CABLE), riserX: RISER_X };
  });
}

function joinParts(parts: readonly Partial<Glyphs>[]): Glyphs {
  const all = <Name extends keyof Glyphs>(name: Name) =>
    parts.flatMap((part): readonly unknown[] => part[name] ?? []) as NonNullable<Glyphs[Name]>;
  return {
    machines: all('machines'),
    components: all('components'),
    pods: all('pods'),
    groups: all('groups'),
    dots: all('dots'),
    owners: all('owners'),
    services: all('services'),
    cards: all('cards'),
    lines: all('lines'),
    notes: all('notes'),
    figures: all('figures'),
  };
}
