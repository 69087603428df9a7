/** Collects the results of a session's typed commands, scripts and API requests. */
import type { ClientMessage, ServerMessage } from '../../src/k8s/client/wire.ts';
import { type TraceEntry, timeResolution } from '../../src/kernel/index.ts';
import type { TimedInput } from '../../src/world/index.ts';
import type { SessionFile } from '../../src/session/session-file.ts';

interface Command {
  readonly at: number;
  readonly terminal?: string;
  text: string;
  /** An exit code or an HTTP status. */
  status?: number;
  /** The time of the next prompt. */
  endedAt?: number;
  /** The terminal's output during the command, including the next prompt. */
  shown: string;
}

/** The state of a terminal's shell. */
interface Shell {
  isAtPrompt: boolean;
  /** The running command, or the last one. */
  command?: Command;
  /** The output since the prompt: a line that was typed ahead. */
  ahead: string;
}

/** Collects the commands from a trace. */
export class CommandLog {
  private readonly commands: Command[] = [];
  /** Lines that no shell has read yet. */
  private readonly typed: TimedInput[];
  private readonly shells = new Map<string, Shell>();
  /** Scripts and API requests, by their number. */
  private readonly others = new Map<string, Command>();

  constructor({ inputs }: SessionFile) {
    this.typed = inputs.filter(({ input }) => input.type === 'line');
    for (const { at, input } of inputs) {
      if (input.type === 'script') this.expect(`run ${input.run}`, at, `script ${input.run}`);
      if (input.type !== 'api') continue;
      const message = input.message as ClientMessage | null;
      if (message?.type !== 'request') continue;
      const { method, path } = message.request;
      this.expect(`request ${input.client}/${message.id}`, at, `${method} ${path}`);
    }
  }

  /** Records the API server's response to an external client. */
  answer(client: number, message: ServerMessage): void {
    if (message.type !== 'response') return;
    const command = this.others.get(`request ${client}/${message.id}`);
    if (command !== undefined) command.status = message.response.status;
  }

  take({ at, record }: TraceEntry): void {
    const { type, terminal } = record as { type: string; terminal?: string };
    if (type === 'ran') {
      const command = this.others.get(`run ${String(record['run'])}`);
      if (command !== undefined) command.status = Number(record['code']);
    }
    if (terminal === undefined) return;
    let shell = this.shells.get(terminal);
    if (shell === undefined) this.shells.set(terminal, (shell = { isAtPrompt: false, ahead: '' }));
    if (type === 'terminal') {
      const text = String(record['text']);
      if (shell.isAtPrompt) shell.ahead += text;
      else if (shell.command !== undefined) shell.command.shown += text;
    } else if (type === 'prompt') {
      shell.isAtPrompt = record['isAtPrompt'] === true;
      if (!shell.isAtPrompt) return this.begin(shell, at, terminal);
      shell.ahead = '';
      if (shell.command === undefined || isUnfinished(shell.command)) return;
      shell.command.endedAt = at;
      const last = record['last'] as { readonly status: number } | undefined;
      if (last !== undefined) shell.command.status = last.status;
    }
  }

  /** One line per command: its status (`-` if unfinished, `?` if unknown) and its text. */
  get lines(): readonly string[] {
    return this.commands
      .toSorted((a, b) => a.at - b.at)
      .map(({ status, endedAt, terminal = 'console', text }) => {
        const end = status ?? (endedAt === undefined ? '-' : '?');
        const place = terminal === 'console' ? '' : `${terminal}$ `;
        return `${end} ${place}${text.replaceAll('\n', '\\n')}`;
      });
  }

  /** Whether the trace has the exit codes of typed commands. Older releases did not record them. */
  get hasExitCodes(): boolean {
    return this.ended.every(({ status }) => status !== undefined);
  }

  /** Inputs that run `echo $?` after each typed command. */
  get exitCodeQueries(): readonly TimedInput[] {
    return this.ended.flatMap((command) => {
      const { terminal = '', endedAt = 0 } = command;
      // Skip a command if the next one was typed ahead, because that runs first.
      const isHurried = this.commands.some(
        (other) => other !== command && other.terminal === terminal && other.at === endedAt,
      );
      const input = { type: 'line', terminal, text: 'echo $?' } as const;
      return isHurried ? [] : [{ at: endedAt + timeResolution, input }];
    });
  }

  /** Copies the exit codes from a replay that included `exitCodeQueries`. */
  copyExitCodesFrom(asked: CommandLog): void {
    for (const command of this.ended) {
      const answer = asked.commands.find(
        ({ at, terminal }) =>
          terminal === command.terminal && at === (command.endedAt ?? 0) + timeResolution,
      );
      const [, status] = /^(\d+)$/m.exec(answer?.shown ?? '') ?? [];
      if (status !== undefined) command.status = Number(status);
    }
  }

  /** The typed commands that have finished. */
  private get ended(): readonly Command[] {
    return this.commands.filter(({ endedAt }) => endedAt !== undefined);
  }

  private begin(shell: Shell, at: number, terminal: string): void {
    const typed = this.typed.findIndex(
      ({ at: typedAt, input }) =>
        typedAt === at && input.type === 'line' && input.terminal === terminal,
    );
    const [line] = typed < 0 ? [] : this.typed.splice(typed, 1);
    // When several lines are pasted, the terminal shows each one as it starts.
    const shown = line?.input.type === 'line' ? line.input.text : shell.ahead;
    const text = shown.split('\n', 1)[0] ?? '';
    const { command } = shell;
    if (command !== undefined && command.endedAt === undefined) {
      command.text += `\n${text}`;
      command.shown = '';
      return;
    }
    shell.command = { at, terminal, text, shown: '' };
    this.commands.push(shell.command);
  }

  private expect(key: string, at: number, text: string): void {
    const command = { at, text, shown: '' };
    this.others.set(key, command);
    this.commands.push(command);
  }
}

/** Whether the shell shows a continuation prompt, because a quote or a loop is open. */
const isUnfinished = ({ shown }: Command): boolean => /(^|\n)> $/.test(shown);
