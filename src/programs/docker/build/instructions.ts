/**
 * Checks a Dockerfile's instructions, and groups them into stages. Follows BuildKit's
 * frontend/dockerfile/instructions.
 *
 * Simplified (Docker): `ONBUILD`, `RUN --mount` other than of a cache, and `ADD` of a URL or a Git
 * repository are refused, or skipped in a stand-in.
 */
import { goQuote } from '../../../lib/go/text.ts';
import { BuildError, didYouMean } from './build-error.ts';
import { joinHeredocMarkers, splitDockerfile, splitWords, type Statement } from './dockerfile.ts';

/** The flags of each instruction. `=` follows one that needs a value, and `!` one that is refused. */
const flagsByKeyword = {
  ADD: 'chown= chmod= link !checksum !keep-git-dir !exclude !unpack',
  ARG: '',
  CMD: '',
  COPY: 'from= chown= chmod= link !parents !exclude',
  ENTRYPOINT: '',
  ENV: '',
  EXPOSE: '',
  FROM: 'platform=',
  HEALTHCHECK: 'interval= timeout= start-period= start-interval= retries=',
  LABEL: '',
  MAINTAINER: '',
  ONBUILD: '',
  RUN: 'mount= !network !security',
  SHELL: '',
  STOPSIGNAL: '',
  USER: '',
  VOLUME: '',
  WORKDIR: '',
} as const;

export type Keyword = keyof typeof flagsByKeyword;

export interface Instruction extends Statement {
  readonly keyword: Keyword;
  /** The values of each flag, in order. */
  readonly options: ReadonlyMap<string, readonly string[]>;
  /** The arguments before expansion. In the shell form, a command is one argument. */
  readonly args: readonly string[];
  readonly isJson: boolean;
  /** The names and values of `ENV`, `LABEL` and `ARG`. An `ARG` may have no value. */
  readonly pairs: readonly (readonly [string, string | undefined])[];
}

export interface Stage {
  readonly index: number;
  /** The name after `AS`, in lower case. */
  readonly name: string | undefined;
  readonly from: Instruction;
  readonly instructions: readonly Instruction[];
}

export interface Dockerfile {
  readonly directives: ReadonlyMap<string, string>;
  readonly escape: string;
  /** The `ARG` instructions before the first `FROM`. */
  readonly globalArgs: readonly Instruction[];
  readonly stages: readonly Stage[];
}

/** The most instructions in a Dockerfile. */
const maxInstructions = 500;

export function parseDockerfile(text: string): Dockerfile {
  if (text === '') throw new BuildError('the Dockerfile cannot be empty');
  const { directives, escape, statements } = splitDockerfile(text);
  if (statements.length > maxInstructions)
    throw new BuildError(
      `the Dockerfile exceeds Kubarium's limit of ${maxInstructions} instructions`,
    );
  const globalArgs: Instruction[] = [];
  const stages: (Stage & { instructions: Instruction[] })[] = [];
  for (const statement of statements) {
    const instruction = parseInstruction(statement, escape);
    const { keyword, args } = instruction;
    const stage = stages.at(-1);
    if (keyword === 'FROM') {
      const name = args[2]?.toLowerCase();
      stages.push({ index: stages.length, name, from: instruction, instructions: [] });
    } else if (stage !== undefined) stage.instructions.push(instruction);
    else if (keyword === 'ARG') globalArgs.push(instruction);
    else throw new BuildError('no build stage in current context', statement);
  }
  if (stages.length === 0) throw new BuildError('dockerfile contains no stages to build');
  return { directives, escape, globalArgs, stages };
}

const parseError = (statement: Statement, message: string): BuildError =>
  new BuildError(`dockerfile parse error on line ${statement.line}: ${message}`, statement, {
    podman: message,
  });

function parseInstruction(statement: Statement, escape: string): Instruction {
  const { word, rest } = statement;
  const keywords = Object.keys(flagsByKeyword) as Keyword[];
  const keyword = keywords.find((each) => each === word.toUpperCase());
  if (keyword === undefined) {
    const names = /[A-Z]/.test(word) ? keywords : keywords.map((each) => each.toLowerCase());
    throw parseError(statement, `unknown instruction: ${word}${didYouMean(word, names)}`);
  }
  const hasList = /^(RUN|CMD|ENTRYPOINT|SHELL|COPY|ADD|VOLUME)$/.test(keyword);
  const list = hasList ? parseJsonList(rest, statement) : undefined;
  const isSplit = /^(FROM|COPY|ADD|VOLUME|EXPOSE|HEALTHCHECK)$/.test(keyword);
  const words = isSplit ? joinHeredocMarkers(rest).split(/[ \t]+/) : [rest];
  const instruction = {
    ...statement,
    keyword,
    options: parseOptions(statement, keyword),
    args: list ?? words.filter((each) => each !== ''),
    isJson: list !== undefined,
    pairs: /^(ENV|LABEL|ARG)$/.test(keyword) ? parsePairs(statement, keyword, escape) : [],
  };
  const problem = argumentProblem(instruction);
  if (problem !== undefined) throw parseError(statement, problem);
  return instruction;
}

