/** Draws a pager on the terminal's alternate screen, where xterm turns the wheel into arrow keys. */

/** Wrapping is off there, so a row that is too wide cannot move the others. */
export const ENTER_PAGE = '\x1b[?1049h\x1b[?7l';
export const LEAVE_PAGE = '\x1b[?1049l\x1b[?7h';

/** Returns the sequence that draws the rows. An audience window may have room for fewer. */
export const drawPage = (rows: readonly string[], height: number): string =>
  [...rows.slice(0, -1).slice(0, height - 1), ...rows.slice(-1)]
    .map((row, index) => `\x1b[${index + 1}H\x1b[m\x1b[J${row}`)
    .join('');
