/** Reads what vim runs at its start: ~/.vimrc, its autocommands, and the commands in the arguments. */
import { NotSimulatedError } from './errors.ts';

/** Returns the commands of a vimrc. Of a block, such as `if` … `endif`, it returns only the first line. */
export function readVimrc(text: string): string[] {
  const commands: string[] = [];
  let depth = 0;
  for (const line of text
    .replace(/\r?\n\s*\\/g, '')
    .split('\n')
    .map((each) => each.trim())) {
    if (line === '' || line.startsWith('"')) continue;
    if (depth === 0) commands.push(line);
    if (/^:?(if|for|while|try|fu(n|nc|nction)?)\b/.test(line)) depth += 1;
    if (/(^:?|\|\s*)(en|end(if|f\w*|while|try)?)\b/.test(line)) depth = Math.max(0, depth - 1);
  }
  return commands;
}

/** A command that runs when a file is opened, or gets its type. */
export interface Autocommand {
  readonly subject: 'type' | 'name';
  readonly pattern: RegExp;
  readonly command: string;
}

export function readAutocommand(argument: string): Autocommand {
  const [, events = '', globs = '', command = ''] = /^(\S+)\s+(\S+)\s+(.+)$/.exec(argument) ?? [];
  if (!/^(FileType|(,?(Buf(NewFile|Read(Post)?|(Win)?Enter)|VimEnter))+)$/i.test(events))
    throw new NotSimulatedError(`:autocmd ${events}`);
  const operators: Record<string, string> = { '*': '.*', '?': '.', ',': '|', '{': '(', '}': ')' };
  const source = globs.replace(/\W/g, (character) => operators[character] ?? `\\${character}`);
  return {
    subject: /^f/i.test(events) ? 'type' : 'name',
    pattern: new RegExp(`(^|/)(${source})$`),
    command,
  };
}

/** Returns the commands of `+12`, `+/word` and `-c COMMAND`. */
export function argumentCommands(args: readonly string[]): string[] {
  return args.flatMap((argument, index) => {
    if (args[index - 1] === '-c' || args[index - 1] === '--cmd') return argument;
    return argument.startsWith('+') ? argument.slice(1).replace(/^\//, '0/') || '$' : [];
  });
}

export function detectFileType(name: string): string {
  return /\.(ya?ml|json|sh|toml)$/.exec(name)?.[1]?.replace('yml', 'yaml') ?? '';
}
