/**
 * `kubectl __complete`, which completion scripts call. It prints one candidate per line, then a
 * directive for the shell. Follows spf13/cobra completions.go and kubectl
 * pkg/util/completion/completion.go.
 */
import type { Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Command } from './command.ts';
import { type NameSource, serverNames } from './completion-names.ts';
import { Context } from './context.ts';
import { CommandError } from '../../lib/command-error.ts';
import {
  byLetter,
  defaultsOf,
  parseFlags,
  takesValue,
  type FlagTable,
} from '../../lib/flags/flags.ts';
import { globalFlags } from './help/flags.ts';
import { loadConfig } from './kubeconfig.ts';
import { commandsOf, findCommand } from './find-command.ts';
import {
  acceptedFlags,
  differencesOf,
  formatsOf,
  type HasDifference,
  listedFlags,
} from './release.ts';

/** cobra's ShellCompDirective values. */
const directive = { plain: 0, noSpace: 2, noFiles: 4, byEnding: 8 } as const;
const names: Readonly<Record<number, string>> = {
  0: 'ShellCompDirectiveDefault',
  2: 'ShellCompDirectiveNoSpace',
  4: 'ShellCompDirectiveNoFileComp',
  8: 'ShellCompDirectiveFilterFileExt',
};

export interface Candidates {
  /** The candidates. Each may be followed by a tab and a description. */
  readonly words: readonly string[];
  readonly directive: number;
}

const noCandidates: Candidates = { words: [], directive: directive.plain };
const listed = (words: readonly string[]): Candidates => ({ words, directive: directive.noFiles });

/** Prints the completions for the arguments after `kubectl`. The last one is being typed. */
export function* complete(
  process: Process,
  words: readonly string[],
  isBare: boolean,
): Coroutine<number> {
  const found = yield* completionCandidates(process, words);
  for (const word of found.words) {
    const [line = ''] = word.split('\n');
    process.print(`${isBare ? line.split('\t')[0] : line}\n`);
  }
  process.print(`:${found.directive}\n`);
  process.printError(`Completion ended with directive: ${names[found.directive] ?? ''}\n`);
  return 0;
}

/** @param sourceOf creates the source of object names. */
export function* completionCandidates(
  process: Process,
  words: readonly string[],
  sourceOf: (context: Context) => NameSource = serverNames,
  has = differencesOf(process),
): Coroutine<Candidates> {
  const begun = words.at(-1) ?? '';
  const before = words.slice(0, -1);
  let found: ReturnType<typeof findCommand>;
  try {
    found = findCommand(before, has);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return noCandidates;
  }
  const { command, path, rest } = found;
  const table = acceptedFlags({ ...globalFlags, ...command?.help.flags }, has);
  const open = openFlag(table, rest, begun);
  const typed = open === undefined ? rest : rest.slice(0, open.isOwnWord ? -1 : undefined);
  let parsed: ReturnType<typeof parseFlags>;
  try {
    parsed = parseFlags(typed, table, path);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return noCandidates;
  }
  const context = new Context(process, { ...defaultsOf(globalFlags), ...parsed.flags } as never);
  const request: CompletionRequest = {
    context,
    has,
    source: sourceOf(context),
    command,
    path: path.replace(/^kubectl ?/, ''),
    args: parsed.args,
    begun: open?.begun ?? begun,
    changed: parsed.flags.changed,
  };
  try {
    if (open !== undefined) return yield* flagValues(request, open.name);
    return begun.startsWith('-') ? flagNames(request) : yield* wordsFor(request);
  } catch (error) {
    // Without a server there are no candidates.
    if (!(error instanceof CommandError)) throw error;
    return listed([]);
  } finally {
    context.close();
  }
}

/** Whether the shell should complete file names: by directive, or for lack of candidates. */
export const wantsFile = ({ words, directive: taken }: Candidates): boolean =>
  taken === directive.byEnding || (taken === directive.plain && words.length === 0);

interface CompletionRequest {
  readonly context: Context;
  readonly has: HasDifference;
  readonly source: NameSource;
  readonly command: Command | undefined;
  /** The command path without `kubectl`. */
  readonly path: string;
  readonly args: readonly string[];
  readonly begun: string;
  readonly changed: ReadonlySet<string>;
}

