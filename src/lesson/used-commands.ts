/** Which commands were used since a step began, by what they mean. */
import { type CommandMeaning, meaningOf, says } from '../world/command-meaning.ts';
import type { EndedProgram, HistoryRecord } from '../world/records.ts';
import { looksOnly } from './looking.ts';

/** Ctrl-C is how one leaves what does not end by itself. */
const isFine = (code: number): boolean => code === 0 || code === 130;

export class UsedCommands {
  /** What has ended, with whether it worked. */
  private readonly ended: { readonly meaning: CommandMeaning; readonly hasWorked: boolean }[] = [];
  /** What was typed and has not come to its end: aliases and scripts are known only then. */
  private typed: readonly CommandMeaning[] = [];

  type(line: string): void {
    this.typed = commandsIn(line);
  }

  /** Takes a program that has ended, on the laptop or behind ssh. */
  end({ args, code }: EndedProgram): void {
    const meaning = meaningOf(args);
    if (typeof meaning !== 'string') this.ended.push({ meaning, hasWorked: isFine(code) });
  }

  take(record: HistoryRecord): void {
    if (record.type === 'input') this.type(record.what);
    if (record.type !== 'prompt' || !record.isAtPrompt) return;
    this.typed = [];
    for (const program of record.last.programs) this.end(program);
  }

  hasWorked(wanted: CommandMeaning): boolean {
    // `echo kubectl get nodes` is not it; what `sudo` starts has ended under its own name.
    return this.ended.some(
      ({ meaning, hasWorked }) =>
        hasWorked && meaning.words[0] === wanted.words[0] && says(meaning, wanted),
    );
  }

  wasTried(wanted: CommandMeaning): boolean {
    return this.tried.some((meaning) => says(meaning, wanted));
  }

  /** What was tried with the programs of these commands, is none of them, and does more than look. */
  otherThan(allowed: readonly CommandMeaning[]): string | undefined {
    return this.tried
      .filter((meaning) => allowed.some(({ words }) => words[0] === meaning.words[0]))
      .filter((meaning) => !allowed.some((one) => says(meaning, one)))
      .map(({ words }) => words.join(' '))
      .find((text) => !looksOnly(text));
  }

  private get tried(): readonly CommandMeaning[] {
    return [...this.ended.map(({ meaning }) => meaning), ...this.typed];
  }
}

/** Captures the remote command of `ssh [-t] HOST [sudo] COMMAND`. */
const behindSsh = /^\s*ssh\s+(?:-\w+\s+)*\S+\s+["']?(?:sudo\s+)?(.+)/;

/** The commands of a typed line, as far as one can tell without a shell. */
function commandsIn(line: string): readonly CommandMeaning[] {
  return line
    .split(/[;|&\n]+/)
    .flatMap((part) => [part, ...(behindSsh.exec(part)?.slice(1) ?? [])])
    .map((part) => meaningOf(wordsIn(part)))
    .filter((meaning) => typeof meaning !== 'string');
}

/** Words of a command as an author writes it, or a learner types it; quotes keep spaces. */
export const wordsIn = (text: string): readonly string[] =>
  (text.match(/(?:[^\s"']+|"[^"]*"|'[^']*')+/g) ?? []).map((word) => word.replaceAll(/["']/g, ''));
