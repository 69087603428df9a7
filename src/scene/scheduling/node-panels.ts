/** Draws a scheduling decision on the nodes: each one's verdict, and its CPU and memory as bars. */
import type { CpuAndMemory, EvaluatedNode, SchedulingData } from '../../worker/protocol.ts';
import type { Annotation, Figure, MachineGlyph, Shape } from '../frame.ts';
import { type Box, inset, overlaps } from '../geometry.ts';
import { joinGlyphs, type Layer } from '../layer.ts';
import { footerHeight } from '../machine-contents.ts';
import { drawFigure } from '../overlay/layer.ts';
import { fitText, line, rect, statusIcon, text, widthOf, wrapText } from '../overlay/shapes.ts';
import './node-panels.css';

export interface PanelMessages {
  readonly memory: string;
  readonly used: string;
  /** Returns the texts for a node's verdict, longest first. */
  verdict(node: EvaluatedNode, data: SchedulingData): readonly string[];
}

type Resource = keyof CpuAndMemory;
const RESOURCES: readonly Resource[] = ['cpu', 'memory'];

/** The heights of a panel: with amounts above the bars, with named bars, and with thin bars. */
const HEIGHT = { large: 96, medium: 56, small: 30 };
/** The height of the line with one resource's amounts, in a panel that is not large. */
const SUM_HEIGHT = 15;

const layer: Layer = {
  name: 'annotation',
  draw: (root, frame) => joinGlyphs(root, 'figure', frame.annotated?.figures ?? [], drawFigure),
};

export function schedulingAnnotation(data: SchedulingData, messages: PanelMessages): Annotation {
  const nodes = new Map(data.nodes.map((node) => [node.machine, node]));
  return {
    heightIn: ({ machine, box }) => {
      const node = nodes.get(machine.name);
      return node === undefined ? 0 : heightFor(box, node) + 4;
    },
    finish(frame) {
      const panels = frame.machines.flatMap((glyph) => {
        const node = nodes.get(glyph.machine.name);
        return node === undefined ? [] : [{ glyph, node, box: panelBoxOf(glyph, node) }];
      });
      const figures = panels.map(({ glyph, node, box }): Figure => {
        const ring =
          node.machine === data.chosen
            ? [rect('winner', inset(glyph.box, -2), glyph.detail === 'full' ? 18 : 10)]
            : [];
        return { key: glyph.key, shapes: [...ring, ...panelShapes(box, node, data, messages)] };
      });
      // The dots are on a canvas above the figures.
      const dots = frame.dots.filter((dot) => !panels.some(({ box }) => overlaps(box, dot)));
      return { ...frame, dots, annotated: { layer, figures } };
    },
  };
}

function heightFor({ width, height }: Box, { reasons }: EvaluatedNode): number {
  if (height >= 260) return HEIGHT.large;
  // Amounts do not explain why a node with a taint or the wrong labels was rejected.
  const isRelevant = reasons.every((reason) => reason.startsWith('Insufficient'));
  const sum = isRelevant && width >= 140 && height >= 100 ? SUM_HEIGHT : 0;
  return sum + (height >= 150 + 2 * sum ? HEIGHT.medium : HEIGHT.small);
}

/** A panel is above the footer of a large box, and below the name of a small one. */
function panelBoxOf(glyph: MachineGlyph, node: EvaluatedNode): Box {
  const { box, detail } = glyph;
  if (detail === 'speck') return inset(box, 2);
  if (detail === 'mini') {
    const height = Math.min(
      box.height - 22,
      box.height >= 80 && box.width >= 130 ? HEIGHT.medium : HEIGHT.small,
    );
    return { x: box.x + 3, y: box.y + box.height - height - 3, width: box.width - 6, height };
  }
  const height = heightFor(box, node);
  const y = box.y + box.height - footerHeight(glyph) - height - 3;
  return { x: box.x + 6, y, width: box.width - 12, height };
}

