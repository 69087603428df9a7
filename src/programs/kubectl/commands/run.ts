/** `kubectl run`. Follows kubectl pkg/cmd/run/run.go and pkg/generate/versioned/run.go. */
import type { JsonObject } from '../../../lib/json.ts';
import type { Pod } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { checkCascade, deleteOptions } from '../delete-options.ts';
import { resourcePath } from '../discovery.ts';
import { bareMessage, cmdError, silentExit } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { withOverrides } from '../patch-text.ts';
import { runHelp } from '../help/run.ts';
import { isImageName } from '../image-name.ts';
import {
  type Labels,
  createAndPrint,
  explicitNamespace,
  metadata,
  buildObject,
  pods,
  readPairs,
  services,
  omitZeroTimestamps,
} from '../generate.ts';
import { requireFlags, usageError } from '../pairs.ts';
import { dryRunStrategy } from '../printers/output.ts';
import { attachToContainer } from '../attach.ts';
import { withMetadata } from '../targets.ts';
import { withLastApplied } from '../three-way.ts';
import { watchUntil } from '../watch-until.ts';
import { printLogs } from './logs.ts';
import type { PositionalArgs } from '../../../lib/flags/flag-types.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { deletedText } from '../printers/deleted.ts';
import { formatMicroTime } from '../../../kernel/calendar.ts';

type RunFlags = FlagsOf<(typeof runHelp)['flags']>;

export const run = command(runHelp, function* (context, words, flags) {
  requireFlags(flags, 'image');
  checkCascade(flags.cascade);
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  const name = validateArgs(context, words, flags, dryRun !== 'none');
  // The real kubectl runs discovery before it creates the Pod.
  yield* context.resources();
  const pod = applyOverrides(context, podOf(context, name, words, flags), flags);
  const wantsAttach = flags.attach || (flags.stdin && !flags.changed.has('attach'));
  const isAttached = wantsAttach && dryRun === 'none' && flags.output === '';
  const isPodFirst = context.has('generatorsRemoved') && !isAttached;
  if (flags.expose && !isPodFirst) {
    yield* exposePod(context, name, flags);
    // Both kubectl and its printer put a separator here.
    if (flags.output === 'yaml') context.print('---\n---\n');
  }
  if (isAttached) {
    yield* runAttached(context, { name, pod: omitZeroTimestamps(context, pod), flags });
    return;
  }
  yield* createAndPrint(context, {
    resource: pods,
    object: pod,
    help: runHelp,
    flags,
    fieldManager: 'kubectl-run',
    // kubectl decodes the overrides as a Pod, which already drops unknown fields.
    ...(flags.overrides === '' ? {} : { fieldValidation: 'Ignore' }),
  });
  if (flags.expose && isPodFirst) {
    if (flags.output === 'yaml') context.print('---\n');
    yield* exposePod(context, name, flags);
  }
});

