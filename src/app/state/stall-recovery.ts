/** Shows that the worker does not answer, keeps the stored session safe, and restarts the worker. */
import type { Notice } from '../ui/notice.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { currentNotice, showNotice, closeNotice } from '../ui/notices.svelte.ts';
import type { Watchdog } from './connection/watchdog.ts';
import { lifecycle } from './lifecycle.svelte.ts';
import { Listeners } from './listeners.ts';
import { heldInputs } from './sessions/held-inputs.svelte.ts';
import { keeper, saver } from './sessions/saver.ts';

class StallRecovery {
  /** Called when a restart begins, which drops the lines that were sent. */
  readonly restarts = new Listeners();
  #watchdog: Watchdog | undefined;
  #notice: Notice | undefined;
  /** Whether a Ctrl-C has not reached the worker yet. */
  #isInterrupting = false;

  attach = (watchdog: Watchdog): void => {
    this.#watchdog = watchdog;
    watchdog.onChange = () => this.#onChange(watchdog);
  };

  get isStalled(): boolean {
    return this.#watchdog?.isStalled === true;
  }

  /** Whether a stored session is being replayed that `cancelOpening` can give up. */
  get canCancel(): boolean {
    return this.#watchdog?.canCancel === true;
  }

  cancelOpening = (): void => {
    this.restarts.emit();
    this.#watchdog?.cancelOpening();
  };

  /** Handles Ctrl-C: calls `send`, and restarts the worker if it turns out not to answer. */
  async interrupt(send: () => Promise<void>): Promise<void> {
    if (this.#watchdog?.isStalled === true) return this.#restart(this.#watchdog);
    // While a session opens, every input waits, and a slow download can look like a stall.
    this.#isInterrupting = this.#watchdog?.isOpening === false;
    await send();
    this.#isInterrupting = false;
  }

  #onChange(watchdog: Watchdog): void {
    if (!watchdog.isStalled) {
      if (currentNotice() === this.#notice) closeNotice();
      if (!watchdog.isOpening) saver.saveSoon();
      return;
    }
    if (watchdog.isDownloading && !this.#isInterrupting)
      return showNotice((this.#notice = { text: i18n.current.downloadingNode, kind: 'good' }));
    if (!watchdog.isOpening) heldInputs.unsaved = [];
    if (this.#isInterrupting) return void this.#restart(watchdog);
    const { session } = watchdog.fallback;
    // A new session has nothing to undo while it starts.
    if (session === undefined) return;
    const action = { text: i18n.current.stopStalled, run: () => void this.#restart(watchdog) };
    showNotice((this.#notice = { text: i18n.current.stalled, kind: 'bad', action }));
    // A reload must not run into the same freeze.
    if (!watchdog.isOpening) keeper.save({ session }).catch(() => undefined);
  }

  async #restart(watchdog: Watchdog): Promise<void> {
    this.#isInterrupting = false;
    // Later inputs of a stored session are dropped too, so keep the stored one as it is.
    if (watchdog.isOpening) keeper.fork();
    closeNotice();
    if (!lifecycle.isOpening) lifecycle.send({ type: 'expect', session: lifecycle.session });
    this.restarts.emit();
    await watchdog.restart();
    showNotice({ text: i18n.current.restarted, kind: 'good', closesOnInput: true });
    saver.saveSoon();
  }
}

export const stall = new StallRecovery();
