/** Follows which part of the last command's output the terminal shows. */
import type { Terminal } from '@xterm/xterm';
import { firstRowOf, scrollToRow } from './geometry.ts';
import { outputStart, type ScrollPosition, type ScrollTarget } from './output.ts';

export interface TerminalPosition extends ScrollPosition {
  /** The first of the output's lines that are above the visible ones. */
  readonly linesAbove: readonly string[];
  /** The empty end of the row that has the tips, in pixels. */
  readonly free: { readonly top: number; readonly width: number; readonly height: number };
}

/** Real ms between two reports, since each reads the whole output. */
const REPORT_MS = 100;
const MOST_LINES_ABOVE = 200;

/** Reports the position after each change. Returns the function that scrolls. */
export function watchScrollback(
  terminal: Terminal,
  currentPrompt: () => string,
  report: (position: TerminalPosition) => void,
): (target: ScrollTarget) => void {
  const read = (row: number): string =>
    terminal.buffer.active.getLine(row)?.translateToString(true) ?? '';

  function firstOutputRow(): number {
    const { active } = terminal.buffer;
    const end = firstRowOf(terminal, active.baseY + active.cursorY);
    let row = outputStart(read, end, currentPrompt());
    while (row < end && active.getLine(row)?.isWrapped) row += 1;
    return row;
  }

  let timer: ReturnType<typeof setTimeout> | undefined;
  terminal.onRender(() => {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (!terminal.element?.isConnected) return;
      const { viewportY, baseY } = terminal.buffer.active;
      const above = Math.max(0, viewportY - firstOutputRow());
      const linesAbove = Array.from({ length: Math.min(above, MOST_LINES_ABOVE) }, (_, index) =>
        read(viewportY - above + index),
      );
      report({ above, linesAbove, isAtEnd: viewportY >= baseY, free: freeSpaceOf(terminal) });
    }, REPORT_MS);
  });

  return (target) => {
    const { baseY } = terminal.buffer.active;
    // The command's last row stays in view above its output.
    scrollToRow(terminal, target === 'start' ? firstOutputRow() - 1 : baseY);
  };
}

function freeSpaceOf({
  buffer: { active },
  element,
  cols,
  rows,
}: Terminal): TerminalPosition['free'] {
  const style = element?.querySelector<HTMLElement>('.xterm-screen')?.style;
  // A presentation has its tabs at the end of the last row.
  const row = element?.closest('.presenting') ? 0 : rows - 1;
  const line = active.getLine(active.viewportY + row);
  let used = cols;
  while (used > 0 && !line?.getCell(used - 1)?.getChars()) used -= 1;
  const height = parseFloat(style?.height ?? '0') / rows;
  return {
    top: row * height,
    width: parseFloat(style?.width ?? '0') * (1 - used / cols),
    height,
  };
}
