/** A shell that is started for a single program execs it, so no shell process waits for it. */
import { builtins } from '../builtins/builtins.ts';
import { parse } from '../syntax/parser.ts';
import { type Command, ShellSyntaxError, type Word } from '../syntax/syntax.ts';

/**
 * Returns the program's arguments for `sh -c 'sleep 3600'`, or undefined if the script needs a
 * shell.
 */
export function directExecArgs(args: readonly string[]): readonly string[] | undefined {
  const [, option, text = ''] = args;
  if (option !== '-c' || args.length !== 3) return undefined;
  const command = parseSingleCommand(text);
  if (command?.type !== 'simple') return undefined;
  if (command.assignments.length + command.redirections.length > 0) return undefined;
  const words = command.words.map(literalText);
  if (words[0] === 'exec') words.shift();
  const [name] = words;
  if (name === undefined || name in builtins || words.includes(undefined)) return undefined;
  // A shell's own echo may treat options and backslashes differently from the program.
  if (name === 'echo' && /\\|^-/.test(words.slice(1).join(' '))) return undefined;
  return words as string[];
}

function parseSingleCommand(text: string): Command | undefined {
  try {
    const [item, ...more] = parse(text);
    if (item === undefined || more.length + item.rest.length > 0 || item.isBackground)
      return undefined;
    const { commands, isNegated, isTimed } = item.first;
    return commands.length === 1 && !isNegated && isTimed !== true ? commands[0] : undefined;
  } catch (problem) {
    if (!(problem instanceof ShellSyntaxError)) throw problem;
    return undefined;
  }
}

/** Returns the text of a word that needs no expansion, or undefined. */
function literalText(word: Word): string | undefined {
  const isPlain = word.every(
    (part) => part.type === 'text' && (part.isQuoted || !/[*?[~{]/.test(part.text)),
  );
  return isPlain ? word.map((part) => (part.type === 'text' ? part.text : '')).join('') : undefined;
}
