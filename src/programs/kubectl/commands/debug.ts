/**
 * `kubectl debug`: adds an ephemeral container, or creates a Pod copy or a Pod on a node. Follows
 * kubectl pkg/cmd/debug/debug.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { createTwoWayPatch, strategicMerge } from '../../../api/patch/index.ts';
import type { Container, ContainerStatus, Pod, PodSpec } from '../../../api/types.gen.ts';
import { normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { updateContainer, type DebugStyle, profileNames, withProfile } from '../debug-profiles.ts';
import { resourcePath } from '../discovery.ts';
import { bareMessage, cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { pods } from '../generate.ts';
import { debugHelp } from '../help/debug.ts';
import { isImageName } from '../image-name.ts';
import { decodeYaml } from '../manifest/decode.ts';
import { attachToContainer } from '../attach.ts';
import { type Info, fetchAll } from '../targets.ts';
import { withoutNulls } from '../three-way.ts';
import { watchUntil } from '../watch-until.ts';
import { printLogs } from './logs.ts';
import type { PositionalArgs } from '../../../lib/flags/flag-types.ts';

type DebugFlags = FlagsOf<(typeof debugHelp)['flags']>;

interface DebugOptions {
  readonly context: Context;
  readonly flags: DebugFlags;
  /** The arguments after `--`. */
  readonly typed: readonly string[];
  readonly images: ReadonlyMap<string, string>;
  readonly custom: Partial<Container> | undefined;
}

export const debug = command(debugHelp, function* (context, { args, dash }: PositionalArgs, flags) {
  const isSplit = dash >= 0 && args.length > dash;
  const names = isSplit ? args.slice(0, dash) : args;
  const typed = isSplit ? args.slice(dash) : [];
  if (!profileNames.includes(flags.profile)) throw cmdError(`unknown profile: ${flags.profile}`);
  const images = new Map(
    flags['set-image'].map((pair) => {
      const at = pair.indexOf('=');
      return [pair.slice(0, at), pair.slice(at + 1)] as const;
    }),
  );
  const options = { context, flags, typed, images, custom: customOf(context, flags.custom) };
  check(options, names);
  const { infos, errors } = yield* fetchAll(
    context,
    {
      args: names.map((name) => (name.includes('/') ? name : `pods/${name}`)),
      filenames: flags.filename,
    },
    { latest: true },
  );
  for (const info of infos) yield* debugOne(options, info);
  if (errors[0] !== undefined) throw errors[0];
});

function customOf(context: Context, path: string): Partial<Container> | undefined {
  if (path === '') return undefined;
  const text = context.process.files.read(normalizePath(path, context.process.cwd));
  if (text === undefined) {
    throw cmdError(
      'must pass a container spec json file for custom profile: ' +
        `open ${path}: no such file or directory`,
    );
  }
  const { value, problem } = decodeYaml(text);
  if (problem === undefined && value !== null && typeof value === 'object') {
    return value as Partial<Container>;
  }
  throw cmdError(
    `${path} does not contain a valid container spec: ${problem ?? 'it is no object'}`,
  );
}

function check(
  { context, flags, typed, images, custom }: DebugOptions,
  names: readonly string[],
): void {
  const { image, container } = flags;
  const copies = flags['copy-to'] !== '';
  if (flags.attach && flags.changed.has('attach') && image === '' && container === '') {
    throw cmdError(
      'you must specify --container or create a new container using --image in order to attach.',
    );
  }
  if (copies && image === '' && images.size === 0 && typed.length === 0) {
    throw cmdError('you must specify --image, --set-image or command arguments.');
  }
  if (copies && typed.length > 0 && container === '' && image === '') {
    throw cmdError('you must specify an existing container or a new image when specifying args.');
  }
  if (!copies) checkWithoutCopy(flags, images);
  checkImages(image, images);
  if (names.length === 0 && flags.filename.length === 0) {
    throw cmdError('NAME or filename is required for debug');
  }
  const policy = flags['image-pull-policy'];
  if (!['Always', 'IfNotPresent', 'Never', ''].includes(policy)) {
    throw cmdError(`invalid image pull policy: ${policy}`);
  }
  if (flags.target !== '' && copies) {
    throw cmdError('--target is incompatible with --copy-to. Use --share-processes instead.');
  }
  if (flags.target !== '' && !flags.quiet) {
    context.print(
      `Targeting container ${JSON.stringify(flags.target)}. If you don't see processes ` +
        "from this container it may be because the container runtime doesn't support this feature.\n",
    );
  }
  if (flags.tty && !flags.stdin)
    throw cmdError('-i/--stdin is required for containers with -t/--tty=true');
  const fixed = ['name', 'command', 'image', 'lifecycle', 'volumeDevices'] as const;
  if (custom !== undefined && fixed.some((field) => custom[field] !== undefined)) {
    throw cmdError(
      'name, command, image, lifecycle and volume devices are not modifiable via custom profile',
    );
  }
  if (flags.profile === 'legacy') {
    context.printError(
      context.has('debugGeneralProfile')
        ? '--profile=legacy is deprecated and planned to be removed in v1.39. It is ' +
            'recommended to specify other profile, for example "--profile=general".\n'
        : '--profile=legacy is deprecated and will be removed in the future. It is ' +
            'recommended to explicitly specify a profile, for example "--profile=general".\n',
    );
  }
}

