/** Makes the names and labels in the terminal react to the pointer, and to what is pointed at elsewhere. */
import type { IBufferCellPosition, Terminal } from '@xterm/xterm';
import { selection } from '../../state/selection.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { offersAids } from '../guide.ts';
import { spotsInLines } from '../pointing/point-in-text.ts';
import { addRegion } from '../pointing/regions.svelte.ts';
import { objectWords } from '../pointing/text-referents.ts';
import { firstRowOf } from './geometry.ts';
import { commandStart } from './output.ts';

export function linkMentions(terminal: Terminal): void {
  const rows = terminal.element?.querySelector('.xterm-rows');
  // The terminal disposes of its add-ons.
  if (rows)
    terminal.loadAddon({ activate: () => {}, dispose: addRegion(rows, () => spotsInLines(rows)) });
  terminal.registerLinkProvider({
    provideLinks(y, found) {
      if (!offersAids.current) return found([]);
      const first = firstRowOf(terminal, y - 1);
      const { line, cells } = readLine(terminal, first);
      const links = objectWords({ line, above: linesAbove(terminal, first) }, world.model).map(
        ({ start, end, referent }) => ({
          text: line.slice(start, end),
          range: {
            start: cells[start] as IBufferCellPosition,
            end: cells[end - 1] as IBufferCellPosition,
          },
          decorations: { underline: true, pointerCursor: false },
          hover: () => selection.point(referent, terminal),
          activate: () => selection.point(referent, terminal),
          leave: () => selection.point(undefined, terminal),
        }),
      );
      found(links.filter(({ range }) => range.start.y <= y && y <= range.end.y));
    },
  });
}

/** Returns a wrapped line's text, and the cell of each offset. A Chinese character has two cells. */
function readLine(
  { buffer: { active }, cols }: Terminal,
  first: number,
): { line: string; cells: IBufferCellPosition[] } {
  let line = '';
  const cells: IBufferCellPosition[] = [];
  for (let y = first; y < active.length; y++) {
    const row = active.getLine(y);
    if (y > first && !row?.isWrapped) break;
    for (let x = 0; x < cols; x++) {
      const cell = row?.getCell(x);
      if (cell?.getWidth()) line += cell.getChars() || ' ';
      while (cells.length < line.length) cells.push({ x: x + 1, y: y + 1 });
    }
  }
  return { line, cells };
}

/** Returns the lines before a row, from the command that printed them. */
function linesAbove({ buffer: { active } }: Terminal, end: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (let y = end - 1; y >= 0; y--) {
    const row = active.getLine(y);
    line = (row?.translateToString(true) ?? '') + line;
    if (row?.isWrapped) continue;
    lines.push(line);
    if (commandStart(line) !== undefined) break;
    line = '';
  }
  return lines.toReversed();
}
