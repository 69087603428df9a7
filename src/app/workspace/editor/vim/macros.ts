import type { VimContext } from './context.ts';
import { NotSimulatedError, VimError } from './errors.ts';
import { parseKeys } from './key-names.ts';

/** Records macros as keys. The engine's own leave out ex commands, and go on after a failure. */
export class Macros {
  recording: { readonly register: string; readonly keys: string[] } | undefined;
  readonly #vim: VimContext;
  #lastPlayed: string | undefined;

  constructor(vim: VimContext) {
    this.#vim = vim;
    vim.engine.defineAction('enterMacroRecordMode', (_, { selectedCharacter: register = '' }) => {
      if (/\w/.test(register)) this.recording = { register, keys: [] };
      else if (/[:/?]/.test(register)) vim.fail(new NotSimulatedError(`q${register}`));
    });
    vim.engine.defineAction('replayMacro', (_, { selectedCharacter: name, repeat }) => {
      if (name !== '@') this.#lastPlayed = name;
      vim.runSteps(Array.from({ length: repeat }, () => this.#play.bind(this, this.#lastPlayed)));
    });
  }

  /** Stores the recorded keys, without the `q` that ends them. */
  stop(): void {
    const { register: name = '', keys = [] } = this.recording ?? {};
    const register = this.#vim.engine.getRegisterController().getRegister(name);
    if (!/[A-Z]/.test(name)) register.clear();
    register.pushText(
      keys
        .slice(0, -1)
        .map((key) => (key === '<' ? '<lt>' : key))
        .join(''),
    );
    this.recording = undefined;
  }

  #play(name: string | undefined): void {
    if (name === undefined) throw new VimError('E748: No previously used register');
    const text = this.#vim.engine.getRegisterController().getRegister(name).toString();
    if (name === ':') this.#vim.runEx(text);
    else this.#vim.feed(parseKeys(text), true);
  }
}
