/** How the commands of a session ended: those that were typed, scripts, and requests of API clients. */
import type { ClientMessage, ServerMessage } from '../../src/k8s/client/wire.ts';
import { type TraceEntry, timeResolution } from '../../src/kernel/index.ts';
import type { TimedInput } from '../../src/world/index.ts';
import type { SessionFile } from '../../src/session/session-file.ts';

interface Command {
  readonly at: number;
  readonly terminal?: string;
  text: string;
  /** An exit code, or the status of an answer. */
  status?: number;
  /** When the shell waited for the next one. */
  endedAt?: number;
  /** What its terminal showed meanwhile, with the prompt at its end. */
  shown: string;
}

/** A terminal, as its shell sees it. */
interface Shell {
  isAtPrompt: boolean;
  /** What runs there, or ended there last. */
  command?: Command;
  /** What was shown since the prompt: a line that had been typed ahead. */
  ahead: string;
}

/** Follows a history, and keeps its commands. */
export class CommandLog {
  private readonly commands: Command[] = [];
  /** Lines that no shell has read yet. */
  private readonly typed: TimedInput[];
  private readonly shells = new Map<string, Shell>();
  /** What is done without a terminal, by its number. */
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

  /** What the API server answers to a client from outside. */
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

  /** A line for each command: how it ended (`-`: it did not; `?`: nobody knows), and what it was. */
  get lines(): readonly string[] {
    return this.commands
      .toSorted((a, b) => a.at - b.at)
      .map(({ status, endedAt, terminal = 'console', text }) => {
        const end = status ?? (endedAt === undefined ? '-' : '?');
        const place = terminal === 'console' ? '' : `${terminal}$ `;
        return `${end} ${place}${text.replaceAll('\n', '\\n')}`;
      });
  }

  /** Whether history itself says how typed commands ended; older programs' does not. */
  get isTold(): boolean {
    return this.ended.every(({ status }) => status !== undefined);
  }

  /** `echo $?` behind each typed command, as soon as its shell waits for the next one. */
  get questions(): readonly TimedInput[] {
    return this.ended.flatMap((command) => {
      const { terminal = '', endedAt = 0 } = command;
      // What had been typed ahead comes first: then there is nobody to ask.
      const isHurried = this.commands.some(
        (other) => other !== command && other.terminal === terminal && other.at === endedAt,
      );
      const input = { type: 'line', terminal, text: 'echo $?' } as const;
      return isHurried ? [] : [{ at: endedAt + timeResolution, input }];
    });
  }

  /** Takes the answers out of the same history with those questions in it. */
  learnFrom(asked: CommandLog): void {
    for (const command of this.ended) {
      const answer = asked.commands.find(
        ({ at, terminal }) =>
          terminal === command.terminal && at === (command.endedAt ?? 0) + timeResolution,
      );
      const [, status] = /^(\d+)$/m.exec(answer?.shown ?? '') ?? [];
      if (status !== undefined) command.status = Number(status);
    }
  }

  /** Typed commands that have come to their end. */
  private get ended(): readonly Command[] {
    return this.commands.filter(({ endedAt }) => endedAt !== undefined);
  }

  private begin(shell: Shell, at: number, terminal: string): void {
    const typed = this.typed.findIndex(
      ({ at: typedAt, input }) =>
        typedAt === at && input.type === 'line' && input.terminal === terminal,
    );
    const [line] = typed < 0 ? [] : this.typed.splice(typed, 1);
    // Of several that were pasted each has its turn: the terminal shows it then.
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

/** The shell asks for the rest: a quote or a loop is open. */
const isUnfinished = ({ shown }: Command): boolean => /(^|\n)> $/.test(shown);
