/** Draws a group's Pods. The size depends on the slots, and never on the Pods' states. */
import type { PodView } from '../../worker/protocol.ts';
import type { Box } from '../geometry.ts';
import { hasStandIn, shortPodName } from '../text.ts';
import type { DrawingContext } from './detail.ts';
import { countStatuses, imagesOf, restartsOf, shortImage, statusOf, usedLabels } from './facts.ts';
import {
  type Drawing,
  fittingSpan,
  type Glyph,
  labelSpans,
  LINE,
  setRows,
  shorten,
  type Size,
  span,
  type Span,
} from './glyph.ts';
import type { GraphNode, Labels, PodGroup } from './graph.ts';
import type { Slot } from './slots.ts';

const GAP = 4;
const PADDING = 9;
const DOT: Size = { width: 14, height: 14 };
/** The least room for text in a Pod. It holds the usual statuses, in full or shortened. */
const TEXT_WIDTH = { name: 110, suffix: 68, dot: 68 };
const MAX_NAMED_PODS = 16;
/** The room for a Pod's IP address and its restarts. */
const ADDRESS_WIDTH = 138;
const MAX_IMAGES = 3;
const SUMMARY_WIDTH = 230;

export function statusSpan(
  pod: PodView,
  width: number,
  { messages }: Pick<DrawingContext, 'messages'>,
): Span {
  const status = statusOf(pod);
  const sign = pod.cpuSign ?? (hasStandIn(pod) && messages.standIn);
  const marked = sign ? [`${status} · ${sign}`] : [];
  const short = status.replace(/^(Create|Run)?Container|BackOff$|^Pod|^Err(?=Image)/, '');
  return fittingSpan(
    'status',
    [...marked, status, pod.look === 'running' ? messages.notReady : short],
    width,
  );
}

/** Returns the end of a name that tells a Pod from its siblings. */
const suffixOf = (name: string): string =>
  name.length <= 10 && /-\d{1,3}$/.test(name)
    ? name
    : `…${/-\d{1,3}$/.exec(name)?.[0] ?? name.slice(-5)}`;

/** Returns a Pod's rows for spare room: its images, then its IP address and restarts. */
function extraRows(
  pod: PodView | undefined,
  images: readonly string[],
  { hasExtras, hasFacts, messages }: DrawingContext,
): Span[][] {
  if (!hasExtras || !hasFacts) return [];
  const address = span('fact', shorten(pod?.ip ?? '', 20));
  const restarts = span('status', pod ? restartsOf(pod, messages) : '');
  return [
    ...images.slice(0, MAX_IMAGES).map((image) => [span('fact', shortImage(image))]),
    address.width + 6 + restarts.width <= ADDRESS_WIDTH ? [address, restarts] : [restarts],
  ];
}

function measure(
  name: readonly Span[],
  extras: readonly Span[][],
  labels: Labels,
  { pods }: DrawingContext,
): Size {
  const width = Math.max(
    extras.length > 0 ? ADDRESS_WIDTH : TEXT_WIDTH[pods],
    setRows([name, ...extras], { x: 0, y: 0 }).right,
  );
  const { right, bottom } = setRows([labelSpans(labels)], { x: 0, y: 0 }, Math.max(width, 170));
  return {
    width: Math.max(width, right) + 2 * PADDING,
    height: (2 + extras.length) * LINE + (bottom > 0 || extras.length > 0 ? bottom + 9 : 3),
  };
}

function drawPod(pod: PodView, box: Box, rows: readonly (readonly Span[])[]): Glyph {
  const { spans, bottom } = setRows(rows, { x: PADDING, y: 0 }, box.width - 2 * PADDING);
  const top = (box.height - bottom) / 2;
  return {
    key: pod.uid,
    shape: 'pod',
    look: pod.look,
    hasCpuSign: pod.cpuSign !== undefined,
    versionColour: pod.versionColour,
    ...box,
    spans: spans.map((each) => ({ ...each, y: each.y + top })),
  };
}

export function drawBarePod(node: GraphNode, pod: PodView, context: DrawingContext): Drawing {
  const name = [span('kind', 'Pod'), span('pod-name', shorten(shortPodName(pod.name), 40))];
  const labels = context.labels === 'none' ? {} : usedLabels(node, pod.labels);
  const extras = extraRows(pod, imagesOf(pod), context);
  const size = measure(name, extras, labels, context);
  const rows = [
    name,
    [statusSpan(pod, size.width - 2 * PADDING, context)],
    ...extras,
    labelSpans(labels),
  ];
  return { ...size, glyphs: [drawPod(pod, { x: 0, y: 0, ...size }, rows)] };
}

/** Whether a group's Pods are drawn with their names. */
export const hasNames = (group: PodGroup, { pods, slots }: DrawingContext): boolean =>
  pods !== 'dot' && (slots.get(group.key)?.length ?? Infinity) <= MAX_NAMED_PODS;

