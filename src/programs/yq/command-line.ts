/** yq's command line. Follows mikefarah/yq cmd/root.go. */
import { parseBool } from '../../lib/go/strconv.ts';
import { flagValueError, invalidFlagValue, scanFlags } from '../../lib/flags/pflag.ts';
import { NotSimulatedError, YqError } from './errors.ts';

type Flag = readonly [name: string, letter: string, type: 'bool' | 'int' | 'string', help: string];

const flags: readonly Flag[] = [
  ['exit-status', 'e', 'bool', 'fail if there is no result, or only null and false'],
  ['expression', '', 'string', 'the expression, even if a file has that name'],
  ['from-file', '', 'string', 'read the expression from a file'],
  ['help', 'h', 'bool', 'help for yq'],
  ['indent', 'I', 'int', 'indentation of the output (default 2)'],
  ['inplace', 'i', 'bool', 'write the result to the first file'],
  ['input-format', 'p', 'string', '[auto|a|yaml|y|json|j] (default "auto")'],
  ['no-colors', 'M', 'bool', 'print without colors'],
  ['no-doc', 'N', 'bool', 'do not print document separators (---)'],
  ['null-input', 'n', 'bool', 'evaluate the expression without reading input'],
  ['output-format', 'o', 'string', '[auto|a|yaml|y|json|j|csv|c|tsv|t] (default "auto")'],
  ['prettyPrint', 'P', 'bool', 'print block style, with as few quotes as possible'],
  ['unwrapScalar', 'r', 'bool', 'print strings without quotes (the default for YAML)'],
  ['version', 'V', 'bool', 'print the version'],
  ['yaml-compact-seq-indent', 'c', 'bool', "count a list's '- ' as indentation, as kubectl does"],
];

/** The other flags of the real yq. */
const otherNames =
  /^(colors|debug-node-info|front-matter|header-preprocess|nul-output|split-exp(-file)?|string-interpolation|tojson|verbose|yaml-fix-merge-anchor-to-spec|(csv|lua|properties|security|shell|tsv|xml)-.+)$/;
const otherLetters: Readonly<Record<string, string>> = {
  0: 'nul-output',
  C: 'colors',
  f: 'front-matter',
  j: 'tojson',
  s: 'split-exp',
  v: 'verbose',
};

export function helpText(): string {
  const lines = flags.map(([name, letter, type, help]) => {
    const names = `${letter ? `-${letter},` : '   '} --${name}${type === 'bool' ? '' : ` ${type}`}`;
    return `  ${names.padEnd(32)}${help}\n`;
  });
  return `Usage:
  yq [flags] [expression] [file]...
  yq [command]

Examples:
  yq '.spec.containers[].image' pod.yaml
  yq -i '.spec.replicas = 3' deployment.yaml
  kubectl get pod web -o yaml | yq 'del(.status)'

Available Commands:
  eval        (default) Run the expression once for every document
  eval-all    Read all documents of all files, and apply the expression once

Flags:
${lines.join('')}`;
}

export interface CommandLine {
  readonly operands: readonly string[];
  /** The value of each flag that was passed. That of a boolean is `true` or `false`. */
  readonly values: ReadonlyMap<string, string>;
}

export function parseCommandLine(args: readonly string[]): CommandLine {
  const flagNamed = (name: string) => flags.find(([own]) => own === name);
  const tokens = scanFlags(args, {
    nameOfShorthand: (letter) =>
      flags.find((flag) => flag[1] === letter)?.[0] ?? otherLetters[letter],
    lookup(name) {
      if (otherNames.test(name)) throw new NotSimulatedError(`--${name}`);
      const flag = flagNamed(name);
      return flag && { bare: flag[2] === 'bool' ? 'true' : undefined };
    },
  });
  const operands: string[] = [];
  const values = new Map<string, string>();
  for (const token of tokens) {
    if (token.kind === 'error') throw new YqError(`${token.message}\n${helpText()}`);
    if (token.kind === 'argument') operands.push(token.text);
    if (token.kind !== 'flag') continue;
    const { name, text } = token;
    const [, letter, type = ''] = flagNamed(name) ?? [];
    const problem = flagValueError(type, text);
    if (problem !== undefined)
      throw new YqError(
        `${invalidFlagValue(`-${letter}, --${name}`, text, problem)}\n${helpText()}`,
      );
    values.set(name, type === 'bool' ? String(parseBool(text)) : text);
  }
  return { operands, values };
}

export type Format = 'yaml' | 'json' | 'csv' | 'tsv';

const formats =
  'yaml|y|kyaml|ky|json|j|props|p|csv|c|tsv|t|xml|x|base64|uri|toml|hcl|h|shell|s|lua|l|ini|i';

/** Returns the format that `-o` or `-p` names, or undefined for `auto`. */
export function parseFormat(text = 'auto'): Format | undefined {
  if (/^(auto|a|)$/.test(text)) return undefined;
  const format = (['yaml', 'json', 'csv', 'tsv'] as const).find(
    (name) => text === name || text === name[0],
  );
  if (format !== undefined || text === 'yml') return format ?? 'yaml';
  if (formats.split('|').includes(text)) throw new NotSimulatedError(`the format ${text}`);
  throw new YqError(`unknown format '${text}' please use [${formats}]`);
}

/** Returns the format that a file's extension implies. */
export const formatOfFile = (path = ''): Format =>
  parseFormat(/\.(json|csv|tsv|xml|toml|hcl|lua|ini)$/.exec(path)?.[1]) ?? 'yaml';
