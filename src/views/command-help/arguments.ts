/** Sorts a command's words into subcommand, flags and arguments, even if some are wrong. */
import { partOf, type Word } from './command-line.ts';
import { childNamed, flagNamed, type ToolCommand } from './tool-tables.ts';

export interface TypedFlag {
  /** The long name of a known flag; otherwise the name or letter that was typed. */
  readonly name: string;
  readonly isKnown: boolean;
  readonly word: Word;
  readonly value?: Word | undefined;
}

export interface Arguments {
  readonly command: ToolCommand;
  /** The subcommand's names, such as `rollout status`. */
  readonly verb: string;
  readonly verbWords: readonly Word[];
  readonly flags: readonly TypedFlag[];
  readonly args: readonly Word[];
  /** The word `--`. */
  readonly dash: Word | undefined;
  /** The words after the end of the flags, which are usually another command. */
  readonly rest: readonly Word[];
}

/** @param words the words after the program's name. */
export function readArguments(line: string, root: ToolCommand, words: readonly Word[]): Arguments {
  let command = root;
  const names: string[] = [];
  const verbWords: Word[] = [];
  for (;;) {
    const parts = scan(
      line,
      command,
      words.filter((word) => !verbWords.includes(word)),
    );
    const [first] = parts.args;
    const child = first && childNamed(command, first.text);
    if (!first || !child) return { ...parts, command, verb: names.join(' '), verbWords };
    command = child;
    names.push(child.names[0] ?? '');
    verbWords.push(first);
  }
}

function scan(
  line: string,
  command: ToolCommand,
  rest: Word[],
): Pick<Arguments, 'flags' | 'args' | 'dash' | 'rest'> {
  const flags: TypedFlag[] = [];
  const args: Word[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word.text === '--') return { flags, args, dash: word, rest };
    if (/^-./.test(word.text)) {
      flags.push(...readFlags(line, command, word, () => rest.shift()));
      continue;
    }
    args.push(word);
    if (command.endsFlagsAtArgument) break;
  }
  return { flags, args, dash: undefined, rest };
}

/** Reads one long flag, or a group of letters such as `-it`. */
function readFlags(
  line: string,
  command: ToolCommand,
  word: Word,
  takeNext: () => Word | undefined,
): TypedFlag[] {
  const { text } = word;
  const isLong = text.startsWith('--');
  const flags: TypedFlag[] = [];
  let end = isLong ? 2 : 1;
  for (const typed of isLong ? text.slice(2).split('=', 1) : text.slice(1)) {
    end += typed.length;
    const flag =
      isLong && typed.length === 1 && typed !== 'v' ? undefined : flagNamed(command, typed);
    const found = { name: flag?.names[0] ?? typed, isKnown: flag !== undefined, word };
    if (text[end] === '=') return [...flags, { ...found, value: partOf(line, word, end + 1) }];
    if (flag?.takesValue)
      return [
        ...flags,
        { ...found, value: end < text.length ? partOf(line, word, end) : takeNext() },
      ];
    flags.push(found);
  }
  return flags;
}

export const flagOf = ({ flags }: Arguments, name: string): TypedFlag | undefined =>
  flags.findLast((flag) => flag.name === name);
