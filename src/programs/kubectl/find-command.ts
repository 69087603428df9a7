/** Finds the subcommand that the arguments name. Follows spf13/cobra (Find). */
import type { Command } from './command.ts';
import { commands } from './commands/index.ts';
import { CommandError } from '../../lib/command-error.ts';
import { type FlagTable, byLetter, takesValue } from '../../lib/flags/flags.ts';
import { globalFlags } from './help/flags.ts';
import { type HasDifference, isAvailable } from './release.ts';
import { suggestionsFor } from '../../lib/suggestions.ts';

interface FoundCommand {
  /** Undefined for `kubectl` without a subcommand. */
  readonly command: Command | undefined;
  /** `kubectl rollout status`. */
  readonly path: string;
  /** The remaining arguments. */
  readonly rest: readonly string[];
}

/** Returns the top-level commands of one release. */
export const commandsOf = (has: HasDifference): readonly Command[] =>
  commands.filter(({ help }) => isAvailable(help, has));

/**
 * Finds the subcommand. Flags may come before and between its names.
 * Without `has`, it knows the commands of all releases.
 */
export function findCommand(words: readonly string[], has?: HasDifference): FoundCommand {
  let command: Command | undefined;
  let path = 'kubectl';
  let rest = words;
  let candidates = has === undefined ? commands : commandsOf(has);
  for (;;) {
    const at = firstWord(rest, command);
    const word = at < 0 ? undefined : rest[at];
    const next = candidates.find(
      ({ help }) => help.name === word || help.aliases?.includes(word ?? ''),
    );
    if (next === undefined) {
      if (command === undefined && word !== undefined) throw unknownCommand(word, candidates, has);
      return { command, path, rest };
    }
    command = next;
    path = `${path} ${next.help.name}`;
    rest = rest.toSpliced(at, 1);
    candidates = next.children ?? [];
  }
}

/** Returns the index of the first argument that is neither a flag nor a flag's value. */
function firstWord(words: readonly string[], command: Command | undefined): number {
  const table: FlagTable = { ...globalFlags, ...command?.help.flags };
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? '';
    if (word === '--') return -1;
    if (!word.startsWith('-') || word === '-') return i;
    if (word.includes('=')) continue;
    const name = word.startsWith('--') ? word.slice(2) : byLetter(table, word.slice(-1));
    const flag = name === undefined ? undefined : table[name];
    const isAlone = word.startsWith('--') || word.length === 2;
    if (flag !== undefined && isAlone && takesValue(flag)) i += 1;
  }
  return -1;
}

/** The commands to suggest for words that other tools use (cobra's SuggestFor). */
const earlierSynonyms: Readonly<Record<string, string>> = { list: 'get', ps: 'get', rm: 'delete' };
const synonyms: typeof earlierSynonyms = {
  inspect: 'describe',
  list: 'get',
  ls: 'get',
  remove: 'delete',
  rm: 'delete',
  stats: 'top',
};

function unknownCommand(
  word: string,
  known: readonly Command[],
  has?: HasDifference,
): CommandError {
  const suggestions = suggestionsFor(
    word,
    known.map(({ help }) => help.name),
    (has?.('suggestsForDockerCommands') ? synonyms : earlierSynonyms)[word.toLowerCase()],
  );
  return new CommandError(
    `error: unknown command ${JSON.stringify(word)} for "kubectl"${suggestions}`,
  );
}
