/** Chooses the detail, arrangement and scale for a pane. Text never shrinks: what does not fit scrolls. */
import { arrange, type Arrangement, type Block, isRow, type SectionContent } from './arrange.ts';
import { type Detail, DETAILS, type DrawingStyle } from './detail.ts';
import type { Size } from './glyph.ts';
import type { GraphNode } from './graph.ts';

export interface Plan {
  readonly style: DrawingStyle;
  readonly isVertical: boolean;
  readonly block: Block;
  readonly scale: number;
  /** Whether settings and policies stand apart from their workloads, without lasting lines. */
  readonly isDetached: boolean;
}

export interface PlanRequest {
  readonly sections: readonly SectionContent[];
  readonly isDetached?: boolean;
  readonly room: Size;
  readonly maxScale: number;
  /** Whether to use the most detail even if the picture must then scroll. */
  readonly isDetailed: boolean;
  readonly allowsExtras: boolean;
  readonly slotCount: number;
  readonly measure: (style: DrawingStyle) => ReadonlyMap<GraphNode, Size>;
}

/** Up to this number of Pods keep their names even if the picture must then scroll. */
const ALWAYS_NAMED = { attached: 6, detached: 16 };
/** Above this number of nodes, fewer variants are tried. */
const MANY_NODES = 60;
/** Nodes that cover more than this share of the pane leave no room for gaps. */
const MAX_FILL = 0.75;
export const SCROLLBAR = 10;

interface Candidate {
  readonly style: DrawingStyle;
  readonly arrangement: Arrangement;
  readonly sizeOf: (node: GraphNode) => Size;
  readonly block: Block;
}

function candidatesOf(
  detail: Detail,
  { sections, room, measure, isDetailed, isDetached }: PlanRequest,
  isLarge: boolean,
): Candidate[] {
  const rows = Math.max(1, ...sections.map(({ components }) => components.filter(isRow).length));
  // Calls run down one table.
  const isOneTable =
    isDetached || sections.some(({ components }) => components.some(({ hasCaller }) => hasCaller));
  const tableCounts = new Set(isOneTable ? [1] : [1, 2, 3, rows].filter((count) => count <= rows));
  const candidates: Candidate[] = [];
  // Only the compact levels are worth trying for a picture that must scroll.
  const isOptional = detail.pods === 'name' && !isDetailed;
  const tried = new Set<number>();
  for (const podsPerRow of isLarge ? [3] : [3, 4, 6, 2, 1]) {
    const style = { ...detail, podsPerRow };
    const sizes = measure(style);
    const area = [...sizes.values()].reduce(
      (total, { width, height }) => total + width * height,
      0,
    );
    if (isOptional && area > MAX_FILL * room.width * room.height && tried.size === 0) break;
    if (tried.has(area)) continue;
    tried.add(area);
    const sizeOf = (node: GraphNode): Size => sizes.get(node) as Size;
    // Wrapping earlier lets a small picture grow.
    const shares = area < (room.width * room.height) / 3 ? [1, 0.8, 0.62] : [1];
    for (const isVertical of isOneTable ? [false] : [false, true])
      for (const tables of tableCounts)
        for (const share of shares) {
          if (share < 1 && (candidates.at(-1) as Candidate).block.width < room.width * share)
            continue;
          const arrangement = {
            isVertical,
            tables,
            width: room.width * share - SCROLLBAR,
            columnGap: 24,
            rowGap: 5,
          };
          candidates.push({
            style,
            arrangement,
            sizeOf,
            block: arrange(sections, sizeOf, arrangement),
          });
        }
  }
  return candidates;
}

const best = (
  candidates: readonly Candidate[],
  scoreOf: (candidate: Candidate) => number,
): Candidate => candidates.reduce((a, b) => (scoreOf(b) > scoreOf(a) ? b : a));

/** Returns a factor that favours one table that reads from left to right. */
const clarityOf = ({ arrangement: { isVertical, tables }, style }: Candidate): number =>
  (isVertical ? 0.7 : 1) * (tables > 1 ? 0.8 : 1) * (style.podsPerRow < 3 ? 0.85 : 1);

/** Returns the cost of scrolling through a picture. Sideways is much worse than down. */
export const scrollingOf = ({ width, height }: Size, room: Size): number =>
  Math.max(1, height / room.height) * (width > room.width ? 3 * (width / room.width) ** 2 : 1);