function panelShapes(
  box: Box,
  node: EvaluatedNode,
  data: SchedulingData,
  messages: PanelMessages,
): Shape[] {
  const status = node.reasons.length > 0 ? 'bad' : 'good';
  const isChosen = node.machine === data.chosen;
  const isSmall = box.height < HEIGHT.medium;
  const isLarge = box.height >= HEIGHT.large;
  const pad = isSmall ? 4 : 8;
  const [x, width] = [box.x + pad, box.width - 2 * pad];
  const variants = messages.verdict(node, data);
  const room = (width - 15) / 1.06;
  const lines = isLarge ? wrapText(variants[0] ?? '', room, 2) : [fitText(variants, room)];
  const top = box.y + (isSmall ? 7.5 : isLarge && lines.length === 1 ? 17 : 11);
  const rows = RESOURCES.flatMap((resource, index): Shape[] => {
    const bar = (area: Box): Shape[] => barShapes(area, node, resource, data);
    const bottom = box.y + box.height;
    if (isSmall) {
      const step = Math.min(6, (box.height - 16) / 2);
      return bar({ x, y: bottom - 1 - (2 - index) * step, width, height: step - 1.5 });
    }
    const name = resource === 'cpu' ? 'CPU' : messages.memory;
    if (!isLarge) {
      const y = bottom - 27 + index * 16;
      const left = widthOf(messages.memory) + 10;
      return [
        text('soft', { x, y }, name),
        ...bar({ x: x + left, y: y - 4, width: width - left, height: 7 }),
      ];
    }
    const y = bottom - 56 + index * 29;
    const amounts = fitText(amountTexts(node, resource, data), width - widthOf(name) - 8);
    return [
      text('soft', { x, y }, name),
      text('end', { x: x + width, y }, amounts),
      ...bar({ x, y: y + 8, width, height: 8 }),
    ];
  });
  const hasSum = [HEIGHT.small, HEIGHT.medium].includes(box.height - SUM_HEIGHT);
  const sum = hasSum ? [fitText(sumTexts(node, data, messages), width)] : [];
  return [
    rect(
      isChosen ? 'tile good strong' : `tile panel ${status === 'bad' ? status : ''}`,
      box,
      isSmall ? 6 : 9,
    ),
    statusIcon(status, { x: x + 4, y: top }),
    ...lines.map((words, index) =>
      text(`strong ${isChosen ? '' : status}`, { x: x + 15, y: top + 13 * index }, words),
    ),
    ...sum.map((words) => text('', { x, y: top + SUM_HEIGHT - 1 }, words)),
    ...rows,
  ];
}

/** Returns a bar: the node's requests, then the Pod's, a sign at the allocatable amount, and the usage below. */
function barShapes(
  box: Box,
  node: EvaluatedNode,
  resource: Resource,
  data: SchedulingData,
): Shape[] {
  const [requested, own, allocatable] = [node.requested, data.requests, node.allocatable].map(
    (each) => each[resource],
  ) as [number, number, number];
  // The last part of the width is for a request that does not fit.
  const full = box.width * 0.88;
  const xOf = (amount: number): number =>
    Math.min(box.width, (full * amount) / Math.max(1, allocatable));
  const piece = (className: string, from: number, to: number, part: Partial<Box> = {}): Shape[] =>
    to > from
      ? [
          rect(
            className,
            { ...box, x: box.x + xOf(from), width: Math.max(1.5, xOf(to) - xOf(from)), ...part },
            1,
          ),
        ]
      : [];
  // Between thin bars there is no room, so the usage is drawn inside them.
  const usedPart =
    box.height < 7
      ? { y: box.y + box.height - 1.5, height: 1.5 }
      : { y: box.y + box.height + 1.5, height: 2.5 };
  const end = box.x + full;
  const isOver = own > 0 && requested + own > allocatable;
  return [
    ...piece('capacity', 0, allocatable),
    ...piece('requested', 0, requested),
    ...piece(isOver ? 'own over' : 'own', requested, requested + own),
    ...piece('used', 0, node.used?.[resource] ?? 0, usedPart),
    line('limit', { x: end, y: box.y - 2 }, { x: end, y: box.y + box.height + 2 }),
  ];
}

/** Formats an amount as a manifest would: `500m`, `64Mi`, `3.7Gi`. */
export function formatAmount(resource: Resource, amount: number): string {
  if (amount === 0) return '0';
  if (resource === 'cpu') return `${Math.round(amount)}m`;
  const mebibytes = amount / 2 ** 20;
  return mebibytes < 1024
    ? `${Math.round(mebibytes)}Mi`
    : `${Math.round(mebibytes / 102.4) / 10}Gi`;
}

/** Returns the amounts and the usage of the resource that the Pod fills most, longest first. */
function sumTexts(node: EvaluatedNode, data: SchedulingData, messages: PanelMessages): string[] {
  const shareOf = (each: Resource): number =>
    data.requests[each] && (node.requested[each] + data.requests[each]) / node.allocatable[each];
  const resource = shareOf('memory') > shareOf('cpu') ? 'memory' : 'cpu';
  const name = resource === 'cpu' ? 'CPU' : messages.memory;
  const amounts = amountTexts(node, resource, data);
  const named = amounts.map((each) => `${name} ${each}`);
  const used = node.used && `${messages.used} ${formatAmount(resource, node.used[resource])}`;
  return [...(used ? named.map((each) => `${each}, ${used}`) : []), ...named, ...amounts];
}

/** Returns `1300m + 500m ≤ 2000m`, and a shorter form. */
function amountTexts(
  node: EvaluatedNode,
  resource: Resource,
  { requests }: SchedulingData,
): string[] {
  const [requested, own, allocatable] = [
    node.requested[resource],
    requests[resource],
    node.allocatable[resource],
  ];
  const format = (amount: number): string => formatAmount(resource, amount);
  const end = `${requested + own > allocatable ? '>' : '≤'} ${format(allocatable)}`;
  const sum = `${format(requested + own)} ${end}`;
  return own === 0 ? [sum] : [`${format(requested)} + ${format(own)} ${end}`, sum];
}
