/**
 * Command lines of Kubernetes' programs: which flags there are, and what pflag says of the others.
 * Upstream: github.com/spf13/pflag (flag.go), component-base/cli/flag.
 */
import { goDurationProblem, parseGoDuration } from '../../lib/go/duration.ts';

/** Lines of `type name name …`. Types are pflag's; `text` stands for all that take any words. */
export interface FlagList {
  /** What kubeadm sets, and little more: enough for most command lines. */
  readonly usual: string;
  /** The whole list, for whoever uses others. */
  readonly all: () => string;
}

/** Name → type. */
type Types = ReadonlyMap<string, string>;

const lists = new Map<string, Types>();

function typesOf(list: string): Types {
  const known = lists.get(list);
  if (known !== undefined) return known;
  const types = new Map<string, string>();
  for (const line of list.split('\n')) {
    const [type = '', ...names] = line.trim().split(' ');
    for (const name of names) types.set(name, type);
  }
  lists.set(list, types);
  return types;
}

/** Flags by name, or, as a text, what is wrong with one. Lists that are given twice are joined. */
export function readCommandLine(
  args: readonly string[],
  list: FlagList,
): ReadonlyMap<string, string> | string {
  const flags = new Map<string, string>();
  const usual = typesOf(list.usual);
  for (let i = 1; i < args.length; i++) {
    const arg = args[i] ?? '';
    if (!arg.startsWith('-')) return `unknown command ${arg}`;
    const [, given = '', value] = /^--([^=]*)(?:=(.*))?$/s.exec(shorthands[arg] ?? arg) ?? [];
    if (given === '') return badFlag(arg);
    const name = given.replaceAll('_', '-');
    const type = usual.get(name) ?? typesOf(list.all()).get(name) ?? common.get(name);
    if (type === undefined) return `unknown flag: --${given}`;
    let text = value;
    if (text === undefined && type === 'bool') text = 'true';
    if (text === undefined) text = args[(i += 1)];
    if (text === undefined) return `flag needs an argument: --${given}`;
    const problem = valueProblem(type, text);
    if (problem !== undefined) {
      return `invalid argument ${JSON.stringify(text)} for "--${name}" flag: ${problem}`;
    }
    const earlier = type === 'list' ? flags.get(name) : undefined;
    flags.set(name, earlier === undefined ? text : `${earlier},${text}`);
  }
  return flags;
}

const shorthands: Readonly<Record<string, string>> = { '-h': '--help', '-v': '--v' };

/** What every program of Kubernetes takes. */
const common: Types = new Map([
  ['help', 'bool'],
  ['version', 'bool'],
  ['v', 'int'],
  ['vmodule', 'text'],
  ['feature-gates', 'text'],
  ['logging-format', 'text'],
  ['log-flush-frequency', 'duration'],
  ['log-json-info-buffer-size', 'text'],
  ['log-json-split-stream', 'bool'],
  ['log-text-info-buffer-size', 'text'],
  ['log-text-split-stream', 'bool'],
]);

function badFlag(arg: string): string {
  if (arg.startsWith('--')) return `bad flag syntax: ${arg}`;
  return `unknown shorthand flag: '${arg[1] ?? ''}' in ${arg}`;
}

/** What Go says of a value that is none of its type; undefined when it is one. */
function valueProblem(type: string, text: string): string | undefined {
  const quoted = JSON.stringify(text);
  switch (type) {
    case 'bool':
      return /^(1|0|t|f|true|false|T|F|TRUE|FALSE|True|False)$/.test(text)
        ? undefined
        : `strconv.ParseBool: parsing ${quoted}: invalid syntax`;
    case 'int':
      return /^[+-]?\d+$/.test(text)
        ? undefined
        : `strconv.ParseInt: parsing ${quoted}: invalid syntax`;
    case 'float':
      return text.trim() !== '' && !Number.isNaN(Number(text))
        ? undefined
        : `strconv.ParseFloat: parsing ${quoted}: invalid syntax`;
    case 'duration':
      return parseGoDuration(text) === undefined ? goDurationProblem(text) : undefined;
    case 'ip':
      return /^(\d{1,3}(\.\d{1,3}){3}|[\da-f:]*:[\da-f:]*)$/i.test(text)
        ? undefined
        : `failed to parse IP: ${quoted}`;
    default:
      return undefined;
  }
}
