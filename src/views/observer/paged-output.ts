/** Puts a pager's events in order with a terminal's output, and marks what the pager has printed. */
import type { TerminalPart } from '../views.ts';

export class PagedOutput {
  /** The parts since the last update. Undefined if there was only ordinary output. */
  private parts: TerminalPart[] | undefined;
  /** The texts that a pager has printed, and that are on their way to the terminal. */
  private readonly coming: string[] = [];

  expect(text: string): void {
    if (text !== '') this.coming.push(text);
  }

  /** Adds a part. `earlier` is the terminal's output since the last update. */
  add(part: TerminalPart, earlier = ''): void {
    (this.parts ??= [{ is: 'output', text: earlier }]).push(part);
  }

  print(text: string, earlier = ''): void {
    const arrived = this.coming.splice(0, this.coming.indexOf(text) + 1);
    if (arrived.length > 0) this.add({ is: 'pager-output', text }, earlier);
    else if (text !== '') this.parts?.push({ is: 'output', text });
  }

  /** Removes and returns the parts. */
  drain(): readonly TerminalPart[] | undefined {
    const { parts } = this;
    this.parts = undefined;
    return parts;
  }
}
