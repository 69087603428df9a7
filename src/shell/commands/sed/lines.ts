import { type Process, take } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { splitLines, readOperand, stepsPerLine } from '../../command.ts';
import { countSteps, throttle } from '../../step-limits.ts';

/** The lines of files or of standard input, one by one, with a look ahead where it is asked for. */
export class Lines {
  private readonly process: Process;
  private readonly paths: string[];
  private ready: string[] = [];
  /** How many of those that are ready have been given. */
  private given = 0;
  private pending = '';
  private isAtEnd: boolean;
  private readonly isInput: boolean;
  /** A file could not be read. */
  hasFailed = false;
  private endsOpen = false;

  /** What ends a line: with `-z`, a zero byte. */
  readonly end: string;

  constructor(process: Process, paths: readonly string[], end = '\n') {
    this.end = end;
    this.process = process;
    this.paths = [...paths];
    this.isInput = paths.length === 0;
    this.isAtEnd = false;
  }

  *next(): Coroutine<string | undefined> {
    if (countSteps(this.process, stepsPerLine)) yield* throttle(this.process);
    yield* this.fill();
    return this.ready[this.given++];
  }

  /** The line that was given last is the last, and had no line end: then it gets none. */
  get isOpen(): boolean {
    return this.endsOpen && this.paths.length === 0 && this.given >= this.ready.length;
  }

  /** Whether there is no further line. */
  *isLast(): Coroutine<boolean> {
    yield* this.fill();
    return this.given >= this.ready.length;
  }

  /** Those of a text that is at hand. */
  static of(process: Process, text: string): Lines {
    const lines = new Lines(process, []);
    lines.ready = splitLines(text);
    lines.isAtEnd = true;
    return lines;
  }

  private *fill(): Coroutine {
    while (this.given >= this.ready.length && !this.isAtEnd) {
      this.given = 0;
      this.ready = [];
      if (this.isInput) yield* this.readChunk();
      else yield* this.readFile();
    }
  }

  private *readFile(): Coroutine {
    const path = this.paths.shift();
    if (path === undefined) {
      this.isAtEnd = true;
      return;
    }
    const text = yield* readOperand(this.process, path);
    if (text === undefined) this.hasFailed = true;
    else this.ready = splitLines(text, this.end);
    this.endsOpen = text !== undefined && text !== '' && !text.endsWith(this.end);
  }

  private *readChunk(): Coroutine {
    const chunk = yield* take(this.process.stdin);
    if (chunk === undefined || chunk === '') {
      this.isAtEnd = true;
      this.endsOpen = this.pending !== '';
      if (this.endsOpen) this.ready.push(this.pending);
      return;
    }
    const lines = (this.pending + chunk).split(this.end);
    this.pending = lines.pop() ?? '';
    this.ready = lines;
  }
}
