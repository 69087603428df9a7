/**
 * Parses the command lines of Kubernetes components, with pflag's error messages. Upstream:
 * github.com/spf13/pflag (flag.go), component-base/cli/flag.
 */
import { flagValueError, invalidFlagValue, scanFlags } from '../../lib/pflag.ts';

/**
 * A program's flags, as lines of `type name name …`. The types are pflag's, and `text` stands for
 * every type that accepts any string.
 */
export interface FlagList {
  /** The flags that kubeadm sets and a few more, which is enough for most command lines. */
  readonly common: string;
  /** Returns the full list. It is only parsed when a flag is not in `common`. */
  readonly all: () => string;
}

/** Maps each flag name to its type. */
type FlagTypes = ReadonlyMap<string, string>;

const parsedLists = new Map<string, FlagTypes>();

function parseFlagTypes(list: string): FlagTypes {
  const known = parsedLists.get(list);
  if (known !== undefined) return known;
  const types = new Map<string, string>();
  for (const line of list.split('\n')) {
    const [type = '', ...names] = line.trim().split(' ');
    for (const name of names) types.set(name, type);
  }
  parsedLists.set(list, types);
  return types;
}

/** Returns the flag values by name, or an error message. Repeated list flags are joined. */
export function parseCommandLine(
  args: readonly string[],
  list: FlagList,
): ReadonlyMap<string, string> | string {
  const flags = new Map<string, string>();
  const common = parseFlagTypes(list.common);
  const typeOf = (name: string) =>
    common.get(name) ?? parseFlagTypes(list.all()).get(name) ?? globalFlags.get(name);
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

/** The flags that every Kubernetes component accepts. */
const globalFlags: FlagTypes = new Map([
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
