/**
 * Shows each pasted line at the prompt of the remote shell that reads it. `ssh` and `kubectl exec`
 * forward all lines at once, so the local terminal cannot know when that is.
 */

interface Prompt {
  readonly text: string;
  /** The line that the shell has read at it. */
  line?: string;
}

export class RemoteEcho {
  /** The prompts that are on their way through the network, in order. */
  private coming: Prompt[] = [];
  /** Whether a prompt has arrived, and no line has been shown at it yet. */
  private isWaiting = false;

  expectPrompt(text: string): void {
    if (text !== '') this.coming.push({ text });
  }

  /** Notes that the shell has read a line at its newest prompt. Returns the text to show now. */
  read(line: string): string {
    const prompt = this.coming.at(-1);
    if (prompt === undefined) return this.isWaiting ? this.echo(line) : '';
    prompt.line = line;
    return '';
  }

  /** Returns the part of the local terminal's echo to show now: at a prompt, the first line. */
  echo(text: string): string {
    if (!this.isWaiting) return text;
    this.isWaiting = false;
    return text.slice(0, text.indexOf('\n') + 1);
  }

  /** Returns the output, followed by its line if it is a prompt at which one has been read. */
  print(text: string): string {
    const index = this.coming.findIndex((each) => each.text === text);
    const prompt = this.coming.splice(0, index + 1).at(-1);
    if (prompt === undefined) return text;
    this.isWaiting = prompt.line === undefined;
    return text + (prompt.line ?? '');
  }

  /** Forgets the prompts that were lost with their connection. */
  dropComing(): void {
    this.coming = [];
  }
}
