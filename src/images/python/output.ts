import type { Process } from '../../host/index.ts';

const bufferSize = 8192;

/**
 * Python's standard output. Unless it is a terminal, text waits in a buffer until that is full or
 * flushed. So a script's log can stay empty, and the text is lost if a signal ends the process.
 */
export class BufferedOutput {
  readonly process: Process;
  private readonly isImmediate: boolean;
  private text = '';

  constructor(process: Process, isImmediate: boolean) {
    this.process = process;
    this.isImmediate = isImmediate;
  }

  write(text: string, isFlushed: boolean): void {
    this.text += text;
    if (isFlushed || this.isImmediate || this.text.length >= bufferSize) this.flush();
  }

  flush(): void {
    const { text } = this;
    this.text = '';
    if (text !== '') this.process.print(text);
  }
}
