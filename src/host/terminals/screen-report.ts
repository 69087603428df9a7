/**
 * Reports that tell the page how to show a terminal's output. They are not hashed and cause no
 * events, so a program behaves the same in the page, in a script and in a replay.
 */
import type { Process } from '../processes/process.ts';
import { screenOf } from './terminal.ts';

/** How `less`, `more` or `man` wants its text to be paged. */
export interface PagerOptions {
  readonly title: string;
  /** The letters of less's options that are on, such as `NS`. */
  readonly flags: string;
  /** The keys to start with, from `+G` or `+/word`. */
  readonly keys: string;
}

export type PagerEvent =
  | { readonly is: 'pager-start'; readonly options: PagerOptions }
  | { readonly is: 'pager-text'; readonly text: string }
  | { readonly is: 'pager-end' };

/** A history expansion, so that the up arrow recalls `sudo ls` and not `sudo !!`. */
export interface ExpansionEvent {
  readonly is: 'expansion';
  readonly typed: string;
  readonly expanded: string;
}

export type ScreenEvent =
  | ExpansionEvent
  | PagerEvent
  /** The pager is about to print this text, which it has already reported. */
  | { readonly is: 'pager-output'; readonly text: string }
  /** A remote shell is about to print its prompt, or has read a line at it. */
  | { readonly is: 'remote-prompt' | 'remote-line'; readonly text: string };

export type ScreenRecord = {
  readonly type: 'screen';
  readonly terminal: string;
  readonly event: ScreenEvent;
};

/** Reports an event to the terminal that shows a process's output, if there is one. */
export function reportToScreen(process: Process, event: ScreenEvent): void {
  const terminal = screenOf(process);
  if (terminal !== undefined)
    process.site.report({ type: 'screen', terminal, event } satisfies ScreenRecord);
}
