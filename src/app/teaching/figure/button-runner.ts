/**
 * Runs the actions of a figure's buttons. A command is typed in the first free terminal, so it has the
 * author's folder and variables there, and the full page shows it later.
 */
import { defaultColumns, maxTerminals, terminalName } from '../../../lib/terminal/terminal-name.ts';
import type { SceneModel } from '../../../scene/model.ts';
import type { Input, TerminalText } from '../../../worker/protocol.ts';
import { commandStart } from '../../workspace/console/output.ts';
import { ButtonError } from './button-error.ts';
import { faultIn } from './faults.ts';
import { resolveLookups } from './lookups.ts';

const TERMINALS = Array.from({ length: maxTerminals }, (_, index) => terminalName(index + 1));
/** Only the end of a command's output is shown. */
const KEPT_CHARACTERS = 4_000;
const ERROR_LINES = 3;

export class ButtonRunner {
  readonly #model: SceneModel;
  readonly #act: (input: Input) => void;
  /** By terminal: its last update, the line that it runs, and the listener for its updates. */
  readonly #states = new Map<string, TerminalText>();
  readonly #running = new Map<string, string>();
  readonly #listeners = new Map<string, (text: TerminalText) => void>();

  constructor(model: SceneModel, act: (input: Input) => void) {
    this.#model = model;
    this.#act = act;
  }

  take(text: TerminalText): void {
    if (text.isClosed) this.#states.delete(text.terminal);
    else this.#states.set(text.terminal, text);
    this.#listeners.get(text.terminal)?.(text);
  }

  /** Forgets the terminals, before their world is replaced. The promises of running commands never settle. */
  reset(): void {
    this.#states.clear();
    this.#running.clear();
    this.#listeners.clear();
  }

  /**
   * Resolves when an action has ended, or rejects with a `ButtonError`.
   * @param show receives the action without lookups, and then the latest line of output.
   */
  async run(action: string, show: (line: string, isFault?: boolean) => void): Promise<void> {
    const line = resolveLookups(action, this.#model, [...this.#running.values()]);
    const fault = faultIn(line, this.#model);
    show(fault ? line : `$ ${line}`, fault !== undefined);
    if (fault) return this.#act({ type: 'fault', fault });
    const terminal = TERMINALS.find(
      (name) => !this.#running.has(name) && this.#states.get(name)?.isAtPrompt !== false,
    );
    if (terminal === undefined) throw new ButtonError('busy');
    this.#running.set(terminal, line);
    await this.#type(terminal, line, show).finally(() => this.#running.delete(terminal));
  }

  async #type(terminal: string, line: string, show: (line: string) => void): Promise<void> {
    if (!this.#states.has(terminal))
      await this.#enter({ type: 'resize', terminal, columns: defaultColumns });
    const { text, status } = await this.#enter({ type: 'line', terminal, text: line }, show);
    if (text.endsWith('\n> ')) {
      await this.#enter({ type: 'interrupt', terminal });
      throw new ButtonError('incomplete');
    }
    if (status === undefined) return;
    const output = outputLines(text).slice(-ERROR_LINES).join('\n');
    throw output ? new ButtonError('output', output) : new ButtonError('status', String(status));
  }

  /** Enters an input. Resolves at the terminal's next prompt, with the text up to there. */
  #enter(
    input: Extract<Input, { terminal: string }>,
    show?: (line: string) => void,
  ): Promise<TerminalText> {
    const { terminal } = input;
    const before = this.#states.get(terminal)?.prompts ?? 0;
    let text = '';
    return new Promise((resolve) => {
      this.#listeners.set(terminal, (update) => {
        text = (text + update.text).slice(-KEPT_CHARACTERS);
        const last = outputLines(text).at(-1);
        if (last !== undefined) show?.(last);
        if (!update.isClosed && (update.prompts ?? 0) <= before) return;
        this.#listeners.delete(terminal);
        resolve({ ...update, text });
      });
      this.#act(input);
    });
  }
}

/** Returns the lines between a command's echo and the next prompt, without colours. */
function outputLines(text: string): string[] {
  const lines = text
    .replaceAll(/\x1b\[[\d;?]*[A-Za-z]/g, '')
    .split(/[\r\n]+/)
    .slice(1);
  // Output without a final line break shares its line with the prompt.
  const last = lines.pop()?.replace(/learner@\S+ $/, '') ?? '';
  if (commandStart(last) === undefined) lines.push(last);
  return lines.filter((line) => line.trim() !== '');
}
