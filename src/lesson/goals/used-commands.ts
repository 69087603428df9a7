/** Tracks the commands used since a step started, by their meaning. */
import { type CommandMeaning, normalizeCommand, matchesCommand } from './command-meaning.ts';
import type { EndedProgram, HistoryRecord } from '../../trace/records.ts';
import { isReadOnlyCommand } from './read-only-commands.ts';

/** Exit code 130 counts as success: Ctrl-C is the normal end of commands such as `watch`. */
const isSuccess = (code: number): boolean => code === 0 || code === 130;

interface EndedCommand {
  readonly args: readonly string[];
  readonly meaning: CommandMeaning;
  readonly hasWorked: boolean;
}

export class UsedCommands {
  /** The finished commands, and whether each succeeded. */
  private readonly ended: EndedCommand[] = [];
  /** The commands of each terminal's running line. Aliases and scripts are resolved only when it ends. */
  private readonly typed = new Map<string, readonly CommandMeaning[]>();

  type(line: string, terminal = ''): void {
    this.typed.set(terminal, commandsIn(line));
  }

  /** Records a finished program, on the laptop or over ssh. */
  end({ args, code }: EndedProgram): void {
    const meaning = normalizeCommand(args);
    if (typeof meaning !== 'string') this.ended.push({ args, meaning, hasWorked: isSuccess(code) });
  }

  handleRecord(record: HistoryRecord): void {
    if (record.type === 'input') this.type(record.what, record.on.terminal);
    if (record.type !== 'prompt' || !record.isAtPrompt) return;
    this.typed.delete(record.terminal);
    // Closing a terminal (SIGHUP, 129) ends a watch as Ctrl-C does.
    for (const { args, code } of record.last.programs)
      this.end({ args, code: record.isClosed && code === 129 ? 130 : code });
  }

  hasWorked(wanted: CommandMeaning): boolean {
    // `echo kubectl get nodes` must not match. A program under `sudo` ends under its own name.
    return this.ended.some(
      ({ meaning, hasWorked }) =>
        hasWorked && meaning.words[0] === wanted.words[0] && matchesCommand(meaning, wanted),
    );
  }

  /** Returns the last finished command with the same program and verb, apart from `others`. */
  findNearest(wanted: CommandMeaning, others: readonly CommandMeaning[]): EndedCommand | undefined {
    return this.ended.findLast(
      ({ meaning }) =>
        wanted.words.slice(0, 2).every((word, i) => meaning.words[i] === word) &&
        (matchesCommand(meaning, wanted) ||
          !others.some((other) => matchesCommand(meaning, other))),
    );
  }

  wasTried(wanted: CommandMeaning): boolean {
    return this.tried.some((meaning) => matchesCommand(meaning, wanted));
  }

  /** Returns a tried command of the allowed programs that is neither allowed nor read-only. */
  findUnlisted(allowed: readonly CommandMeaning[]): string | undefined {
    return this.tried
      .filter((meaning) => allowed.some(({ words }) => words[0] === meaning.words[0]))
      .filter((meaning) => !allowed.some((one) => matchesCommand(meaning, one)))
      .map(({ words }) => words.join(' '))
      .find((text) => !isReadOnlyCommand(text));
  }

  private get tried(): readonly CommandMeaning[] {
    return [...this.ended.map(({ meaning }) => meaning), ...[...this.typed.values()].flat()];
  }
}

/** Captures the remote command of `ssh [-t] HOST [sudo] COMMAND`. */
const behindSsh = /^\s*ssh\s+(?:-\w+\s+)*\S+\s+["']?(?:sudo\s+)?(.+)/;

/** Returns the commands in a typed line, as far as possible without a shell. */
function commandsIn(line: string): readonly CommandMeaning[] {
  return line
    .split(/[;|&\n]+/)
    .flatMap((part) => [part, ...(behindSsh.exec(part)?.slice(1) ?? [])])
    .map((part) => normalizeCommand(splitArguments(part)))
    .filter((meaning) => typeof meaning !== 'string');
}

/** Splits a command into arguments. Quotes keep spaces. */
export const splitArguments = (text: string): readonly string[] =>
  (text.match(/(?:[^\s"']+|"[^"]*"|'[^']*')+/g) ?? []).map((word) => word.replaceAll(/["']/g, ''));
