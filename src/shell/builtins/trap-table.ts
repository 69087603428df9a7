/** A shell's trap actions. */
import { Inbox, type Process, type Signal } from '../../host/index.ts';

/** The trigger of a trap: a signal, the shell's exit, or a failed command. */
export type TrapCondition = Signal | 'EXIT' | 'ERR';

/** The trap actions, and the signals whose actions have not run yet. */
export class Traps {
  readonly actions = new Map<TrapCondition, string>();
  readonly pending = new Inbox<Signal>();
  /** Whether the ERR trap is running. */
  isInErrTrap = false;
  private isInstalled = false;

  /** The signals with an empty action. They stay ignored after `exec`. */
  get ignored(): Signal[] {
    return [...this.actions].flatMap(([condition, action]) =>
      action === '' && condition !== 'EXIT' && condition !== 'ERR' ? [condition] : [],
    );
  }

  /** Installs the signal handler. It queues signals until the current command ends. */
  install(process: Process): void {
    if (this.isInstalled) return;
    this.isInstalled = true;
    const before = process.trap;
    process.trap = (signal) => {
      const action = this.actions.get(signal);
      if (action === undefined) return before?.(signal) ?? false;
      if (action !== '') this.pending.push(signal);
      return true;
    };
  }
}