function checkWithoutCopy(flags: DebugFlags, images: ReadonlyMap<string, string>): void {
  const only = (name: string) => cmdError(`--${name} may only be used with --copy-to.`);
  if (flags.replace) throw only('replace');
  if (flags['same-node']) throw only('same-node');
  if (images.size > 0) throw only('set-image');
  if (flags.image === '') throw cmdError('you must specify --image when not using --copy-to.');
}

function checkImages(image: string, images: ReadonlyMap<string, string>): void {
  if (image !== '' && !isImageName(image)) {
    throw cmdError(`invalid image name ${JSON.stringify(image)}: invalid reference format`);
  }
  for (const [name, other] of images) {
    if (isImageName(other)) continue;
    throw cmdError(
      `invalid image name ${JSON.stringify(other)} for container ${JSON.stringify(name)}: ` +
        'invalid reference format',
    );
  }
}

/** The Pod to debug, and the name of its debug container. */
interface DebugTarget {
  readonly pod: Pod;
  readonly container: string;
}

function* debugOne(options: DebugOptions, { object, resource }: Info): Coroutine {
  const { context, flags } = options;
  let target: DebugTarget;
  if (resource.kind === 'Node') target = yield* debugNode(options, object);
  else if (resource.kind !== 'Pod') {
    const { group, version, kind } = resource;
    const apiVersion = `${group}${group === '' ? '' : '/'}${version}`;
    throw cmdError(
      `${JSON.stringify(`${apiVersion === version ? `/${version}` : apiVersion}, Kind=${kind}`)} not supported by debug`,
    );
  } else {
    const pod = object as unknown as Pod;
    target =
      flags['copy-to'] === ''
        ? yield* debugByEphemeralContainer(options, pod)
        : yield* debugByCopy(options, pod);
  }
  const attaches = flags.attach || (flags.stdin && !flags.changed.has('attach'));
  if (attaches && target.container !== '') yield* attachWhenReady(context, flags, target);
}

/** Builds the debug container from the flags. */
function containerFor({ flags, typed }: DebugOptions, name: string): Container {
  const env = flags.env.map((pair) => {
    const at = pair.indexOf('=');
    return { name: pair.slice(0, at), value: pair.slice(at + 1) };
  });
  return {
    name,
    image: flags.image,
    terminationMessagePolicy: 'File',
    ...(env.length === 0 ? {} : { env }),
    ...(flags['image-pull-policy'] === '' ? {} : { imagePullPolicy: flags['image-pull-policy'] }),
    ...(flags.stdin ? { stdin: true } : {}),
    ...(flags.tty ? { tty: true } : {}),
    ...commandOf(flags, typed),
  };
}

function commandOf(flags: DebugFlags, typed: readonly string[]): Partial<Container> {
  if (typed.length === 0) return {};
  return flags['arguments-only'] ? { args: typed } : { command: typed };
}

/** Applies the profile, then the custom profile. */
function applyProfiles(
  { flags, custom }: DebugOptions,
  pod: Pod,
  container: string,
  style: DebugStyle,
): Pod {
  const keeps = (
    name: 'labels' | 'annotations' | 'liveness' | 'readiness' | 'startup' | 'init-containers',
  ) => flags[`keep-${name}`];
  const next = withProfile(flags.profile, pod, { container, style, keeps });
  if (custom === undefined) return next;
  return updateContainer(
    next,
    container,
    (one) =>
      strategicMerge(
        'core.v1.Container',
        one as unknown as JsonObject,
        { ...custom, name: container } as unknown as JsonObject,
      ) as unknown as Container,
  );
}

