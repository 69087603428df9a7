/** The newest prompt of each interactive shell. Only queries read it, so it is not in the history. */
import type { Process } from '../host/index.ts';
import type { ShellState } from './state.ts';

export interface LastPrompt {
  readonly text: string;
  /** The time on the machine's clock. */
  readonly at: number;
  /** The command before this prompt, as it was typed. */
  readonly typed: string;
  /** The prompt at which that command was typed. */
  readonly typedAt: string;
  /** Whether the shell waits for the rest of the command. */
  readonly isUnfinished: boolean;
}

export const lastPrompts = new WeakMap<Process, { prompt: LastPrompt; state: ShellState }>();