/** The flag whose value is being typed: `--name=va`, or a word after `-n`. */
function openFlag(table: FlagTable, rest: readonly string[], begun: string) {
  const equals = /^(--?[\w-]+)=(.*)$/s.exec(begun);
  const word = equals?.[1] ?? rest.at(-1) ?? '';
  if (equals === null && begun.startsWith('-')) return undefined;
  const name = word.startsWith('--')
    ? word.slice(2)
    : /^-\w+$/.test(word)
      ? byLetter(table, word.slice(-1))
      : undefined;
  const flag = name === undefined ? undefined : table[name];
  if (name === undefined || flag === undefined) return undefined;
  if (equals === null && !takesValue(flag)) return undefined;
  return { name, begun: equals?.[2] ?? begun, isOwnWord: equals === null };
}

const withPrefix = (begun: string, words: readonly string[]): readonly string[] =>
  words.filter((word) => word.startsWith(begun));

/** Returns extra candidates that only some sources have, beyond those of the real kubectl. */
function extraCandidates(
  { source, path, args, begun }: CompletionRequest,
  flag?: string,
): Candidates {
  const words = source.more?.({ path, args, ...(flag === undefined ? {} : { flag }) });
  return words === undefined ? noCandidates : listed(withPrefix(begun, words));
}

function* flagValues(request: CompletionRequest, name: string): Coroutine<Candidates> {
  const { context, has, source, command, path, begun } = request;
  const { contexts, clusters, users } = loadConfig(context.process, context.flags.kubeconfig);
  const known = (list: readonly { readonly name: string }[]) =>
    listed(withPrefix(begun, list.map((one) => one.name).sort()));
  switch (name) {
    case 'namespace':
      return listed(withPrefix(begun, yield* source.names('namespaces')));
    case 'context':
      return known(contexts);
    case 'cluster':
      return known(clusters);
    case 'user':
      return known(users);
    case 'filename':
      return { words: ['json', 'yaml', 'yml'], directive: directive.byEnding };
    case 'output':
      // The real kubectl completes only the formats of `get`.
      return command?.help.flags[name]?.formats && (path === 'get' || source.more)
        ? listed(withPrefix(begun, formatsOf(command.help.flags[name], has)))
        : noCandidates;
    default:
      return extraCandidates(request, name);
  }
}

/** The required flag of each command. */
const required: Readonly<Record<string, string>> = {
  scale: 'replicas',
  autoscale: 'max',
  run: 'image',
  'create deployment': 'image',
  'create job': 'image',
};

const described = (name: string, usage: string): string => `${name}\t${usage.split('\n')[0] ?? ''}`;

/** Completes flag names, global ones first. */
function flagNames({ command, has, path, begun, changed }: CompletionRequest): Candidates {
  const own: FlagTable = {
    ...command?.help.flags,
    help: {
      short: 'h',
      type: 'boolean',
      default: false,
      usage: `help for ${path.split(' ').at(-1) || 'kubectl'}`,
    },
  };
  const words = [globalFlags as FlagTable, own].flatMap((table) =>
    listedFlags(table, has).flatMap(([name, { short, type, usage }]) => {
      const isRepeatable = type === 'list' || type === 'array';
      if (changed.has(name) && !isRepeatable) return [];
      const long = described(`--${name}`, usage);
      return short === undefined ? [long] : [long, described(`-${short}`, usage)];
    }),
  );
  return listed(withPrefix(begun, words).filter((word) => word.split('\t')[0]?.startsWith(begun)));
}

function* wordsFor(request: CompletionRequest): Coroutine<Candidates> {
  const { command, path, args, begun, changed } = request;
  const children = command === undefined ? commandsOf(request.has) : (command.children ?? []);
  if (children.length > 0 && args.length === 0) {
    const own = children.map(({ help: { name, short } }) => described(name, short));
    const all =
      command === undefined ? [...own, described('help', 'Show the help of a command')] : own;
    const below = withPrefix(begun, all.toSorted());
    if (below.length > 0 || command?.run === undefined) return listed(below);
  }
  const needed = required[path];
  const found = yield* positional(request);
  if (needed === undefined || changed.has(needed) || args.length > 0) return found;
  const flag = described(`--${needed}`, command?.help.flags[needed]?.usage ?? '');
  return { ...found, words: [...withPrefix(begun, [flag]), ...found.words] };
}

const controllers = ['deployment', 'daemonset', 'statefulset'];
const scaled = ['deployment', 'replicaset', 'replicationcontroller', 'statefulset'];

