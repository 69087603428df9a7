/** Links in the terminal. A click opens an address in the laptop's browser, an image's card or the manual, or copies a token. */
import type { ILink, Terminal } from '@xterm/xterm';
import { openImageCard } from '../image-card/image-card.svelte.ts';
import { splitAtAddresses, TOKEN } from './addresses.ts';
import { isManualAddress, parseCardAddress } from './note-links.ts';

export function linkAddresses(terminal: Terminal, open: (address: string) => void): void {
  terminal.options.linkHandler = {
    // The manual's addresses are relative.
    allowNonHttpProtocols: true,
    activate(_event, address) {
      const card = parseCardAddress(address);
      if (card !== undefined) openImageCard(...card);
      else if (isManualAddress(address)) window.open(address, '_blank', 'noopener');
      else if (/^https?:/.test(address)) open(address);
    },
  };
  terminal.registerLinkProvider({
    provideLinks: (y, found) => {
      const line = terminal.buffer.active.getLine(y - 1);
      const links: ILink[] = [];
      let x = 0;
      for (const [index, text] of splitAtAddresses(line?.translateToString(true) ?? '').entries()) {
        const range = { start: { x: x + 1, y }, end: { x: x + text.length, y } };
        if (index % 2 === 1) links.push({ text, range, activate: () => open(text) });
        x += text.length;
      }
      found([...links, ...tokenLinks(terminal, y)]);
    },
  });
}

/** How many rows before and after the pointer are searched. */
const ROWS_MAX = 60;

/** Returns the links of the tokens in a row's line, which is wrapped over many rows. */
function tokenLinks({ buffer: { active }, cols }: Terminal, y: number): ILink[] {
  let first = y - 1;
  while (first > y - ROWS_MAX && active.getLine(first)?.isWrapped) first -= 1;
  let line = '';
  for (let row = first; row === first || active.getLine(row)?.isWrapped; row++) {
    line += active.getLine(row)?.translateToString() ?? '';
    if (row > y + ROWS_MAX) break;
  }
  const cellAt = (index: number) => ({
    x: (index % cols) + 1,
    y: first + 1 + Math.floor(index / cols),
  });
  return [...line.matchAll(TOKEN)].map(({ 0: text, index }) => {
    // It starts to load now, because Safari allows copying only right after a click.
    const copier = import('../browser/copy-token.ts');
    return {
      text,
      range: { start: cellAt(index), end: cellAt(index + text.length - 1) },
      activate: () => void copier.then(({ copyToken }) => copyToken(text)),
    };
  });
}
