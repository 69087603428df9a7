/** Tracks the text of each terminal, and the part that is new since the last update. */
import type { InputRecord, PromptRecord } from '../../trace/records.ts';
import type { TerminalText } from '../views.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Scrollback limits in characters: longer text is cut to the shorter length. */
const maxLength = 400_000;
const keptLength = 200_000;

const blank = (terminal: string): TerminalText => ({
  terminal,
  text: '',
  isAtPrompt: false,
  prompts: 0,
});

export class Terminals {
  private readonly texts = new Map<string, TerminalText>();
  private readonly printed = new Map<string, string>();
  private readonly closed = new Set<string>();

  print(fields: Fields): void {
    const terminal = String(fields['terminal'] ?? '');
    const more = String(fields['text'] ?? '');
    const all = (this.find(terminal)?.text ?? '') + more;
    this.change(terminal, { text: all.length > maxLength ? all.slice(-keptLength) : all }, more);
  }

  enter({ on, what }: InputRecord): void {
    this.change(on.terminal, { command: what });
  }

  prompt({ terminal, isAtPrompt, isClosed }: PromptRecord): void {
    const prompts = (this.find(terminal)?.prompts ?? 0) + Number(isAtPrompt);
    if (!isClosed) return this.change(terminal, { isAtPrompt, prompts });
    this.texts.delete(terminal);
    this.printed.delete(terminal);
    this.closed.add(terminal);
  }

  find(terminal: string): TerminalText | undefined {
    return this.texts.get(terminal);
  }

  /** Returns the closings, then the text printed since the last update; with `reset`, all text. */
  update(reset: boolean): readonly TerminalText[] {
    const changes = [
      ...[...this.closed].map((name): TerminalText => ({ ...blank(name), isClosed: true })),
      ...[...this.printed].map(([name, text]) => ({ ...(this.find(name) ?? blank(name)), text })),
    ];
    this.closed.clear();
    this.printed.clear();
    return reset ? [...this.texts.values()] : changes;
  }

  private change(terminal: string, fields: Partial<TerminalText>, printed = ''): void {
    this.texts.set(terminal, { ...(this.find(terminal) ?? blank(terminal)), ...fields });
    this.printed.set(terminal, (this.printed.get(terminal) ?? '') + printed);
  }
}
