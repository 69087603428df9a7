import { VimError } from './errors.ts';

const MAX_DEPTH = 400;

/** No key can interrupt a command, so one that takes more steps is stopped. */
const MAX_STEPS = 200_000;

/** Runs the keys and commands that one action of the user leads to. A failure skips the rest. */
export class StepRunner {
  readonly #report: (error: unknown) => void;
  readonly #settle: () => void;
  #hasFailed = false;
  #pending: Promise<void> | undefined;
  #depth = 0;
  #steps = 0;

  constructor(report: (error: unknown) => void, settle: () => void) {
    this.#report = report;
    this.#settle = settle;
  }

  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** Runs an action of the user. It calls `settle` at once, and again after a file operation. */
  start(action: () => void): void {
    this.recover();
    this.#steps = 0;
    this.guard(action);
    this.#settle();
    void this.#takePending()?.then(this.#settle);
  }

  run(steps: Iterable<() => void>): void {
    this.#continue(steps[Symbol.iterator]());
  }

  fail(error?: unknown): undefined {
    this.#hasFailed = true;
    if (error !== undefined) this.#report(error);
  }

  recover(): void {
    this.#hasFailed = false;
  }

  guard<Result>(run: () => Result): Result | undefined {
    try {
      return run();
    } catch (error) {
      return this.fail(error);
    }
  }

  waitFor(operation: Promise<void>): void {
    this.#pending = operation.catch((error: unknown) => this.fail(error));
  }

  #continue(steps: Iterator<() => void>): void {
    while (!this.#hasFailed) {
      if (this.#pending) {
        this.#pending = this.#pending.then(() => {
          this.#continue(steps);
          return this.#takePending();
        });
        return;
      }
      const step = steps.next();
      if (step.done) return;
      this.#depth += 1;
      if (this.#depth > MAX_DEPTH) this.fail(new VimError('E169: Command too recursive'));
      else if (++this.#steps > MAX_STEPS) this.fail(new VimError('Interrupted'));
      else this.guard(step.value);
      this.#depth -= 1;
    }
  }

  #takePending(): Promise<void> | undefined {
    const pending = this.#pending;
    this.#pending = undefined;
    return pending;
  }
}
