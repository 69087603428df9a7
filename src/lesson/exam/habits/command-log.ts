/** Reads from the terminals' output which commands the learner ran, on which machine and as whom. */
import type { Ms } from '../../../kernel/index.ts';
import type { TimedInput } from '../../../world/index.ts';

export interface LoggedCommand {
  readonly at: Ms;
  readonly terminal: string;
  readonly user: string;
  /** The host in its prompt, which may also be a Pod. */
  readonly host: string;
  /** Its first line. */
  readonly text: string;
  /** The start of its output. */
  output: string;
}

const prompt = /(root|learner|candidate)@([\w.-]+):[~/]\S*[$#] (.*)$/;
const maxLength = 2_000;

/** Returns the machine on which a command works: that of `ssh HOST COMMAND`, or else its own. */
export const targetOf = ({ text, host }: LoggedCommand): string =>
  /^ssh (?:-[nqtT] )*(?:\w+@)?([\w.-]+) +\S/.exec(text)?.[1] ?? host;

export class CommandLog {
  readonly commands: LoggedCommand[] = [];
  /** The unfinished last line, by terminal. */
  private readonly lastLines = new Map<string, string>();
  /** The command after which no prompt has come yet, by terminal. */
  private readonly running = new Map<string, LoggedCommand>();
  private readonly typedLines: ReadonlySet<string>;

  constructor(inputs: readonly TimedInput[]) {
    const lines = inputs.flatMap(({ input }) =>
      input.type === 'line' ? input.text.split('\n') : [],
    );
    this.typedLines = new Set(lines.map((line) => line.trim()));
  }

  /** The typed lines that no prompt showed. Some may be commands that were typed ahead. */
  get otherLines(): string[] {
    const logged = new Set(this.commands.map(({ text }) => text));
    return [...this.typedLines].filter((line) => !logged.has(line));
  }

  handleOutput(at: Ms, terminal: string, output: string): void {
    const lines = ((this.lastLines.get(terminal) ?? '') + output).split('\n');
    const last = (lines.pop() ?? '').slice(-maxLength);
    this.lastLines.set(terminal, last);
    for (const line of lines) this.addLine(at, terminal, line.slice(0, maxLength));
    if (prompt.test(last)) this.running.delete(terminal);
  }

  /** Returns the newest command that is running on a machine. */
  runningOn(machine: string): LoggedCommand | undefined {
    return [...this.running.values()].findLast((command) => targetOf(command) === machine);
  }

  private addLine(at: Ms, terminal: string, line: string): void {
    const [, user, host = '', text = ''] = prompt.exec(line) ?? [];
    const current = this.running.get(terminal);
    if (user !== undefined && this.typedLines.has(text.trim())) {
      const command = { at, terminal, user, host, text: text.trim(), output: '' };
      this.commands.push(command);
      this.running.set(terminal, command);
    } else if (current && current.output.length < maxLength) current.output += `${line}\n`;
  }
}
