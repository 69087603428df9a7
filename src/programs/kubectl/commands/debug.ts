/**
 * `kubectl debug`: adds an ephemeral container, or creates a Pod copy or a Pod on a node. The rules
 * are those of kubectl pkg/cmd/debug/debug.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { strategicMerge, createTwoWayPatch } from '../../../api/patch/index.ts';
import type { Container, ContainerStatus, Pod, Node, PodSpec } from '../../../api/types.gen.ts';
import { normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { updateContainer, type DebugStyle, profileNames, withProfile } from '../debug-profiles.ts';
import { cmdError, bareMessage } from '../errors.ts';
import { pods } from '../generate.ts';
import { debugHelp } from '../help/debug.ts';
import { isImageName } from '../image-name.ts';
import { decodeYaml } from '../manifest/decode.ts';
import { type Info, fetchAll, metadataOf } from '../targets.ts';
import type { PositionalArgs } from '../../../lib/flags/flag-types.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { attachToContainer } from '../attach.ts';
import { attempt } from '../attempts.ts';
import { type Resource, resourcePath } from '../discovery.ts';
import { withoutNulls } from '../three-way.ts';
import { watchUntil } from '../watch-until.ts';
import { printLogs } from './logs.ts';
import { jsonAsYaml } from '../../../lib/yaml/json-input.ts';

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
  const { value, problem } = decodeYaml(jsonAsYaml(text));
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

function* debugOne(options: DebugOptions, { object, resource }: Info): Coroutine {
  const { context, flags } = options;
  const style = styleOf(resource, flags);
  const { pod, container } = planners[style](options, object as unknown as Pod);
  const wanted = container === undefined ? pod : applyProfiles(options, pod, container, style);
  if (container !== undefined && style !== 'node') warnIfNonRoot(context, wanted, container);

  const { name, namespace } = metadataOf(object);
  const body = wanted as unknown as JsonObject;
  const answer = yield* context.request(
    style === 'ephemeral'
      ? {
          method: 'PATCH',
          path: resourcePath(pods, namespace, name, 'ephemeralcontainers'),
          contentType: 'application/strategic-merge-patch+json',
          body: createTwoWayPatch('core.v1.Pod', object, body),
        }
      : {
          method: 'POST',
          path: resourcePath(pods, style === 'node' ? context.namespace : namespace),
          body: withoutNulls(body),
        },
  );
  if (style === 'copy' && flags.replace) {
    const path = resourcePath(pods, namespace, name);
    yield* context.request({ method: 'DELETE', path, body: { gracePeriodSeconds: 0 } });
  }
  const attaches = flags.attach || (flags.stdin && !flags.changed.has('attach'));
  if (attaches && container !== undefined) yield* attachWhenStarted(options, answer, container);
}

function styleOf({ group, version, kind }: Resource, flags: DebugFlags): DebugStyle {
  if (kind === 'Node') return 'node';
  if (kind === 'Pod') return flags['copy-to'] === '' ? 'ephemeral' : 'copy';
  throw cmdError(`"${group}/${version}, Kind=${kind}" not supported by debug`);
}

/** The wanted Pod, before the profiles are applied. */
interface DebugPlan {
  readonly pod: Pod;
  /** The debug container's name. A copy that only changes images has none. */
  readonly container?: string;
}

const planners = { ephemeral: planEphemeral, copy: planCopy, node: planNodePod };

const podOf = (fields: object): Pod => ({ apiVersion: 'v1', kind: 'Pod', ...fields }) as Pod;

function planEphemeral(options: DebugOptions, pod: Pod): DebugPlan {
  const { target } = options.flags;
  const spec = pod.spec as PodSpec;
  const container = chooseName(options, spec);
  const added = {
    ...containerFor(options, container),
    ...(target !== '' && { targetContainerName: target }),
  };
  const ephemeralContainers = [...(spec.ephemeralContainers ?? []), added];
  return { pod: { ...pod, spec: { ...spec, ephemeralContainers } }, container };
}

