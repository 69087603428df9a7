/**
 * Command lines of Kubernetes' programs: which flags there are, and what pflag says of the others.
 * Upstream: github.com/spf13/pflag (flag.go), component-base/cli/flag.
 */
import { flagValueError, invalidFlagValue, scanFlags } from '../../lib/pflag.ts';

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
  const typeOf = (name: string) =>
    usual.get(name) ?? typesOf(list.all()).get(name) ?? common.get(name);
  const tokens = scanFlags(args.slice(1), {
    lookup(name) {
      const type = typeOf(name);
      return type === undefined ? undefined : { bare: type === 'bool' ? 'true' : undefined };
    },
    nameOfShorthand: (letter) => shorthands[letter],
  });
  for (const token of tokens) {
    if (token.kind === 'terminator') continue;
    if (token.kind === 'error') return token.message;
    if (token.kind === 'argument') return `unknown command ${token.text}`;
    const { name, text } = token;
    const type = typeOf(name) as string;
    const error = flagValueError(type, text);
    if (error !== undefined) return invalidFlagValue(`--${name}`, text, error);
    const earlier = type === 'list' ? flags.get(name) : undefined;
    flags.set(name, earlier === undefined ? text : `${earlier},${text}`);
  }
  return flags;
}

const shorthands: Readonly<Record<string, string>> = { h: 'help', v: 'v' };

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