function detailsFor(
  { isDetailed, isDetached, allowsExtras, slotCount }: PlanRequest,
  isLarge: boolean,
): readonly Detail[] {
  if (isDetailed) return [{ ...DETAILS[0], hasExtras: allowsExtras }];
  if (isLarge) return DETAILS.filter(({ labels, isInline }) => labels === 'none' && isInline);
  return DETAILS.filter(
    ({ pods }) => pods !== 'dot' || slotCount > ALWAYS_NAMED[isDetached ? 'detached' : 'attached'],
  );
}

/**
 * Returns a plan for the detached `sections`, which give the room to the path of a request. Keeps
 * all lines instead if they are not tangled, and detaching gains no names and saves no scrolling.
 */
export function chooseDetachedPlan(
  request: PlanRequest,
  sections: readonly SectionContent[],
  isTangled: boolean,
): Plan {
  const { room } = request;
  const fits = ({ block }: Plan): boolean =>
    block.width <= room.width && block.height <= room.height;
  const isReadable = (plan: Plan): boolean => fits(plan) && plan.style.pods !== 'dot';
  const whole = isTangled ? undefined : choosePlan(request);
  if (whole && isReadable(whole)) return whole;
  const plan = choosePlan({ ...request, sections, isDetached: true });
  return whole && fits(whole) && !isReadable(plan) ? whole : plan;
}

export function choosePlan(request: PlanRequest): Plan {
  const { sections, room, maxScale, isDetached = false } = request;
  const isLarge =
    sections.flatMap(({ components }) => components.flatMap(({ nodes }) => nodes)).length >
    MANY_NODES;
  const scaleOf = ({ width, height }: Size): number =>
    Math.min(maxScale, room.width / width, room.height / height);

  /** Widens the gaps for as long as the result is acceptable. */
  function finish(
    { style, arrangement, sizeOf, block }: Candidate,
    accepts: (block: Block) => boolean,
  ): Plan {
    for (const gaps of [{ columnGap: 36 }, { rowGap: 8 }, { columnGap: 52 }, { rowGap: 12 }]) {
      const wider = arrange(sections, sizeOf, { ...arrangement, ...gaps });
      if (accepts(wider)) [arrangement, block] = [{ ...arrangement, ...gaps }, wider];
    }
    return {
      style,
      block,
      isDetached,
      isVertical: arrangement.isVertical,
      scale: Math.max(1, scaleOf(block)),
    };
  }

  /** Adds the extras if they fit in an arrangement that is about as clear. */
  function withExtras(plain: Candidate): Candidate {
    const { style } = plain;
    if (!request.allowsExtras || isLarge || style.hasExtras || style.labels === 'none')
      return plain;
    for (const labels of new Set([style.labels, 'workload'] as const)) {
      const richer = candidatesOf({ ...style, labels, hasExtras: true }, request, false).filter(
        (each) => scaleOf(each.block) >= 1 && clarityOf(each) > 0.82 * clarityOf(plain),
      );
      if (richer.length > 0)
        return best(richer, (each) => Math.sqrt(scaleOf(each.block)) * clarityOf(each));
    }
    return plain;
  }

  const tooLarge: Candidate[] = [];
  const fitting: Candidate[] = [];
  const scores = new Map<Candidate, number>();
  let weight = 1;
  for (const detail of detailsFor(request, isLarge)) {
    for (const candidate of candidatesOf(detail, request, isLarge)) {
      const scale = scaleOf(candidate.block);
      (scale >= 1 ? fitting : tooLarge).push(candidate);
      scores.set(candidate, weight * Math.sqrt(scale) * clarityOf(candidate));
    }
    if (weight < 1 || fitting.some((each) => clarityOf(each) === 1)) break;
    // The next level may still win, if it is much clearer.
    if (fitting.length > 0) weight = 0.72;
  }
  if (fitting.length > 0) {
    const chosen = withExtras(best(fitting, (each) => scores.get(each) ?? 0));
    return finish(chosen, (block) => scaleOf(block) >= Math.max(1, 0.94 * scaleOf(chosen.block)));
  }
  const worthOf = ({ pods, labels }: Detail): number =>
    pods === 'dot' ? 0.7 : labels === 'none' || isDetached ? 1 : 1.3;
  const chosen = best(
    tooLarge,
    (each) => (clarityOf(each) * worthOf(each.style)) / scrollingOf(each.block, room),
  );
  return finish(
    chosen,
    ({ width, height }) => width <= room.width - SCROLLBAR && height <= chosen.block.height,
  );
}
