/** Tracks the commands used since a step started, by their meaning. */
import { type CommandMeaning, normalizeCommand, matchesCommand } from './command-meaning.ts';
import { type EndedProgram, recordOf } from '../../trace/records.ts';
import { isReadOnlyLine } from './read-only-commands.ts';
import { startsReadOnly } from './earlier-command-rules.ts';
import { changeOf } from '../../trace/command-history.ts';
import { currentRevision, startedWith } from '../../lib/corrections.ts';
import { watchRecordOf } from '../../trace/watch-records.ts';
import type { TraceEntry } from '../../kernel/index.ts';

/** Exit code 130 counts as success: Ctrl-C is the normal end of commands such as `watch`. */
const isSuccess = (code: number): boolean => code === 0 || code === 130;

/** Returns the arguments with `kubectl` in place of `/usr/bin/kubectl`. */
const withoutPath = ([path = '', ...rest]: readonly string[]): readonly string[] => [
  path.replace(/^(\/usr(\/local)?)?\/s?bin\//, ''),
  ...rest,
];

interface EndedCommand {
  readonly args: readonly string[];
  readonly meaning: CommandMeaning;
  readonly hasWorked: boolean;
}

export class UsedCommands {
  /** The finished commands, and whether each succeeded. */
  private readonly ended: EndedCommand[] = [];
  /** The commands of the lines that are judged by their text, by terminal. */
  private readonly typed = new Map<string, readonly CommandMeaning[]>();
  /** The programs that have started, without repetitions, and their typed commands. */
  private readonly started = new Map<string, { meaning: CommandMeaning; command: number }>();
  /** The typed commands that have changed something. */
  private readonly changing = new Set<number>();
  private readonly readsEffects: boolean;

  constructor(startRevision: number = currentRevision) {
    this.readsEffects = startedWith({ startRevision }, 'commandEffects');
  }

  /** Adds a line that has not run yet. */
  type(line: string, terminal = ''): void {
    this.typed.set(terminal, commandsIn(line));
  }

  /** Returns undefined for a program that rejects its arguments. */
  private meaningOf(args: readonly string[]): CommandMeaning | undefined {
    const meaning = normalizeCommand(this.readsEffects ? withoutPath(args) : args);
    return typeof meaning === 'string' ? undefined : meaning;
  }

  /** Whether a program did what `wanted` says. Its help counts only if that is wanted. */
  private matches(meaning: CommandMeaning, wanted: CommandMeaning): boolean {
    if (this.readsEffects && meaning.asksForHelp && !wanted.asksForHelp) return false;
    return matchesCommand(meaning, wanted);
  }

  private end({ args, code }: EndedProgram): void {
    const meaning = this.meaningOf(args);
    if (meaning !== undefined) this.ended.push({ args, meaning, hasWorked: isSuccess(code) });
  }

  handleEntry(entry: TraceEntry): void {
    const watched = watchRecordOf(entry);
    if (watched?.type === 'watched-ssh') this.end(watched);
    if (watched?.type === 'watched-program' && this.readsEffects) {
      const { args, code, command } = watched;
      const meaning = this.meaningOf(args);
      if (code !== undefined) this.end({ args, code });
      else if (meaning) this.started.set(`${command} ${args.join(' ')}`, { meaning, command });
    }
    const change = changeOf(entry);
    if (change !== undefined) this.changing.add(change.command);
    const record = recordOf(entry);
    if (record?.type === 'input' && !this.readsEffects) this.type(record.what, record.on.terminal);
    if (record?.type !== 'prompt' || !record.isAtPrompt) return;
    this.typed.delete(record.terminal);
    // Closing a terminal (SIGHUP, 129) ends a watch as Ctrl-C does.
    for (const { args, code } of record.last.programs)
      this.end({ args, code: record.isClosed && code === 129 ? 130 : code });
  }

  hasWorked(wanted: CommandMeaning): boolean {
    // `echo kubectl get nodes` must not match. A program under `sudo` ends under its own name.
    return this.ended.some(
      ({ meaning, hasWorked }) =>
        hasWorked && meaning.words[0] === wanted.words[0] && this.matches(meaning, wanted),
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
    return this.tried.some((meaning) => this.matches(meaning, wanted));
  }

  /** Returns a command of the allowed programs that is not allowed, and was part of a change. */
  findUnlisted(allowed: readonly CommandMeaning[]): string | undefined {
    const effective = [...this.started.values()].filter(({ command }) =>
      this.changing.has(command),
    );
    const isReadOnly = this.readsEffects ? isReadOnlyLine : startsReadOnly;
    return (this.readsEffects ? this.withTyped(effective) : this.tried)
      .filter((meaning) => allowed.some(({ words }) => words[0] === meaning.words[0]))
      .filter((meaning) => !allowed.some((one) => matchesCommand(meaning, one)))
      .map(({ words }) => words.join(' '))
      .find((text) => !isReadOnly(text));
  }

  private get tried(): readonly CommandMeaning[] {
    return this.withTyped([...this.ended, ...this.started.values()]);
  }

  private withTyped(programs: readonly { meaning: CommandMeaning }[]): readonly CommandMeaning[] {
    return [...programs.map(({ meaning }) => meaning), ...[...this.typed.values()].flat()];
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