/** Commands that take one of certain types, followed by names. */
const typesByCommand: Readonly<Record<string, readonly string[]>> = {
  'rollout status': controllers,
  'rollout history': controllers,
  'rollout restart': controllers,
  'rollout undo': controllers,
  'rollout pause': ['deployment'],
  'rollout resume': ['deployment'],
  scale: scaled,
  autoscale: scaled,
  taint: ['node'],
  expose: ['pod', 'service', 'replicationcontroller', 'deployment', 'replicaset'],
  'set image': [
    'daemonsets',
    'deployments',
    'pods',
    'cronjobs',
    'replicasets',
    'replicationcontrollers',
    'statefulsets',
  ],
};
const anyType = new Set([
  'get',
  'describe',
  'delete',
  'edit',
  'label',
  'annotate',
  'patch',
  'debug',
]);
const podCommands = new Set(['logs', 'exec', 'attach', 'port-forward']);
const podOwners = [
  'daemonsets',
  'deployments',
  'pods',
  'jobs',
  'replicasets',
  'replicationcontrollers',
  'services',
  'statefulsets',
];
/** Commands that take the names of one resource type. */
const typeByCommand: Readonly<Record<string, string>> = {
  cordon: 'nodes',
  uncordon: 'nodes',
  drain: 'nodes',
  'top node': 'nodes',
  'top pod': 'pods',
  'create token': 'serviceaccounts',
};

function* positional(request: CompletionRequest): Coroutine<Candidates> {
  const { source, path, args, begun } = request;
  if (path === 'completion')
    return args.length > 0
      ? listed([])
      : listed(withPrefix(begun, ['bash', 'zsh', 'fish', 'powershell']));
  if (path.startsWith('config ')) return configNames(request);
  if (podCommands.has(path)) return yield* podOrOwner(request);
  const sort = typeByCommand[path];
  if (sort !== undefined) {
    const left = (yield* source.names(sort)).filter((name) => !args.includes(name));
    return listed(args.length > 0 && path !== 'drain' ? [] : withPrefix(begun, left));
  }
  const types = typesByCommand[path];
  if (types === undefined && !anyType.has(path)) return extraCandidates(request);
  if (args.length === 0) {
    if (begun.includes('/')) return listed(yield* pairsOf(source, begun));
    // Complete the last item of a list: `pods,secre`.
    const before = begun.slice(0, begun.lastIndexOf(',') + 1);
    const all = types ?? (yield* source.types());
    return listed(
      withPrefix(
        begun,
        all.map((type) => before + type),
      ),
    );
  }
  const [type = ''] = args;
  const left = (yield* source.names(type)).filter((name) => !args.slice(1).includes(name));
  return listed(withPrefix(begun, left));
}

function configNames({ context, path, args, begun }: CompletionRequest): Candidates {
  const { contexts, clusters, users } = loadConfig(context.process, context.flags.kubeconfig);
  const last = path.split(' ').at(-1) ?? '';
  const lists: Readonly<Record<string, readonly { readonly name: string }[]>> = {
    'use-context': contexts,
    'delete-context': contexts,
    'set-context': contexts,
    'rename-context': contexts,
    'get-contexts': contexts,
    'delete-cluster': clusters,
    'set-cluster': clusters,
    'delete-user': users,
    'set-credentials': users,
  };
  const list = lists[last];
  if (list === undefined) return noCandidates;
  return listed(args.length > 0 ? [] : withPrefix(begun, list.map(({ name }) => name).sort()));
}

function* podOrOwner({ source, path, args, begun }: CompletionRequest): Coroutine<Candidates> {
  if (args.length === 0) {
    if (begun.includes('/')) return listed(yield* pairsOf(source, begun));
    const own = withPrefix(begun, yield* source.names('pods'));
    const owners = withPrefix(
      begun,
      podOwners.map((type) => `${type}/`),
    );
    const isOpen = owners.length > 0 && own.length === 0;
    return {
      words: [...own, ...owners],
      directive: isOpen ? directive.noSpace | directive.noFiles : directive.noFiles,
    };
  }
  if (args.length > 1 || (path !== 'logs' && path !== 'attach')) return listed([]);
  return listed(withPrefix(begun, yield* source.containers(args[0] ?? '')));
}

/** Completes `po/we` to `po/web`. */
function* pairsOf(source: NameSource, begun: string): Coroutine<readonly string[]> {
  const [type = '', name = ''] = begun.split('/');
  return withPrefix(name, yield* source.names(type)).map((one) => `${type}/${one}`);
}
