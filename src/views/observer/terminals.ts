/** Tracks the text of each terminal, and the part that is new since the last update. */
import type { TerminalText } from '../views.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Scrollback limits in characters: longer text is cut to the shorter length. */
const maxLength = 400_000;
const keptLength = 200_000;

export class Terminals {
  private readonly texts = new Map<string, TerminalText>();
  private printed = new Map<string, string>();

  print(fields: Fields): void {
    const terminal = String(fields['terminal'] ?? '');
    const more = String(fields['text'] ?? '');
    const { text = '', isAtPrompt = false, prompts = 0 } = this.texts.get(terminal) ?? {};
    const all = text + more;
    const shown = all.length > maxLength ? all.slice(-keptLength) : all;
    this.texts.set(terminal, { terminal, text: shown, isAtPrompt, prompts });
    this.printed.set(terminal, (this.printed.get(terminal) ?? '') + more);
  }

  prompt(fields: Fields): void {
    const terminal = String(fields['terminal'] ?? '');
    const { text = '', prompts = 0 } = this.texts.get(terminal) ?? {};
    const isAtPrompt = fields['isAtPrompt'] === true;
    this.texts.set(terminal, { terminal, text, isAtPrompt, prompts: prompts + Number(isAtPrompt) });
    if (!this.printed.has(terminal)) this.printed.set(terminal, '');
  }

  find(terminal: string): TerminalText | undefined {
    return this.texts.get(terminal);
  }

  /** Returns the text printed since the last update; with `reset`, all of it. */
  update(reset: boolean): readonly TerminalText[] {
    const changes = [...this.printed].map(([terminal, text]) => {
      const { isAtPrompt = false, prompts = 0 } = this.texts.get(terminal) ?? {};
      return { terminal, text, isAtPrompt, prompts };
    });
    this.printed = new Map();
    return reset ? [...this.texts.values()] : changes;
  }
}
