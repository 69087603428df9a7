/** Lays out a provider's nodes: each zone is a column, with a shelf below its nodes. */
import type { MachineView } from '../../worker/protocol.ts';
import type { Box } from '../geometry.ts';
import { machineBoxOf, type NodeLayout, type Placed, shareWidth, sum } from '../machine-boxes.ts';

/** The height of the shelf, which has the zone's name and its detached disks. */
export const SHELF = 21;
/** The space between a zone's outline and its nodes. */
export const ZONE_PAD = 4;
/** The space between two rows of nodes, for the cable. */
const ROW_GAP = 12;
const NODE_GAP = 6;
const LEAST = { width: 92, height: 46 };
/** The width of a zone without nodes. */
const EMPTY_WIDTH = 110;

export const createZoneLayout =
  (zones: readonly string[]): NodeLayout =>
  (nodes, area, { rows, trunkY, leastWidthOf }) => {
    const members = zones.map((zone) => nodes.filter((each) => each.zone === zone));
    const most = Math.max(1, ...members.map(({ length }) => length));
    if (leastWidthOf !== undefined && rows > most) return undefined;
    const zoneGap = area.width < 600 ? 4 : 12;
    const inner = area.width - zones.length * 2 * ZONE_PAD - (zones.length - 1) * zoneGap;
    // Small boxes stand side by side as far as their names allow.
    const across = Math.max(1, Math.floor(inner / zones.length / (LEAST.width + NODE_GAP)));
    const rowCount = leastWidthOf ? rows : Math.ceil(most / across);
    const step = (area.height - SHELF + ROW_GAP) / rowCount;
    if (leastWidthOf && step - ROW_GAP < LEAST.height) return undefined;
    const lines = members.map((own) => linesOf(own, rowCount));
    // All zones have the same rows, so that a cable runs between them.
    const height = Math.max(step - ROW_GAP, LEAST.height);
    const leastOf = (line: readonly MachineView[]): number[] =>
      line.map((each) => leastWidthOf?.(each, height) ?? 0);
    const zoneWidths = shareWidth(
      lines.map((own) =>
        Math.max(
          own.length === 0 && leastWidthOf ? EMPTY_WIDTH : 0,
          ...own.map((line) => sum(leastOf(line)) + NODE_GAP * (line.length - 1)),
        ),
      ),
      inner,
    );
    if (zoneWidths === undefined) return undefined;
    const placed: Placed[] = [];
    const outlines = new Map<string, Box>();
    let left = area.x;
    for (const [index, own] of lines.entries()) {
      const width = zoneWidths[index] as number;
      for (const [row, line] of own.entries()) {
        const free = width - NODE_GAP * (line.length - 1);
        const widths = shareWidth(leastOf(line), free + 0.01) ?? [];
        const y = area.y + row * (height + ROW_GAP);
        const isLast = row === rowCount - 1;
        for (const [column, machine] of line.entries()) {
          const x = left + ZONE_PAD + sum(widths.slice(0, column)) + NODE_GAP * column;
          const box = { x, y, width: widths[column] as number, height };
          const cableY = isLast ? trunkY : y + height + ROW_GAP / 2;
          const one = machineBoxOf(machine, box, cableY);
          placed.push(leastWidthOf ? { ...one, detail: 'full' } : one);
        }
      }
      const outline = { x: left, y: area.y, width: width + 2 * ZONE_PAD };
      outlines.set(zones[index] as string, {
        ...outline,
        height: rowCount * (height + ROW_GAP) - ROW_GAP + SHELF,
      });
      left += outline.width + zoneGap;
    }
    return { placed, outlines };
  };

/** Divides a zone's nodes into at most `rows` lines. */
function linesOf(nodes: readonly MachineView[], rows: number): MachineView[][] {
  const count = Math.min(rows, nodes.length);
  return Array.from({ length: count }, (_, row) =>
    nodes.slice(
      Math.ceil((row * nodes.length) / count),
      Math.ceil(((row + 1) * nodes.length) / count),
    ),
  );
}