/** Returns the instruction or its flag that Kubarium lacks, if there is one. */
export function unsimulatedFeatureOf({ keyword, options }: Instruction): string | undefined {
  if (keyword === 'ONBUILD') return keyword;
  const known = flagsByKeyword[keyword].split(' ');
  const flag = [...options.keys()].find((name) => known.includes(`!${name}`));
  return flag && `${keyword} --${flag}`;
}

/** Parses the exec form. Returns undefined if the text is not JSON, and so is the shell form. */
export function parseJsonList(text: string, statement: Statement): string[] | undefined {
  if (!text.startsWith('[')) return undefined;
  let list: unknown[];
  try {
    list = JSON.parse(text) as unknown[];
  } catch {
    return undefined;
  }
  if (list.every((each) => typeof each === 'string')) return list;
  const message = 'when using JSON array syntax, arrays must be comprised of strings only';
  throw new BuildError(message, statement);
}

function parseOptions(statement: Statement, keyword: Keyword): Instruction['options'] {
  const known = flagsByKeyword[keyword].split(' ').filter((each) => each !== '');
  const options = new Map<string, string[]>();
  for (const flag of statement.flags) {
    const [name = '', ...parts] = flag.slice(2).split('=');
    if (![name, `${name}=`, `!${name}`].some((each) => known.includes(each))) {
      const names = known.map((each) => each.replace(/[!=]/, ''));
      throw parseError(statement, `unknown flag: --${name}${didYouMean(name, names)}`);
    }
    if (options.has(name) && name !== 'mount' && name !== 'exclude')
      throw parseError(statement, `duplicate flag specified: --${name}`);
    if (parts.length === 0 && known.includes(`${name}=`))
      throw parseError(statement, `missing a value on flag: --${name}`);
    options.set(name, [...(options.get(name) ?? []), parts.join('=')]);
  }
  return options;
}

function parsePairs(statement: Statement, keyword: Keyword, escape: string): Instruction['pairs'] {
  const words = splitWords(statement.rest, escape);
  const [first] = words;
  if (keyword !== 'ARG' && first?.includes('=') === false) {
    const value = statement.rest.slice(first.length).trim();
    if (value === '') throw new BuildError(`${keyword} must have two arguments`, statement);
    return [[first, value]];
  }
  return words.map((word) => {
    const at = word.indexOf('=');
    if (at >= 0) return [word.slice(0, at), word.slice(at + 1)];
    if (keyword === 'ARG') return [word, undefined];
    const message = `Syntax error - can't find = in ${goQuote(word)}. Must be of the form: name=value`;
    throw new BuildError(message, statement);
  });
}

function argumentProblem({ keyword, args, isJson, pairs }: Instruction): string | undefined {
  const [first = '', second = '', third = ''] = args;
  switch (keyword) {
    case 'FROM':
      if (args.length === 1) return undefined;
      if (args.length !== 3 || second.toLowerCase() !== 'as')
        return 'FROM requires either one or three arguments';
      return /^[a-z][\w.-]*$/i.test(third)
        ? undefined
        : `invalid name for build stage: ${goQuote(third)}, name can't start with a number or contain symbols`;
    case 'COPY':
    case 'ADD':
      if (args.length < 2)
        return `${keyword} requires at least two arguments, but only one was provided. Destination could not be determined`;
      return args.at(-1)?.startsWith('<<')
        ? `${keyword} cannot accept a heredoc as a destination`
        : undefined;
    case 'MAINTAINER':
    case 'STOPSIGNAL':
    case 'USER':
    case 'WORKDIR':
      return args.length === 1 ? undefined : `${keyword} requires exactly one argument`;
    case 'CMD':
    case 'ENTRYPOINT':
    case 'RUN':
      return undefined;
    default:
  }
  if (args.length === 0) return `${keyword} requires at least one argument`;
  if (pairs.some(([name]) => name === '')) return `${keyword} names can not be blank`;
  if (keyword === 'SHELL' && !isJson) return 'SHELL requires the arguments to be in JSON form';
  if (keyword !== 'HEALTHCHECK') return undefined;
  const type = first.toUpperCase();
  if (type === 'NONE') return args.length > 1 ? 'HEALTHCHECK NONE takes no arguments' : undefined;
  if (type !== 'CMD') return `Unknown type ${goQuote(type)} in HEALTHCHECK (try CMD)`;
  return args.length > 1 ? undefined : 'Missing command after HEALTHCHECK CMD';
}
