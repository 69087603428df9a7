/** Parses a command line as GNU's getopt_long does, against a declaration of the command's options. */
import { pushAll } from '../../kernel/lists.ts';

/**
 * The options of a command. Each word of a list is one option: its names, separated by commas, and
 * the kind of its value. The command reads an option by its first name.
 *
 * | Word | Accepts |
 * |---|---|
 * | `a,all` | `-a`, `--all` |
 * | `n,lines=` | `-n 5`, `-n5`, `--lines 5`, `--lines=5` |
 * | `color=?` | `--color`, `--color=auto`: the value is optional, and must be attached |
 * | `b=a\|t` | `-b a`, `-b t`: other values are refused as not simulated |
 */
export interface OptionSpec {
  /** The options that the command implements. */
  readonly simulated: string;
  /** The options that are accepted because their effect cannot be observed in the simulation. */
  readonly noEffect?: string;
  /**
   * The options that are not simulated, but that the command can do its job without, such as
   * verbosity and tuning. The command runs, and prints a note for each of them.
   */
  readonly noted?: string;
  /** The option that a bare number sets: with `n`, `-5` means `-n 5`. */
  readonly number?: string;
  /** Matches operands that start with a dash, such as negative numbers. */
  readonly operand?: RegExp;
  /** Whether options end at the first operand, as in `xargs kubectl run --rm …`. */
  readonly stopsAtOperand?: boolean;
  /** Rewrites arguments that do not follow getopt's rules, such as `tar cf`. */
  readonly normalize?: (args: readonly string[]) => readonly string[];
  /** Returns the whole message for an unknown option, if the command does not print getopt's. */
  readonly unknown?: (written: string) => string;
}

/** The parsed options and operands of a command. */
export interface ParsedArgs {
  readonly operands: readonly string[];
  /** The first name of each option that was passed. */
  readonly given: readonly string[];
  /** The `noted` options that were passed, in order, as they were written. */
  readonly noted: readonly string[];
  has(option: string): boolean;
  /** Returns the value of an option. If the option is repeated, the last value wins. */
  value(option: string): string | undefined;
  /** Returns one value for each time that the option was passed. */
  values(option: string): readonly string[];
}

export interface DeclaredOption {
  readonly names: readonly string[];
  readonly takes: 'nothing' | 'value' | 'optional value';
  /** The only values that are simulated, if there is such a restriction. */
  readonly values?: readonly string[];
  /** Whether the option is in the `noted` list. */
  readonly isNoted?: boolean;
}

/** An option that cannot be used. `written` includes its dashes. */
export interface OptionProblem {
  readonly problem: 'unknown' | 'not simulated' | 'ambiguous' | 'missing value' | 'extra value';
  readonly written: string;
}

const parsedLists = new Map<string, readonly DeclaredOption[]>();

/** Returns the options that a command accepts. */
export function declaredOptions({
  simulated,
  noEffect = '',
  noted = '',
}: OptionSpec): readonly DeclaredOption[] {
  const key = `${simulated} ${noEffect};${noted}`;
  const options = parsedLists.get(key) ?? [
    ...parseList(`${simulated} ${noEffect}`),
    ...parseList(noted).map((option) => ({ ...option, isNoted: true })),
  ];
  parsedLists.set(key, options);
  return options;
}

const parseList = (list: string): DeclaredOption[] =>
  (list.match(/\S+/g) ?? []).map(parseDeclaration);

function parseDeclaration(word: string): DeclaredOption {
  const [names = '', value] = word.split('=');
  const values = value?.replace('?', '');
  return {
    names: names.split(','),
    takes: value === undefined ? 'nothing' : value.startsWith('?') ? 'optional value' : 'value',
    ...(values ? { values: values.split('|') } : {}),
  };
}

/** Returns an option's name with its dashes. */
export const withDashes = (name: string): string => (name.length === 1 ? '-' : '--') + name;

/** Returns the real command's options, with dashes. Undefined if they are not known. */
type RealOptions = () => readonly string[] | undefined;

/** Looks up `-x`, `--name`, or an unambiguous start of a long name. */
export function findOption(
  spec: OptionSpec,
  written: string,
  realOptions: RealOptions,
): DeclaredOption | OptionProblem {
  const declared = declaredOptions(spec);
  const named = (wanted: string) =>
    declared.find(({ names }) => names.some((name) => withDashes(name) === wanted));
  const exact = named(written);
  if (exact !== undefined) return exact;
  if (written === '--help') return { names: ['help'], takes: 'nothing' };
  const real = realOptions();
  if (real === undefined || real.includes(written)) return { problem: 'not simulated', written };
  const longer = written.length > 2 ? real.filter((one) => one.startsWith(written)) : [];
  const meanings = [...new Set(longer.map((one) => named(one) ?? one))];
  const [meaning] = meanings;
  if (meaning === undefined) return { problem: 'unknown', written };
  if (meanings.length > 1) return { problem: 'ambiguous', written };
  return typeof meaning === 'string' ? { problem: 'not simulated', written: meaning } : meaning;
}

/** Parses the arguments that follow a command's name. */
export function parseOptions(
  args: readonly string[],
  spec: OptionSpec,
  realOptions: RealOptions,
): ParsedArgs | OptionProblem {
  const words = spec.normalize?.(args) ?? args;
  const found = new Map<string, string[]>();
  const add = (name: string, value: string) => found.set(name, [...(found.get(name) ?? []), value]);
  const operands: string[] = [];
  const noted = new Set<string>();
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    const isOperand = !/^-./s.test(word) || spec.operand?.test(word) === true;
    if (word === '--' || (isOperand && spec.stopsAtOperand)) {
      pushAll(operands, words.slice(isOperand ? at : at + 1));
      break;
    }
    if (isOperand) operands.push(word);
    else if (spec.number !== undefined && /^-\d+$/.test(word)) add(spec.number, word.slice(1));
    else
      for (const [written, attached] of splitWord(word)) {
        const option = findOption(spec, written, realOptions);
        if ('problem' in option) return option;
        const { names, takes, values } = option;
        if (takes === 'nothing' && word.startsWith('--') && attached !== undefined)
          return { problem: 'extra value', written };
        const value =
          takes === 'nothing' ? '' : (attached ?? (takes === 'value' ? words[++at] : ''));
        if (value === undefined) return { problem: 'missing value', written };
        if (values?.includes(value) === false)
          return { problem: 'not simulated', written: `${written} ${value}` };
        add(names[0] ?? '', value);
        if (option.isNoted) noted.add(written);
        if (takes !== 'nothing') break;
      }
  }
  return {
    operands,
    given: [...found.keys()],
    noted: [...noted],
    has: (option) => found.has(option),
    value: (option) => found.get(option)?.at(-1),
    values: (option) => found.get(option) ?? [],
  };
}

/** Yields the options in `--name=value` or `-abc`, each with the text that may be its value. */
function* splitWord(word: string): Iterable<readonly [string, string | undefined]> {
  if (word.startsWith('--')) {
    const [written = '', value] = word.split(/=(.*)/s);
    yield [written, value];
  } else
    for (let at = 1; at < word.length; at++)
      yield [`-${word[at]}`, word.slice(at + 1) || undefined];
}
