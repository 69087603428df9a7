/** Connects paging to a terminal and its screen. The pager itself is loaded when it is first needed. */
import { world } from '../../../state/world.svelte.ts';
import type { Screen } from '../screen.ts';
import type { ConsoleTerminal } from '../terminal.svelte.ts';
import { tintLabels } from '../tint.ts';
import { Paging } from './paging.ts';

export const connectPaging = (terminal: ConsoleTerminal, screen: Screen): Paging =>
  new Paging({
    size: () => screen,
    write(text, isWhole) {
      screen.write(tintLabels(text, world.model.pods.values()), isWhole);
      terminal.view?.redraw();
    },
    show(rows) {
      terminal.pagerRows = rows;
      screen.showPage(rows);
    },
    type: (data) => terminal.handleInput(data),
    isAtPrompt: () =>
      terminal.feed.isAtPrompt || /[$#>] $/.test(terminal.feed.transcript.slice(-2)),
    async createPager(options) {
      const [{ Pager }, { messages }] = await Promise.all([
        import('./pager.ts'),
        import('./messages.ts'),
      ]);
      return new Pager(options, messages.current);
    },
  });
