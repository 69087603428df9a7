import { isCharacter } from './key-names.ts';

export interface PromptRequest {
  readonly label: string;
  readonly text?: string;
  /** The earlier lines. A prompt without a history is answered with a single key. */
  readonly history?: {
    nextMatch(text: string, isUp: boolean): string | undefined;
    pushInput(text: string): void;
    reset(): void;
  };
  /** Gets the answer, or undefined if the user cancels. */
  close(answer: string | undefined): void;
}

/** The line after `:`, `/` or `?`. The focus stays in the text, so that no key is lost. */
export class Prompt {
  readonly request: PromptRequest;
  /** The text on each side of the cursor. */
  before: string;
  after = '';

  constructor(request: PromptRequest) {
    this.request = request;
    this.before = request.text ?? '';
    request.history?.reset();
  }

  /** Handles a key. Returns the result if the key ends the prompt. */
  press(key: string): { readonly answer?: string } | undefined {
    const { history } = this.request;
    const text = this.before + this.after;
    if (key === '<Esc>' || key === '<C-c>') return {};
    if (history === undefined) return { answer: key };
    if (key === '<BS>' && text === '') return {};
    if (key === '<CR>') {
      history.pushInput(text);
      return { answer: text };
    }
    if (key === '<Up>' || key === '<Down>') {
      [this.before, this.after] = [history.nextMatch(text, key === '<Up>') ?? text, ''];
      return undefined;
    }
    history.reset();
    const at = this.before.length;
    const target = {
      '<Left>': Math.max(0, at - 1),
      '<Right>': at + 1,
      '<Home>': 0,
      '<C-b>': 0,
      '<End>': Infinity,
      '<C-e>': Infinity,
    }[key];
    const erased = { '<BS>': /.$/u, '<C-w>': /(\w+|[^\w\s]*)\s*$/, '<C-u>': /.*/ }[key];
    if (target !== undefined)
      [this.before, this.after] = [text.slice(0, target), text.slice(target)];
    else if (erased) this.before = this.before.replace(erased, '');
    else if (key === '<Del>') this.after = this.after.replace(/^./u, '');
    else if (isCharacter(key)) this.before += key;
    // Tab can be part of a pattern. Elsewhere vim completes names with it.
    else if (key === '<Tab>' && /^\S*[/?]/.test(this.request.label + text)) this.before += '\t';
    return undefined;
  }
}
