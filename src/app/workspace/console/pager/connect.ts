/** Connects paging to a terminal and its screen. The pager itself is loaded when it is first needed. */
import { lifecycle } from '../../../state/lifecycle.svelte.ts';
import { world } from '../../../state/world.svelte.ts';
import { lastLines } from '../output.ts';
import type { Screen } from '../screen.ts';
import type { ConsoleTerminal } from '../terminal.svelte.ts';
import { tintLabels } from '../tint.ts';
import { Paging } from './paging.ts';
import { withLinkedNotes } from '../notes.ts';
import { announcePage } from '../speech.ts';

/** After a reload, writing more characters than this would delay the other panes. */
const LONG_TEXT = 20_000;

const tint = (text: string): string => tintLabels(text, world.model.pods.values());

export const connectPaging = (terminal: ConsoleTerminal, screen: Screen): Paging =>
  new Paging({
    size: () => screen,
    write(printed, isWhole) {
      const text = withLinkedNotes(printed);
      if (isWhole && (lifecycle.isPreviewing || (!lifecycle.hasStarted && text.length > LONG_TEXT)))
        screen.preview(tint(lastLines(text, screen.rows)), () => tint(text));
      else screen.write(tint(text), isWhole);
      terminal.view?.redraw();
    },
    show(rows) {
      announcePage(terminal.pagerRows, rows);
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
