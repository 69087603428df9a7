import type { Pos } from '@replit/codemirror-vim-core';
import type { VimSession } from './session.ts';

function createPart(className: string, textContent = ''): HTMLElement {
  return Object.assign(document.createElement('span'), { className, textContent });
}

/** Changes a text only if it differs, so that a screen reader does not repeat it. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

function modeOf({ buffer: { state }, options }: VimSession): string {
  const { insertMode, insertModeReturn, visualMode, visualLine, visualBlock } = state.vim;
  if (!options.values.showmode) return '';
  if (visualMode) return `-- VISUAL${visualLine ? ' LINE' : visualBlock ? ' BLOCK' : ''} --`;
  if (insertMode)
    return `-- ${state.overwrite ? 'REPLACE' : 'INSERT'}${options.values.paste ? ' (paste)' : ''} --`;
  return insertModeReturn ? '-- (insert) --' : '';
}

/** vim's last line: the mode, a message or the prompt, the pending keys, and the cursor's position. */
export class StatusLine {
  readonly #mode = createPart('vim-mode');
  readonly #message = createPart('vim-message');
  readonly #prompt = createPart('vim-prompt');
  readonly #keys = createPart('vim-keys');
  readonly #ruler = createPart('vim-ruler');

  constructor(parent: HTMLElement) {
    const line = createPart('vim-status');
    for (const part of [this.#mode, this.#message, this.#prompt])
      part.setAttribute('aria-live', 'polite');
    line.append(this.#mode, this.#message, this.#prompt, this.#keys, this.#ruler);
    // A click on the prompt must not take the focus from the text.
    line.addEventListener(
      'mousedown',
      (event) => event.target !== this.#message && event.preventDefault(),
    );
    parent.append(line);
  }

  draw(session: VimSession, { line, ch }: Pos): void {
    const { prompt, message, macros, options } = session;
    const recording = macros.recording ? `recording @${macros.recording.register}` : '';
    setText(this.#mode, prompt ? '' : modeOf(session) + recording);
    setText(this.#message, prompt ? '' : message.text);
    this.#message.classList.toggle('vim-error', message.isError);
    setText(this.#keys, options.values.showcmd ? session.pendingKeys : '');
    setText(this.#ruler, options.values.ruler && !prompt ? `${line + 1},${ch + 1}` : '');
    this.#prompt.replaceChildren();
    if (prompt === undefined) return;
    const [under = ' ', ...rest] = prompt.after;
    this.#prompt.append(
      prompt.request.label + prompt.before,
      createPart('vim-caret', under),
      rest.join(''),
    );
  }
}
