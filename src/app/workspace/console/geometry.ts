/** The terminal's row height, size and scroll position. */
import type { Terminal } from '@xterm/xterm';

/** A row's height in font sizes, before it is rounded down to device pixels: 18 px at 13 px. */
const ROW_HEIGHT = 1.4;

/** Sets the font size and its row height. xterm's `lineHeight` multiplies the font's own height. */
export function setFontSize(terminal: Terminal, size: number): void {
  terminal.options.fontSize = size;
  terminal.options.lineHeight = 1;
  const height = terminal.element?.querySelector('.xterm-screen')?.clientHeight ?? 0;
  const natural = Math.round((height / terminal.rows) * devicePixelRatio);
  const wanted = Math.floor(size * ROW_HEIGHT * devicePixelRatio);
  // xterm rounds down, so aim at the middle of the pixel.
  if (natural > 0) terminal.options.lineHeight = Math.max(1, (wanted + 0.5) / natural);
}

/** Makes a row the first visible one. */
export function scrollToRow(terminal: Terminal, row: number): void {
  // xterm scrolls relative to its scrollbar, which a resize leaves at the old position.
  const { length } = terminal.buffer.active;
  for (const by of [length, -length, row]) terminal.scrollLines(by);
}

/** Returns the first row of the wrapped line that a row belongs to. */
export function firstRowOf({ buffer }: Terminal, row: number): number {
  let first = row;
  while (first > 0 && buffer.active.getLine(first)?.isWrapped) first -= 1;
  return first;
}

/** Resizes the terminal, and keeps its end, or else its first visible line, in view. */
export function resize(terminal: Terminal, columns: number, rows: number): void {
  const { viewportY, baseY, cursorY } = terminal.buffer.active;
  const top =
    viewportY < baseY
      ? terminal.registerMarker(firstRowOf(terminal, viewportY) - baseY - cursorY)
      : undefined;
  terminal.resize(columns, rows);
  // The scrollbar gets its new length right after xterm next draws, which may be many frames later.
  const listener = terminal.onRender(() => {
    listener.dispose();
    queueMicrotask(() => {
      scrollToRow(terminal, top?.line ?? terminal.buffer.active.baseY);
      top?.dispose();
    });
  });
  terminal.refresh(0, rows - 1);
}

/**
 * Returns the sequence that moves the cursor behind its row's text. It rewrites the last character,
 * because no cursor movement reaches the position after a full row.
 */
export function moveToRowEnd({ buffer: { active }, cols }: Terminal): string {
  const row = active.getLine(active.baseY + active.cursorY);
  for (let column = cols; column > 0; column -= 1) {
    const character = row?.getCell(column - 1)?.getChars();
    if (character) return `\x1b[${column}G${character}`;
  }
  return '\r';
}
