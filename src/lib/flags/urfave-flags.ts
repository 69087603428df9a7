/** Parses a command line as github.com/urfave/cli does, which containerd, ctr and crictl use. */
import { parseGoDuration } from '../go/duration.ts';

/**
 * The flags of one command, separated by spaces. `tail,n=int` has the alias `n` and takes an
 * integer, `=duration` takes a duration, `=` takes any text, and a bare name is a switch.
 */
export interface UrfaveSpec {
  readonly flags?: string;
  /** The real command's other flags, which are refused. */
  readonly notSimulated?: string;
  /** Whether flags may follow operands. Otherwise they end at the first operand. */
  readonly isInterspersed?: boolean;
}

export interface UrfaveArgs {
  readonly operands: readonly string[];
  /** Whether a flag was given, and is not a switch that was set to false. */
  has(name: string): boolean;
  /** Returns a flag's last value. */
  value(name: string): string | undefined;
  values(name: string): readonly string[];
}

interface Flag {
  readonly name: string;
  /** Undefined for a switch. */
  readonly type: string | undefined;
  readonly isSimulated: boolean;
}

function flagsOf({ flags = '', notSimulated = '' }: UrfaveSpec): ReadonlyMap<string, Flag> {
  const all = new Map<string, Flag>();
  for (const list of [`help,h ${flags}`, notSimulated])
    for (const word of list.split(/\s+/).filter(Boolean)) {
      const [names = '', type] = word.split('=');
      const flag = { name: names.split(',')[0] ?? '', type, isSimulated: list !== notSimulated };
      for (const name of names.split(',')) all.set(name, flag);
    }
  return all;
}

function isValid(type: string | undefined, value: string): boolean {
  if (type === undefined) return /^(true|false|[01])$/.test(value);
  if (type === 'int') return /^-?\d+$/.test(value);
  return type !== 'duration' || parseGoDuration(value) !== undefined;
}

/** Returns the parsed arguments, or an error message. `-it` stands for `-i -t`. */
export function parseUrfaveFlags(args: readonly string[], spec: UrfaveSpec): UrfaveArgs | string {
  const known = flagsOf(spec);
  const given = new Map<string, string[]>();
  const operands: string[] = [];
  const rest = args.toReversed();
  for (let word = rest.pop(); word !== undefined && word !== '--'; word = rest.pop()) {
    const [, name, attached] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) {
      operands.push(word);
      if (spec.isInterspersed === true) continue;
      break;
    }
    const flag = known.get(name);
    if (flag === undefined) {
      const letters = /^-[a-zA-Z]{2,9}$/.test(word) ? name.split('') : [name];
      if (!letters.every((letter) => known.has(letter)))
        return `flag provided but not defined: -${name}`;
      for (const letter of letters.toReversed()) rest.push(`-${letter}`);
      continue;
    }
    if (!flag.isSimulated) return `--${flag.name} is not simulated in Kubarium`;
    const value = attached ?? (flag.type === undefined ? 'true' : rest.pop());
    if (value === undefined) return `flag needs an argument: -${name}`;
    if (!isValid(flag.type, value))
      return `invalid value "${value}" for flag -${name}: parse error`;
    if (flag.type === undefined && /^(false|0)$/.test(value)) given.delete(flag.name);
    else given.set(flag.name, [...(given.get(flag.name) ?? []), value]);
  }
  return {
    operands: operands.concat(rest.toReversed()),
    has: (name) => given.has(name),
    value: (name) => given.get(name)?.at(-1),
    values: (name) => given.get(name) ?? [],
  };
}

/** Returns the `OPTIONS` part of a command's help, with the simulated flags. */
export function describeUrfaveFlags({ flags = '' }: UrfaveSpec): string {
  const lines = `${flags} help,h`
    .trim()
    .split(/\s+/)
    .map((word) => {
      const [names = '', type] = word.split('=');
      const forms = names.split(',').map((name) => `${name.length > 1 ? '--' : '-'}${name}`);
      return `   ${forms.join(', ')}${type === undefined ? '' : ' value'}\n`;
    });
  return `OPTIONS:\n${lines.join('')}`;
}