function planCopy(options: DebugOptions, original: Pod): DebugPlan {
  const { flags, images } = options;
  const { namespace, labels, annotations } = original.metadata;
  const { ephemeralContainers: _, nodeName, ...kept } = original.spec as PodSpec;
  const exists = containerNames(kept).includes(flags.container);
  const added = exists || flags.image === '' ? undefined : chooseName(options, kept);
  const containers = kept.containers.map((one) => ({
    ...one,
    image: images.get(one.name) ?? images.get('*') ?? one.image,
  }));
  const pod = podOf({
    spec: {
      ...kept,
      containers:
        added === undefined
          ? containers
          : [...containers, { name: added, terminationMessagePolicy: 'File' }],
      ...(flags['same-node'] && { nodeName }),
      ...(flags.changed.has('share-processes') && {
        shareProcessNamespace: flags['share-processes'],
      }),
    },
    metadata: { name: flags['copy-to'], namespace, labels, annotations },
  });
  const container = exists ? flags.container : added;
  if (container !== undefined)
    return { pod: updateContainer(pod, container, (one) => withFlags(options, one)), container };
  if (images.size === 0) throw cmdError('you must specify image when creating new container');
  return { pod };
}

/** Overrides the fields of a copied container with those that the command line gives. */
function withFlags(
  options: DebugOptions,
  { args, stdin: _stdin, tty: _tty, ...kept }: Container,
): Container {
  const {
    image,
    stdin,
    tty,
    terminationMessagePolicy: _,
    ...given
  } = containerFor(options, kept.name);
  return {
    ...kept,
    ...(args !== undefined && given.command === undefined && { args }),
    ...given,
    ...(image ? { image } : {}),
    ...(stdin && { stdin }),
    ...(tty && { tty }),
  };
}

function planNodePod(options: DebugOptions, node: Pick<Node, 'metadata'>): DebugPlan {
  const { context, flags } = options;
  const nodeName = node.metadata.name;
  const name = `node-debugger-${nodeName}-${suffix(context)}`;
  const container = flags.container || 'debugger';
  if (!flags.quiet)
    context.print(
      `Creating debugging pod ${name} with container ${container} on node ${nodeName}.\n`,
    );
  const labels = { 'app.kubernetes.io/managed-by': 'kubectl-debug' };
  const pod = podOf({
    metadata: context.has('debugLabelsNodePod') ? { name, labels } : { name },
    spec: {
      containers: [containerFor(options, container)],
      nodeName,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
  });
  return { pod, container };
}

const containerNames = (spec: PodSpec): readonly string[] =>
  [spec.containers, spec.initContainers, spec.ephemeralContainers].flatMap(
    (list) => list?.map(({ name }) => name) ?? [],
  );

/** Returns `--container`, or a random name that the Pod does not use yet. */
function chooseName(options: DebugOptions, spec: PodSpec): string {
  const { context, flags } = options;
  if (flags.container !== '') return flags.container;
  const name = `debugger-${suffix(context)}`;
  if (containerNames(spec).includes(name)) return chooseName(options, spec);
  if (!flags.quiet) context.print(`Defaulting debug container name to ${name}.\n`);
  return name;
}

/** Waits until the container has started, and attaches. Prints its log if that is not possible. */
function* attachWhenStarted(
  { context, flags }: DebugOptions,
  created: JsonObject,
  container: string,
): Coroutine {
  const { name, namespace = '' } = metadataOf(created);
  const warned = new Set<string>();
  let pod = created as unknown as Pod;
  yield* watchUntil(context, { resource: pods, namespace, name }, (object) => {
    if (object === undefined)
      throw new CommandError('Error from server (NotFound): pods "" not found');
    pod = object as unknown as Pod;
    const { running, terminated, waiting } = statusOf(pod, container)?.state ?? {};
    if (waiting?.message && !flags.quiet && !warned.has(waiting.message)) {
      warned.add(waiting.message);
      context.printError(`Warning: container ${container}: ${waiting.message}\n`);
    }
    return running !== undefined || terminated !== undefined;
  });
  if (statusOf(pod, container)?.state?.terminated === undefined) {
    const error = yield* attempt(
      attachToContainer(context, pod, { ...flags, container }),
      CommandError,
    );
    if (!(error instanceof CommandError)) return;
    context.printError(
      `warning: couldn't attach to pod/${name}, falling back to streaming logs: ` +
        `${bareMessage(error)}\n`,
    );
  }
  yield* printLogs(context, { pod, container });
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

const letters = 'bcdfghjklmnpqrstvwxz2456789';

const suffix = ({ process: { random } }: Context): string =>
  Array.from({ length: 5 }, () => letters[random.below(letters.length)]).join('');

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
