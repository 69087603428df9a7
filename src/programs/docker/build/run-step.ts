/** The instruction `RUN`: a command in a container, whose changes to the files become a layer. */
import { normalizePath } from '../../../host/files/files.ts';
import { leftOutNote } from '../../../host/notes/left-out-packages.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { formatNote } from '../../../lib/notes/format.ts';
import { accountProgramsFor } from './account-programs.ts';
import { BuildError, notSimulated } from './build-error.ts';
import type {
  CacheMount,
  PreparedStep,
  RunRequest,
  StepResult,
  StepScope,
} from './build-session.ts';
import { commandOf } from './configure.ts';
import { parseOwnership } from './copy.ts';
import type { Instruction } from './instructions.ts';
import { diffFiles } from './layer-changes.ts';

/** The build arguments that need no `ARG`, and are not part of the cache key. */
const proxyName = /^(https?|ftp|no|all)_proxy$/i;
/** How the simulated programs say that they lack something. */
const notSimulatedLine = /Kubarium (does|has|simulates)|not simulated|This simulated|^kubarium: /i;
const missingTool =
  /\b(go|pnpm|pip3?|mvn|gradle|javac?|cargo|dotnet|bundle|composer|make|gcc|git): (command )?not found/;
const download = /\b(curl|wget|git)\s[^;&|]*(https?:\/\/[\w-]+\.|\$)/;
const fewSites = 'The simulated internet has only a few sites.';
const maxNotes = 30;
/** The commands that fail without a message if a file or a program is missing. */
const silentCheck = /\b(test|e?grep|which|command|type|cmp|curl|wget)\s|\[|>|\.sh\b|\.\//;

export function prepareRun(instruction: Instruction, scope: StepScope): PreparedStep {
  const { config, session, variables } = scope;
  const { heredocs, options } = instruction;
  const [first] = heredocs;
  const script = /^<<-? ?\S+$/.test(instruction.rest) ? first : undefined;
  const path = script?.content.startsWith('#!') ? `/dev/pipes/${script.name}` : undefined;
  const text =
    path ??
    script?.content ??
    [instruction.rest, ...heredocs.map(({ name, content }) => content + name)].join('\n');
  const args = commandOf(first ? { args: [text], isJson: false } : instruction, config);
  if (args.length === 0) throw new BuildError('no command specified');
  const declared = [...scope.args.keys()].map((name) => `${name}=${variables.get(name)}`);
  const mounts = (options.get('mount') ?? []).map((each) => cacheMount(scope.expand(each), scope));
  const proxies = [...session.buildArgs].filter(([name]) => proxyName.test(name));
  const env = Object.fromEntries([...proxies, ...variables]);
  const prefix = declared.length > 0 ? [`|${declared.length}`, ...declared] : [];
  return {
    shown: ['RUN', ...prefix, ...args].join(' '),
    inputs: [args, [...variables], config.user, config.workingDir, options.get('mount'), heredocs],
    change() {
      const { image } = scope;
      const files = path ? { ...image.files, [path]: script?.content ?? '' } : image.files;
      const programs = {
        ...accountProgramsFor(files, image.standInFor !== undefined),
        ...image.programs,
      };
      const own = { ...image, files, programs, startMs: 0 };
      return runCommand({ image: own, args, env, mounts }, scope);
    },
  };
}

function cacheMount(text: string, { config }: StepScope): CacheMount {
  const fields = new Map(text.split(',').map((field) => field.split('=', 2) as [string, string]));
  const type = fields.get('type') ?? 'bind';
  if (type !== 'cache') throw notSimulated(`RUN --mount=type=${type}`);
  // One step runs at a time, so `sharing` makes no difference.
  const other = [...fields.keys()].find(
    (key) => !/^(type|target|dst|destination|id|sharing)$/.test(key),
  );
  if (other !== undefined) throw notSimulated(`the option ${other} of RUN --mount`);
  const target = fields.get('target') ?? fields.get('dst') ?? fields.get('destination') ?? '/';
  const containerPath = normalizePath(target, config.workingDir);
  if (containerPath === '/') throw new BuildError('invalid mount target "/"');
  return { id: fields.get('id') ?? containerPath, target: containerPath };
}

/** Returns the sentence for an error message that may be due to a limit of the simulation. */
function limitIn(text: string): string | undefined {
  const tool = missingTool.exec(text)?.[1];
  if (tool !== undefined) return `Kubarium cannot run ${tool}, even in an image that has it.`;
  if (/Could not resolve host|bad address|unable to resolve host/.test(text)) return fewSites;
  if (text.includes('can only install with an existing package-lock.json'))
    return formatNote('buildMadeOutside', { path: 'package-lock.json' });
  return text.split('\n').find((line) => notSimulatedLine.test(line));
}

function* runCommand(request: Omit<RunRequest, 'log'>, scope: StepScope): Coroutine<StepResult> {
  const { host, output, notes, skipped } = scope.session;
  const before = scope.createFiles();
  if (scope.config.user !== '') parseOwnership(before, scope.config.user);
  const limits: string[] = [];
  let lastOutput = '';
  const log = (text: string, isError: boolean): void => {
    lastOutput = text;
    const limit = isError ? limitIn(text) : undefined;
    if (limit !== undefined && !limits.includes(limit) && limits.length < maxNotes)
      limits.push(limit);
    output.log(text, isError);
  };
  const { exitCode, files } = yield* host.run({ ...request, log });
  const targets = request.mounts.map(({ target }) => target);
  const command = request.args.join(' ');
  // A quiet download fails without a message.
  const met = new Set(download.test(command) ? [...limits, fewSites] : limits);
  if (exitCode === 0) {
    for (const limit of limits) notes.add(limit.replace(/^kubarium: /, ''));
    return { ...diffFiles(before, files, targets), limits: [...met] };
  }
  const isMistake =
    met.size === 0 &&
    (lastOutput === ''
      ? !silentCheck.test(command)
      : /^\/bin\/sh: .*syntax error/i.test(lastOutput));
  // A limit that an earlier step has met may be the cause.
  const note = isMistake
    ? undefined
    : [...(met.size > 0 ? met : scope.limits)].join('\n') ||
      leftOutNote(files, 'A program or file', true);
  if (skipped.isAllowed && !isMistake && (scope.isIncomplete || note !== undefined))
    return { ...diffFiles(before, files, targets), isSkipped: true };
  throw new BuildError(
    `process ${goQuote(command)} did not complete successfully: exit code: ${exitCode}`,
    undefined,
    {
      podman: `while running runtime: exit status ${exitCode}`,
      exitCode,
      ...(note !== undefined && {
        isNotSimulated: true,
        note: `${note}\nkubarium: ${formatNote('buildRunLimits')}`,
      }),
    },
  );
}
