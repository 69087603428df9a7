/** What stands on the terminals, and what of it is new. */
import type { TerminalText } from '../protocol.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Characters: what scrolled far out of view is forgotten. */
const most = 400_000;
const kept = 200_000;

export class Terminals {
  private readonly texts = new Map<string, TerminalText>();
  private printed = new Map<string, string>();

  print(fields: Fields): void {
    const terminal = String(fields['terminal'] ?? '');
    const more = String(fields['text'] ?? '');
    const { text = '', isAtPrompt = false, prompts = 0 } = this.texts.get(terminal) ?? {};
    const all = text + more;
    const shown = all.length > most ? all.slice(-kept) : all;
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

  /** What was printed since the last time; with `reset`, all of it. */
  tell(reset: boolean): readonly TerminalText[] {
    const news = [...this.printed].map(([terminal, text]) => {
      const { isAtPrompt = false, prompts = 0 } = this.texts.get(terminal) ?? {};
      return { terminal, text, isAtPrompt, prompts };
    });
    this.printed = new Map();
    return reset ? [...this.texts.values()] : news;
  }
}
