/** Announces what happens in a terminal. Both console views use it. */
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { announcer } from '../../ui/announcer.ts';
import { shell } from './console.svelte.ts';
import { messages } from './messages.ts';
import { withTranslatedNotes } from './notes.ts';
import { withoutEscapes } from './output.ts';
import { describeEdit, OutputFilter } from './spoken-text.ts';
import type { ConsoleTerminal } from './terminal.svelte.ts';

/** Announces a terminal's new output while it is the active one. Returns the function that stops. */
export function announceOutput(terminal: ConsoleTerminal): () => void {
  const filter = new OutputFilter();
  return terminal.feed.subscribe(({ text, isAtPrompt }, isWhole) => {
    const isPaged = terminal.view?.paging?.hasPager === true;
    if (isWhole || isPaged || lifecycle.isPreviewing || terminal !== shell.active)
      return filter.reset(terminal.prompt);
    const spoken = filter.take(withTranslatedNotes(text), isAtPrompt, messages.current.outputCut);
    if (spoken !== '') announcer.say(spoken, 'output');
  });
}

/** Announces the rows that have come into a pager's view. */
export function announcePage(before: readonly string[] = [], rows: readonly string[] = []): void {
  const fresh = rows.filter((row) => !before.includes(row));
  if (fresh.length > 0) announcer.say(withoutEscapes(fresh.join('\n')), 'output');
}

/** Passes a key to the active terminal, and announces its effect on the line. */
export function handleInputAloud(data: string): void {
  const before = shell.editor.line;
  shell.handleInput(data);
  const text = describeEdit(before, shell.editor.line, data);
  announcer.sayNow(text === ' ' ? messages.current.space : text);
}
