import { type Process, take } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { splitLines, readOperand, stepsPerLine } from '../../command.ts';
import { countSteps, throttle } from '../../limits/step-limits.ts';

/** Reads the lines of files or standard input one at a time, with lookahead. */
export class LineReader {
  private readonly process: Process;
  private readonly paths: string[];
  private ready: string[] = [];
  /** The index of the next line in `ready`. */
  private position = 0;
  private pending = '';
  private isAtEnd: boolean;
  private readonly isInput: boolean;
  /** Whether a file could not be read. */
  hasFailed = false;
  private endsOpen = false;

  /** The line terminator: NUL with `-z`. */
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
    return this.ready[this.position++];
  }

  /** Whether the line just read is the last and has no terminator, so that the output gets none. */
  get isUnterminated(): boolean {
    return this.endsOpen && this.paths.length === 0 && this.position >= this.ready.length;
  }

  /** Whether there is no further line. */
  *isLast(): Coroutine<boolean> {
    yield* this.fill();
    return this.position >= this.ready.length;
  }

  /** Creates a reader for a text. */
  static of(process: Process, text: string): LineReader {
    const lines = new LineReader(process, []);
    lines.ready = splitLines(text);
    lines.isAtEnd = true;
    return lines;
  }

  private *fill(): Coroutine {
    while (this.position >= this.ready.length && !this.isAtEnd) {
      this.position = 0;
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