/** Draws a group's Pods, without the `shared` labels that the workload shows. */
export function drawPods(
  node: GraphNode,
  group: PodGroup,
  shared: Labels,
  context: DrawingContext,
): Drawing {
  const slots = context.slots.get(group.key);
  if (slots === undefined) return withSummary(drawBar(group, context), group, context);
  if (!hasNames(group, context)) {
    const isFew = slots.length <= MAX_NAMED_PODS;
    const perRow = isFew ? 2 * context.podsPerRow : Math.max(13, 5 * context.podsPerRow);
    const dots = drawGrid(group, slots, DOT, perRow, (pod, box) => drawPod(pod, box, []));
    return isFew ? dots : withSummary(dots, group, context);
  }
  const nameOf = (name: string): Span[] => [
    span('kind', context.hasFacts ? 'Pod' : ''),
    span('pod-name', context.pods === 'name' ? shortPodName(name) : suffixOf(name)),
  ];
  const labelsOf = (labels: Labels): Labels =>
    Object.fromEntries(
      Object.entries(usedLabels(node, labels, context.hasExtras && context.hasFacts)).filter(
        ([key]) => context.labels !== 'none' && !Object.hasOwn(shared, key),
      ),
    );
  const owner = group.owner ?? node.owner;
  const expected = {
    name: `${owner?.name}-${node.kind === 'StatefulSet' ? 0 : 'xxxxx'}`,
    labels: owner?.podLabels ?? {},
  };
  function extrasOf(pod: PodView | undefined): Span[][] {
    const images = pod ? imagesOf(pod) : [owner?.image ?? ''];
    // A Deployment's ReplicaSet already shows the image that its Pods share.
    return extraRows(pod, images.join() === group.owner?.note ? [] : images, context);
  }
  const sizes = (group.pods.length > 0 ? group.pods : [undefined]).map((pod) => {
    const { name, labels } = pod ?? expected;
    return measure(nameOf(name), extrasOf(pod), labelsOf(labels), context);
  });
  const cell = {
    width: Math.max(...sizes.map(({ width }) => width)),
    height: Math.max(...sizes.map(({ height }) => height)),
  };
  const room = cell.width - 2 * PADDING;
  return drawGrid(group, slots, cell, context.podsPerRow, (pod, box) => {
    if (box.height === cell.height)
      return drawPod(pod, box, [
        nameOf(pod.name),
        [statusSpan(pod, room, context)],
        ...extrasOf(pod),
        labelSpans(labelsOf(pod.labels)),
      ]);
    // Half a slot has one line.
    const name = span('pod-name', suffixOf(pod.name).replace('…', ''));
    const status = statusSpan(pod, TEXT_WIDTH.suffix, context);
    return drawPod(pod, box, [name.width + 6 + status.width <= room ? [name, status] : [status]]);
  });
}

function drawGrid(
  group: PodGroup,
  slots: readonly Slot[],
  cell: Size,
  most: number,
  draw: (pod: PodView, box: Box) => Glyph,
): Drawing {
  if (slots.length === 0) return { width: 0, height: 0, glyphs: [] };
  const rows = Math.ceil(slots.length / most);
  const perRow = Math.ceil(slots.length / rows);
  let lacking = group.wanted - slots.filter(({ current, leaving }) => current ?? leaving).length;
  const glyphs = slots.flatMap(({ current, leaving }, index): Glyph[] => {
    const box = {
      x: (index % perRow) * (cell.width + GAP),
      y: Math.floor(index / perRow) * (cell.height + GAP),
      ...cell,
    };
    const height = cell.height / 2 - 1;
    if (current && leaving)
      return [
        draw(leaving, { ...box, height }),
        draw(current, { ...box, height, y: box.y + height + 2 }),
      ];
    const pod = current ?? leaving;
    if (pod) return [draw(pod, box)];
    lacking -= 1;
    return lacking < 0
      ? []
      : [{ ...box, key: `slot/${group.key}/${index}`, shape: 'slot', spans: [] }];
  });
  return {
    glyphs,
    width: perRow * (cell.width + GAP) - GAP,
    height: rows * (cell.height + GAP) - GAP,
  };
}

/** Draws each status as its share of a bar. */
function drawBar({ key, pods, wanted }: PodGroup, { messages }: DrawingContext): Drawing {
  const size = { width: SUMMARY_WIDTH, height: 10 };
  const glyphs: Glyph[] = [{ key: `slot/${key}`, shape: 'slot', x: 0, y: 0, ...size, spans: [] }];
  let x = 0;
  for (const { look, count } of countStatuses(pods, messages).reverse()) {
    const width = (size.width * count) / Math.max(wanted, pods.length);
    glyphs.push({
      key: `bar/${key}/${glyphs.length}`,
      shape: 'bar',
      look,
      x,
      y: 0,
      ...size,
      width,
      spans: [],
    });
    x += width;
  }
  return { ...size, glyphs };
}

function withSummary(
  drawing: Drawing,
  { key, pods }: PodGroup,
  { messages }: DrawingContext,
): Drawing {
  const counts = countStatuses(pods, messages);
  const texts = counts.map(({ text }) => text);
  const width = Math.max(drawing.width, SUMMARY_WIDTH);
  const shorter = [2, 1].map((length) => [...texts.slice(0, length), '…'].join(' · '));
  const spans = [{ ...fittingSpan('status', [texts.join(' · '), ...shorter], width), x: 0, y: 0 }];
  const y = drawing.height + GAP;
  const summary: Glyph = {
    key: `summary/${key}`,
    shape: 'summary',
    look: counts[0]?.look,
    x: 0,
    y,
    width,
    height: LINE,
    spans,
  };
  return { width, height: y + LINE, glyphs: [...drawing.glyphs, summary] };
}