/** Adds an ephemeral container. */
function* debugByEphemeralContainer(options: DebugOptions, pod: Pod): Coroutine<DebugTarget> {
  const { context, flags } = options;
  const name = nameFor(options, pod);
  const added = {
    ...containerFor(options, name),
    ...(flags.target === '' ? {} : { targetContainerName: flags.target }),
  };
  const { ephemeralContainers = [] } = pod.spec ?? {};
  const spec = { ...pod.spec, ephemeralContainers: [...ephemeralContainers, added] } as PodSpec;
  const wanted = applyProfiles(options, { ...pod, spec }, name, 'ephemeral');
  warnIfNonRoot(context, wanted, name);
  const { namespace = '' } = pod.metadata;
  const patched = yield* context.request({
    method: 'PATCH',
    path: resourcePath(pods, namespace, pod.metadata.name, 'ephemeralcontainers'),
    contentType: 'application/strategic-merge-patch+json',
    body: createTwoWayPatch(
      'core.v1.Pod',
      pod as unknown as JsonObject,
      wanted as unknown as JsonObject,
    ),
  });
  return { pod: patched as unknown as Pod, container: name };
}

function* debugByCopy(options: DebugOptions, pod: Pod): Coroutine<DebugTarget> {
  const { context, flags } = options;
  const { namespace = '', labels, annotations } = pod.metadata;
  const { pod: copied, container } = changedCopy(options, {
    apiVersion: 'v1',
    kind: 'Pod',
    spec: pod.spec,
    metadata: { name: flags['copy-to'], namespace, labels, annotations },
  } as unknown as Pod);
  warnIfNonRoot(context, copied, container);
  const created = yield* context.request({
    method: 'POST',
    path: resourcePath(pods, namespace),
    body: withoutNulls(copied as unknown as JsonObject),
  });
  if (flags.replace) {
    yield* context.request({
      method: 'DELETE',
      path: resourcePath(pods, namespace, pod.metadata.name),
      body: { gracePeriodSeconds: 0 },
    });
  }
  return { pod: created as unknown as Pod, container };
}

function changedCopy(options: DebugOptions, pod: Pod): DebugTarget {
  const { flags, typed, images } = options;
  const { ephemeralContainers: _, nodeName, ...rest } = pod.spec as PodSpec;
  const containers = rest.containers.map((one) => {
    const image = images.get(one.name) ?? images.get('*');
    return image === undefined ? one : { ...one, image };
  });
  const copied: Pod = {
    ...pod,
    spec: {
      ...rest,
      containers,
      ...(flags['same-node'] && nodeName !== undefined ? { nodeName } : {}),
      ...(flags.changed.has('share-processes')
        ? { shareProcessNamespace: flags['share-processes'] }
        : {}),
    },
  };
  const known =
    containers.find(({ name }) => name === flags.container) ??
    rest.initContainers?.find(({ name }) => name === flags.container);
  if (known === undefined && flags.image === '') {
    if (images.size > 0) return { pod: copied, container: '' };
    throw cmdError('you must specify image when creating new container');
  }
  const name = known?.name ?? nameFor(options, copied);
  const {
    image: _image,
    terminationMessagePolicy: __,
    stdin: ___,
    tty: ____,
    ...own
  } = containerFor(options, name);
  const change = ({ args, stdin: _5, tty: _6, ...one }: Container): Container => ({
    ...one,
    ...(args === undefined || (typed.length > 0 && !flags['arguments-only']) ? {} : { args }),
    ...own,
    ...(flags.image === '' ? {} : { image: flags.image }),
    ...(flags.stdin ? { stdin: true } : {}),
    ...(flags.tty ? { tty: true } : {}),
  });
  const grown =
    known === undefined
      ? {
          ...copied,
          spec: {
            ...copied.spec,
            containers: [...containers, { name, terminationMessagePolicy: 'File' }],
          },
        }
      : copied;
  const wanted = updateContainer(grown as Pod, name, change);
  return { pod: applyProfiles(options, wanted, name, 'copy'), container: name };
}

