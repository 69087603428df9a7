import { Inbox } from '../processes/inbox.ts';
import type { Process, OutputSink } from '../processes/process.ts';

/** The state of a terminal, as the attached processes see it. */
export interface Tty {
  columns: number;
  /** The number of rows. The default is 24. */
  rows?: number;
  /** The processes that Ctrl-C interrupts. The shell sets them for each job. */
  foreground: readonly Process[];
  /** True while a shell waits for a command on it. */
  isAtPrompt: boolean;
  /** The exit code of the last command (`$?`). The shell sets it before each prompt. */
  status?: number;
  /** The name of the user's terminal that shows its output, also through `ssh` or `kubectl exec`. */
  screen?: string | undefined;
  /** True once the user has closed it. */
  isHungUp?: boolean;
}

/** Whether a process's standard output is its terminal, like `isatty(1)`. */
export const isStdoutTerminal = ({ tty, stdout }: Process): boolean =>
  tty !== undefined && !stdout.isPipe && stdout.file === undefined;

/** Returns the name of the user's terminal that shows a process's standard output, if one does. */
export const screenOf = (process: Process): string | undefined =>
  isStdoutTerminal(process) ? process.tty?.screen : undefined;

/** Whether a process reads from its terminal, and not from a pipe or a file. */
export function isStdinTerminal(process: Process): boolean {
  const { tty, stdin } = process;
  let first = process;
  for (let one = process.parent; one !== undefined; one = one.parent)
    if (one.tty === tty) first = one;
  return tty !== undefined && stdin === first.stdin;
}

/** Ctrl-C: SIGINT to the foreground job. */
export function interrupt(tty: Tty): void {
  for (const process of processGroupOf(tty.foreground)) process.kill('SIGINT');
}

/** Returns the processes with all their descendants, like a process group. */
export function processGroupOf(processes: readonly Process[]): readonly Process[] {
  const group = new Set(processes.filter(({ isRunning }) => isRunning));
  // Children follow their parents in the table. The jobs of an interactive shell are separate
  // groups.
  for (const process of processes[0]?.machine.processes.values() ?? []) {
    const { parent } = process;
    if (parent !== undefined && group.has(parent) && !parent.hasJobControl) group.add(process);
  }
  return [...group];
}

/**
 * A terminal with its line discipline: typed lines are echoed and become standard input, and output
 * is passed to `show`. Lines arrive whole, because the page does the line editing.
 */
export class Terminal implements Tty, OutputSink {
  screen: string | undefined;
  columns: number;
  foreground: readonly Process[] = [];
  status = 0;
  readonly input = new Inbox<string>();
  private readonly show: (text: string, isEcho?: boolean) => void;
  private readonly prompted: (isAtPrompt: boolean) => void;
  private isPrompting = false;
  private hasPrompted = false;

  /** @param prompted called when a shell starts or stops waiting for a command. */
  constructor(
    columns: number,
    show: (text: string, isEcho?: boolean) => void,
    prompted: (isAtPrompt: boolean) => void = () => undefined,
  ) {
    this.columns = columns;
    this.show = show;
    this.prompted = prompted;
  }

  get isAtPrompt(): boolean {
    return this.isPrompting;
  }

  set isAtPrompt(isAtPrompt: boolean) {
    if (isAtPrompt === this.isPrompting) return;
    this.isPrompting = isAtPrompt;
    this.hasPrompted ||= isAtPrompt;
    this.prompted(isAtPrompt);
    // Type-ahead was already echoed when it was typed. The prompt shows it again.
    const ahead = isAtPrompt ? this.input.next : undefined;
    if (ahead !== undefined) this.show(ahead, true);
  }

  write(text: string): boolean {
    this.show(text);
    return true;
  }

  end(): void {
    // The terminal outlives its programs.
  }

  /**
   * Handles typed lines. Nothing is echoed before the shell's first prompt. If several lines arrive
   * at a prompt, only the first is echoed now, and each later one at its own prompt.
   */
  line(text: string): void {
    const lines = text.split('\n');
    if (this.hasPrompted) this.show(`${this.isAtPrompt ? lines[0] : text}\n`, true);
    this.isAtPrompt = false;
    for (const line of lines) this.input.push(`${line}\n`);
  }

  /** Ctrl-C. */
  interrupt(): void {
    this.show('^C\n');
    interrupt(this);
  }

  /** Ctrl-D on an empty line: an empty read, which programs treat as end of file. */
  endOfFile(): void {
    this.input.push('');
  }
}
