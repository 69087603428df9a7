/** Parses the command line of iptables, which is also a line of iptables-restore's input. */
import { notSimulatedError } from '../../../command.ts';
import { IptablesError } from './errors.ts';
import { RuleParser } from './rule-parser.ts';

export interface IptablesCommand {
  /** The letter of the command, such as `A`. */
  verb: string;
  /** The chain, and then a rule number, a policy or a new name. */
  readonly operands: string[];
  table: string;
  /** The given ones of `n`, `v`, `x` and `--line-numbers`. */
  readonly flags: Set<string>;
  readonly rule: RuleParser;
}

const longOptions = (): ReadonlyMap<string, string> =>
  new Map(
    `append=A check=C delete=D insert=I replace=R list=L list-rules=S flush=F zero=Z new-chain=N new=N
    delete-chain=X policy=P rename-chain=E version=V help=h table=t numeric=n verbose=v exact=x wait=w
    wait-interval=W ipv4=4`
      .split(/\s+/)
      .map((pair) => [`--${pair.slice(0, -2)}`, `-${pair.slice(-1)}`]),
  );

export function parseCommand(args: readonly string[], table = 'filter'): IptablesCommand {
  const command = {
    verb: '',
    operands: [],
    table,
    flags: new Set<string>(),
    rule: new RuleParser(),
  };
  const rest = [...args];
  const long = longOptions();
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name, value] = /^(--[^=]+)=(.*)/s.exec(word) ?? /^(-[^-])(.+)/s.exec(word) ?? [];
    if (name !== undefined && value !== undefined) {
      // `-nvL` is three options, and `-tnat` is an option with its value.
      rest.unshift(name, /^-[nvx4]$/.test(name) ? `-${value}` : value);
      continue;
    }
    takeOption(command, long.get(word) ?? word, rest);
  }
  if (command.verb === '') throw new IptablesError('no command specified');
  const [flag] = [...command.flags].filter((one) => one !== 'v');
  if (flag !== undefined && command.verb !== 'L')
    throw new IptablesError(`Illegal option \`-${flag}' with this command`);
  if (command.flags.has('v') && command.verb !== 'L' && command.verb !== 'S')
    throw notSimulatedError(`-v with -${command.verb}`);
  return command;
}

function takeOption(command: IptablesCommand, word: string, rest: string[]): void {
  const letter = word.slice(1);
  const hasOperand = () => /^[^-!]/.test(rest[0] ?? '-');
  if (/^-[ACDIRLSFZNXPEVh]$/.test(word)) {
    if (command.verb !== '') throw new IptablesError(`Cannot use ${word} with -${command.verb}`);
    command.verb = letter;
    const most = 'DIRLSPE'.includes(letter) ? 2 : 1;
    while (command.operands.length < most && hasOperand())
      command.operands.push(rest.shift() as string);
    if (command.operands.length === 0 && 'ACDIRNPE'.includes(letter))
      throw new IptablesError(`option "${word}" requires an argument`);
  } else if (word === '-t') {
    if (rest.length === 0) throw new IptablesError('option "-t" requires an argument');
    command.table = rest.shift() as string;
  } else if (/^-[nvx]$/.test(word)) command.flags.add(letter);
  else if (word.length > 3 && '--line-numbers'.startsWith(word)) command.flags.add('-line-numbers');
  // No other program holds the lock, so there is nothing to wait for.
  else if (/^-[wW]$/.test(word)) rest.splice(0, /^\d+$/.test(rest[0] ?? '') ? 1 : 0);
  else if (word !== '-4') command.rule.take(word, rest);
}

/** Splits a line of `iptables-save` into words. Double quotes group them. */
export const splitWords = (line: string): string[] =>
  (line.match(/"(?:\\.|[^"\\])*"|\S+/g) ?? []).map((word) =>
    /^".*"$/.test(word) ? word.slice(1, -1).replaceAll(/\\(.)/g, '$1') : word,
  );