function* debugNode(options: DebugOptions, node: JsonObject): Coroutine<DebugTarget> {
  const { context, flags } = options;
  const nodeName = String((node['metadata'] as JsonObject)['name']);
  const container = flags.container || 'debugger';
  const name = `node-debugger-${nodeName}-${suffix(context)}`;
  if (!flags.quiet) {
    context.print(
      `Creating debugging pod ${name} with container ${container} on node ${nodeName}.\n`,
    );
  }
  const pod = applyProfiles(
    options,
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: context.has('debugLabelsNodePod')
        ? { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } }
        : { name },
      spec: {
        containers: [containerFor(options, container)],
        nodeName,
        restartPolicy: 'Never',
        tolerations: [{ operator: 'Exists' }],
      },
    } as unknown as Pod,
    container,
    'node',
  );
  const created = yield* context.request({
    method: 'POST',
    path: resourcePath(pods, context.namespace),
    body: withoutNulls(pod as unknown as JsonObject),
  });
  return { pod: created as unknown as Pod, container };
}

const letters = 'bcdfghjklmnpqrstvwxz2456789';

const suffix = ({
  process: {
    site: { random },
  },
}: Context): string =>
  Array.from({ length: 5 }, () => letters[random.below(letters.length)]).join('');

function nameFor({ context, flags }: DebugOptions, { spec }: Pod): string {
  if (flags.container !== '') return flags.container;
  const { containers = [], initContainers = [], ephemeralContainers = [] } = spec ?? {};
  const taken = [...containers, ...initContainers, ...ephemeralContainers].map(({ name }) => name);
  let name = '';
  while (name === '' || taken.includes(name)) name = `debugger-${suffix(context)}`;
  if (!flags.quiet) context.print(`Defaulting debug container name to ${name}.\n`);
  return name;
}

function warnIfNonRoot(context: Context, pod: Pod, name: string): void {
  const runAsUser = pod.spec?.securityContext?.runAsUser ?? 0;
  const { containers = [], ephemeralContainers = [] } = pod.spec ?? {};
  const own = ([...containers, ...ephemeralContainers] as readonly Container[]).find(
    (one) => one.name === name,
  )?.securityContext;
  if (runAsUser === 0 || own === undefined || own.runAsUser === 0) return;
  if (own.privileged !== true && (own.capabilities?.add ?? []).length === 0) return;
  context.printError(
    'Warning: Non-root user is configured for the entire target Pod, and some ' +
      'capabilities granted by debug profile may not work. Please consider using "--custom" with a ' +
      'custom profile that specifies "securityContext.runAsUser: 0".\n',
  );
}

const statusOf = ({ status }: Pod, name: string): ContainerStatus | undefined =>
  [status?.initContainerStatuses, status?.containerStatuses, status?.ephemeralContainerStatuses]
    .flatMap((list) => list ?? [])
    .find((one) => one.name === name);

/** Waits until the container runs, then attaches. If it has already exited, prints its log. */
function* attachWhenReady(
  context: Context,
  flags: DebugFlags,
  { pod, container }: DebugTarget,
): Coroutine {
  const { name, namespace = '' } = pod.metadata;
  let found: Pod | undefined;
  const warned = new Set<string>();
  yield* watchUntil(context, { resource: pods, namespace, name }, (object) => {
    if (object === undefined)
      throw new CommandError('Error from server (NotFound): pods "" not found');
    found = object as unknown as Pod;
    const { running, terminated, waiting } = statusOf(found, container)?.state ?? {};
    if (running !== undefined || terminated !== undefined) return true;
    const message = waiting?.message ?? '';
    if (!flags.quiet && message !== '' && !warned.has(message)) {
      context.printError(`Warning: container ${container}: ${message}\n`);
    }
    warned.add(message);
    return false;
  });
  if (found === undefined) return;
  if (statusOf(found, container)?.state?.terminated !== undefined) {
    return yield* printLogs(context, { pod: found, container });
  }
  try {
    yield* attachToContainer(context, found, {
      container,
      stdin: flags.stdin,
      tty: flags.tty,
      quiet: flags.quiet,
    });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    context.printError(
      `warning: couldn't attach to pod/${name}, falling back to streaming logs: ` +
        `${bareMessage(error)}\n`,
    );
    yield* printLogs(context, { pod: found, container });
  }
}
