/** Finds the command that most likely changed the cluster before a given time. */
import type { TimedInput } from '../../world/inputs/input.ts';
import { isReadOnlyCommand } from '../goals/read-only-commands.ts';
import type { Moment } from './score.ts';

type Command = NonNullable<Moment['line']>;

const maxLength = 300;

/** Returns the last command up to a time that does not only read. */
export function lastChange(inputs: readonly TimedInput[], until: number): Command | undefined {
  const found = commandsIn(inputs).findLast(({ at, text }) => at <= until && mayChange(text));
  if (found === undefined) return undefined;
  const [first = '', ...others] = found.text.split('\n');
  const isCut = others.length > 0 || first.length > maxLength;
  return { at: found.at, text: first.slice(0, maxLength) + (isCut ? ' …' : '') };
}

/** Returns the commands of all terminals, in the order in which they began. */
function commandsIn(inputs: readonly TimedInput[]): Command[] {
  const terminalOf = ({ input }: TimedInput): string => ('terminal' in input ? input.terminal : '');
  return [...new Set(inputs.map(terminalOf))]
    .flatMap((terminal) => joinLines(inputs.filter((each) => terminalOf(each) === terminal)))
    .sort((a, b) => a.at - b.at);
}

/** Joins the lines of a here-document, or of a continued line, to the line that began them. */
function joinLines(inputs: readonly TimedInput[]): Command[] {
  const commands: Command[] = [];
  let delimiter: string | undefined;
  let isContinued = false;
  for (const { at, input } of inputs) {
    if (input.type === 'interrupt') [delimiter, isContinued] = [undefined, false];
    if (input.type !== 'line') continue;
    for (const text of input.text.split('\n')) {
      const open = delimiter !== undefined || isContinued ? commands.pop() : undefined;
      commands.push(open ? { ...open, text: `${open.text}\n${text}` } : { at, text });
      isContinued = delimiter === undefined && text.endsWith('\\');
      if (delimiter === undefined) delimiter = /(?<!<)<<-? *['"]?(\w+)/.exec(text)?.[1];
      else if (text.trim() === delimiter) delimiter = undefined;
    }
  }
  return commands;
}

function mayChange(text: string): boolean {
  if (/[>;&]|\| *(k|kubectl|tee|xargs|sh|bash)\b/.test(text)) return true;
  const command = text
    .trim()
    .replace(/^k /, 'kubectl ')
    .replace(/^kubectl (-n|--namespace)[= ]\S+ /, 'kubectl ');
  const onlyLooks =
    /^(|exit|clear|pwd|ssh \S+|(cd|echo|grep|head|tail|less|journalctl|systemctl status|crictl (ps|logs)|kubectl auth can-i)( .*)?)$/;
  return !isReadOnlyCommand(command) && !onlyLooks.test(command);
}