function validateArgs(
  context: Context,
  { args, dash }: PositionalArgs,
  flags: RunFlags,
  isDry: boolean,
): string {
  const isReworded = context.has('generatorsRemoved');
  const flagError = (message: string) =>
    isReworded ? cmdError(message) : usageError(message, 'run');
  const checkPolicy = (what: string, value: string, valid: readonly string[]) => {
    if (value === '' || valid.includes(value)) return;
    const list = isReworded ? `, valid values are: ${valid.join(', ')}` : '';
    throw flagError(`invalid ${what} policy: ${value}${list}`);
  };
  const [name] = args;
  if (name === undefined || dash === 0) throw flagError('NAME is required for run');
  checkPolicy('restart', flags.restart, ['Always', 'OnFailure', 'Never']);
  checkPolicy('image pull', flags['image-pull-policy'], ['Always', 'IfNotPresent', 'Never']);
  const isAttached = flags.attach || flags.stdin;
  if (flags.rm && !isAttached) {
    throw flagError('--rm should only be used for attached containers');
  }
  if (flags.tty && !flags.stdin)
    throw flagError('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.expose && flags.port === '')
    throw flagError('--port must be set when exposing a service');
  if (isAttached && isDry) {
    throw flagError(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  }
  checkImageAndPort(flags, isReworded);
  return name;
}

function checkImageAndPort({ image, port }: RunFlags, isReworded: boolean): void {
  if (image === '') throw cmdError('--image is required');
  if (!isImageName(image)) {
    const invalid = isReworded ? 'invalid' : 'Invalid';
    throw cmdError(`${invalid} image name ${JSON.stringify(image)}: invalid reference format`);
  }
  if (isReworded && !/^\d*$/.test(port)) throw cmdError('--port must be a number');
}

function podOf(
  context: Context,
  name: string,
  { args }: PositionalArgs,
  flags: RunFlags,
): JsonObject {
  const rest = args.slice(1);
  const labels: Labels =
    flags.labels === ''
      ? { run: name }
      : readPairs(flags.labels, (pair) => `unexpected label spec: ${pair}`);
  const annotations = readPairs(
    flags.annotations.join(','),
    (pair) => `invalid annotation format: ${pair}`,
  );
  const env = flags.env.map((pair) => {
    const at = pair.indexOf('=');
    if (at < 1) throw cmdError(`invalid env: ${pair}`);
    return { name: pair.slice(0, at), value: pair.slice(at + 1) };
  });
  const container = {
    name,
    image: flags.image,
    ...(flags.command && rest.length > 0 ? { command: rest } : {}),
    ...(!flags.command && rest.length > 0 ? { args: rest } : {}),
    ...(flags.port === '' ? {} : { ports: [{ containerPort: portOf(flags.port) }] }),
    ...(env.length === 0 ? {} : { env }),
    resources: {},
    ...(flags['image-pull-policy'] === '' ? {} : { imagePullPolicy: flags['image-pull-policy'] }),
    ...(flags.privileged ? { securityContext: { privileged: true } } : {}),
    ...(flags.stdin ? { stdin: true, stdinOnce: !flags['leave-stdin-open'] } : {}),
    ...(flags.tty ? { tty: true } : {}),
  };
  return buildObject(pods, {
    metadata: metadata(name, { ...explicitNamespace(context), labels, annotations }),
    spec: {
      containers: [container],
      restartPolicy: flags.restart || 'Always',
      dnsPolicy: 'ClusterFirst',
    },
    status: {},
  });
}

function portOf(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throw cmdError(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
}

function applyOverrides(context: Context, pod: JsonObject, flags: RunFlags): JsonObject {
  if (flags.overrides === '') return pod;
  const merged = withOverrides(pod, flags.overrides, flags['override-type']);
  return context.settings.isNamespaceGiven
    ? withMetadata(merged, { namespace: context.namespace })
    : merged;
}

function* exposePod(context: Context, name: string, flags: RunFlags): Coroutine {
  const port = portOf(flags.port);
  const labels =
    flags.labels === ''
      ? { run: name }
      : readPairs(flags.labels, (pair) => `unexpected label spec: ${pair}`);
  yield* createAndPrint(context, {
    resource: services,
    help: runHelp,
    flags,
    fieldManager: 'kubectl-run',
    object: buildObject(services, {
      metadata: metadata(name, explicitNamespace(context)),
      spec: { ports: [{ protocol: 'TCP', port, targetPort: port }], selector: labels },
      status: { loadBalancer: {} },
    }),
  });
}

interface AttachedRun {
  readonly name: string;
  readonly pod: JsonObject;
  readonly flags: RunFlags;
}

/** Attaches to the container, or prints its log if attaching fails because it has exited. */
function* attachOrFollow(
  context: Context,
  { name, pod, flags }: Omit<AttachedRun, 'pod'> & { readonly pod: Pod },
): Coroutine {
  const sinceTime = yield* printEarlierLogs(context, pod, name);
  try {
    yield* attachToContainer(context, pod, { ...flags, container: name });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    context.printError(
      `warning: couldn't attach to pod/${name}, falling back to streaming logs: ` +
        `${bareMessage(error)}\n`,
    );
    yield* printLogs(context, { pod, container: name }, { sinceTime });
  }
}

/** Prints what a container has logged so far. Returns the time from which a later log continues. */
function* printEarlierLogs(
  context: Context,
  pod: Pod,
  container: string,
): Coroutine<string | undefined> {
  if (!context.has('runPrintsEarlierLogs')) return undefined;
  try {
    yield* printLogs(context, { pod, container });
    return formatMicroTime(context.nowMs);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    context.printError(`warning: couldn't fetch pre-attach logs: ${bareMessage(error)}\n`);
    return undefined;
  }
}

/** Creates the Pod, waits for it, attaches, and deletes it if `--rm` is set. */
function* runAttached(context: Context, { name, pod, flags }: AttachedRun): Coroutine {
  const { namespace } = context;
  yield* context.request({
    method: 'POST',
    path: resourcePath(pods, namespace),
    body: flags['save-config'] ? withLastApplied(pod) : pod,
    query: { fieldManager: flags['field-manager'] },
  });
  const isStarted = (object: JsonObject | undefined): boolean => {
    if (object === undefined) throw cmdError(`pods ${JSON.stringify(name)} not found`);
    const { status } = object as unknown as Pod;
    if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return true;
    return (
      status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True') ??
      false
    );
  };
  const watched = { resource: pods, namespace, name };
  const untilMs =
    context.process.site.now + (parseGoDuration(flags['pod-running-timeout']) ?? 60_000);
  try {
    if (!(yield* watchUntil(context, watched, isStarted, untilMs))) {
      throw cmdError('timed out waiting for the condition');
    }
    const found = (yield* context.get(pods, namespace, name)) as unknown as Pod;
    const isOver = found.status?.phase === 'Succeeded' || found.status?.phase === 'Failed';
    if (isOver) yield* printLogs(context, { pod: found, container: name });
    else yield* attachOrFollow(context, { name, pod: found, flags });
    const code =
      flags.restart === 'Always' || flags.restart === ''
        ? 0
        : yield* exitCodeOf(context, { namespace, name });
    if (code !== 0) throw new CommandError(`pod ${namespace}/${name} terminated (Error)`, code);
  } finally {
    if (flags.rm) {
      yield* context.request({
        method: 'DELETE',
        path: resourcePath(pods, namespace, name),
        body: deleteOptions(flags.cascade),
      });
      if (!flags.quiet) context.print(`${deletedText(context, watched)}\n`);
    }
  }
}

function* exitCodeOf(
  context: Context,
  { namespace, name }: { namespace: string; name: string },
): Coroutine<number> {
  let code = 0;
  yield* watchUntil(context, { resource: pods, namespace, name }, (object) => {
    if (object === undefined) throw silentExit();
    const { status } = object as unknown as Pod;
    const ended = status?.containerStatuses?.find((one) => one.name === name)?.state?.terminated;
    if (ended !== undefined) code = ended.exitCode;
    return status?.phase === 'Succeeded' || status?.phase === 'Failed';
  });
  return code;
}
