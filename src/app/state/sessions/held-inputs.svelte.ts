/** The inputs that wait, in order, while a session opens. They never go to another session. */
import type { Input } from '../../../worker/protocol.ts';
import { type Steps, wait } from '../opening-actor.ts';

type LineInput = Extract<Input, { type: 'line' }>;

class HeldInputs {
  inputs = $state.raw<readonly Input[]>([]);
  /** The inputs that were sent, until the session is saved with them. A reload sends them again. */
  unsaved: readonly Input[] = [];
  /** The inputs that did not run, as when their session did not open. */
  dropped = $state.raw<readonly Input[]>([]);
  readonly #waiting: (() => void)[] = [];

  /** Resolves when the input has been sent or dropped. */
  add(input: Input): Promise<void> {
    // A learner who sees nothing happen to the cluster presses the button again.
    const isRepeated =
      (input.type === 'fault' || input.type === 'visit') &&
      JSON.stringify(input) === JSON.stringify(this.inputs.at(-1));
    if (!isRepeated) this.inputs = [...this.inputs, input];
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  linesOf(terminal: string): LineInput[] {
    return this.inputs.filter(
      (each): each is LineInput => each.type === 'line' && each.terminal === terminal,
    );
  }

  /** Takes inputs back. Returns whether there were any. */
  cancel(inputs: readonly Input[]): boolean {
    this.inputs = this.inputs.filter((each) => !inputs.includes(each));
    return inputs.length > 0;
  }

  drop(): void {
    if (this.inputs.length > 0) this.dropped = this.inputs;
    this.inputs = [];
  }

  /** Drops the lines that the lesson's step does not allow, also those that arrive meanwhile. */
  *dropForbidden(refusedIn: (line: string) => Promise<string | undefined>): Steps {
    const { inputs } = this;
    for (const input of inputs) {
      if (input.type !== 'line' || (yield* wait(refusedIn(input.text))) === undefined) continue;
      this.cancel([input]);
      this.dropped = [...this.dropped, input];
    }
    if (inputs !== this.inputs) yield* this.dropForbidden(refusedIn);
  }

  /** Sends all inputs at once, so that a save has all or none of them. */
  async release(send: (input: Input) => Promise<void>): Promise<void> {
    const waiting = this.#waiting.splice(0);
    const { inputs } = this;
    this.inputs = [];
    this.unsaved = [...this.unsaved, ...inputs];
    await Promise.all(inputs.map(send));
    for (const resolve of waiting) resolve();
  }
}

export const heldInputs = new HeldInputs();
