/** The options of `service create` and `service update`. */
import { familiarName, fullNameOf } from '../../../host/runtime/reference.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { invalidFlagValue } from '../../../lib/flags/pflag.ts';
import type { CommandContext, FlagDefinitions } from '../../docker/command.ts';
import { bindingsOf, environmentOf } from '../../docker/containers/options.ts';
import { NotSimulatedError } from '../../docker/engine/errors.ts';
import { splitPair } from '../../docker/filters.ts';
import { FlagError } from '../../docker/flags.ts';
import { requireReference } from '../../docker/images/connect.ts';
import { PullError, resolveRemoteImage } from '../../docker/images/pull.ts';
import { defaultUpdateConfig } from '../orchestrator.ts';
import type { PublishedPort, ServiceSpec, TaskTemplate, UpdateConfig } from '../store.ts';

export const detachFlag: FlagDefinitions = {
  'd,detach': 'Return before the tasks are running',
};

export const quietFlag: FlagDefinitions = { 'q,quiet': 'Suppress progress output' };

const sharedFlags: FlagDefinitions = {
  ...detachFlag,
  ...quietFlag,
  'replicas=uint': 'Number of tasks',
  'update-delay=duration': 'The pause between the steps of an update, such as 10s',
  'update-failure-action=string': 'What a failed update does: pause, continue or rollback',
  'update-parallelism=uint': 'How many tasks each step of an update replaces (0 means all)',
};

export const createFlags: FlagDefinitions = {
  ...sharedFlags,
  'constraint=list': 'Placement constraints',
  'e,env=list': 'Set environment variables',
  'env-file=list': 'A file with one NAME=value variable on each line',
  'mode=string':
    'replicated runs a number of tasks, global one on each node (default "replicated")',
  'name=string': 'Service name',
  'p,publish=port': 'Open a port on every node, as NODE_PORT:CONTAINER_PORT',
};

export const updateFlags: FlagDefinitions = {
  ...sharedFlags,
  'env-add=list': 'Set a variable, as NAME=value',
  'env-rm=list': 'Delete the variable with this name',
  force: 'Replace the tasks even if nothing has changed',
  'image=string': 'Service image tag',
  'publish-add=port': 'Open a port on every node, as NODE_PORT:CONTAINER_PORT',
  'publish-rm=port': 'Stop publishing this port of the containers',
  rollback: 'Undo the last update',
};

const otherSharedFlags = `cap-add cap-drop credential-spec endpoint-mode entrypoint health-cmd
  health-interval health-retries health-start-interval health-start-period health-timeout hostname init
  isolation limit-cpu limit-memory limit-pids log-driver log-opt max-concurrent no-healthcheck
  no-resolve-image oom-score-adj read-only replicas-max-per-node reserve-cpu reserve-memory
  restart-condition restart-delay restart-max-attempts restart-window rollback-delay
  rollback-failure-action rollback-max-failure-ratio rollback-monitor rollback-order
  rollback-parallelism stop-grace-period stop-signal t,tty update-max-failure-ratio update-monitor
  update-order u,user with-registry-auth w,workdir`;

/** The options that `update` has as `NAME-add` and `NAME-rm`. */
const otherListFlags = `config container-label dns dns-option dns-search generic-resource group host
  mount network placement-pref secret sysctl ulimit`;

export const otherCreateFlags = `${otherSharedFlags} ${otherListFlags} l,label`;

export const otherUpdateFlags = (): string =>
  `${otherSharedFlags} args ${`${otherListFlags} constraint label`.replaceAll(/\S+/g, '$&-add $&-rm')}`;

function countOf({ flags }: CommandContext, name: string): number | undefined {
  const text = flags.value(name);
  if (text === undefined) return undefined;
  if (/^\d{1,19}$/.test(text)) return Number(text);
  const problem = `strconv.ParseUint: parsing "${text}": invalid syntax`;
  throw new FlagError(invalidFlagValue(`--${name}`, text, problem));
}

/** Parses `[PUBLISHED:]TARGET`, or fields such as `published=8080,target=80`. */
function parsePorts(context: CommandContext, name: string, text: string): PublishedPort[] {
  const invalid = (problem: string) =>
    new FlagError(
      invalidFlagValue(name === 'publish' ? '-p, --publish' : `--${name}`, text, problem),
    );
  let short = text;
  if (text.includes('=')) {
    const fields = new Map(text.toLowerCase().split(',').map(splitPair));
    for (const key of fields.keys())
      if (!/^(published|target|protocol|mode)$/.test(key))
        throw invalid(`invalid field key: ${key}`);
    const mode = fields.get('mode') ?? 'ingress';
    if (mode === 'host') throw new NotSimulatedError('the publish mode host');
    if (mode !== 'ingress')
      throw invalid(`invalid publish mode value (${mode}): must be either 'ingress' or 'host'`);
    if (!fields.get('target')) throw invalid("missing mandatory field 'target'");
    short = `${fields.get('published') ?? ''}:${fields.get('target')}/${fields.get('protocol') ?? 'tcp'}`;
  }
  if (short.split(':').length > 2) throw invalid('hostip is not supported');
  try {
    return bindingsOf(context, short).map(({ hostPort, containerPort, protocol }) => {
      if (protocol !== 'tcp') throw new NotSimulatedError('UDP in the routing mesh');
      return { published: hostPort, target: containerPort };
    });
  } catch (error) {
    throw error instanceof CommandError ? invalid(error.message) : error;
  }
}

const portsOf = (context: CommandContext, name: string): PublishedPort[] =>
  context.flags.values(name).flatMap((text) => parsePorts(context, name, text));

function updateConfigOf(context: CommandContext, old: UpdateConfig): UpdateConfig {
  const { flags } = context;
  const failureAction = flags.value('update-failure-action') ?? old.failureAction;
  if (failureAction !== 'pause' && failureAction !== 'continue' && failureAction !== 'rollback')
    throw new CommandError(
      `Error response from daemon: unrecognized update failure action ${failureAction}`,
    );
  return {
    parallelism: countOf(context, 'update-parallelism') ?? old.parallelism,
    delayMs: Math.max(0, parseGoDuration(flags.value('update-delay') ?? '') ?? old.delayMs),
    failureAction,
  };
}

function replicasOf(context: CommandContext, mode: ServiceSpec['mode']): number | undefined {
  const replicas = countOf(context, 'replicas');
  if (replicas === undefined || mode === 'replicated') return replicas;
  throw new CommandError('replicas can only be used with replicated or replicated-job mode');
}

function checkEnvironment(env: Record<string, string>): Record<string, string> {
  if (Object.values(env).some((value) => value.includes('{{')))
    throw new NotSimulatedError("a template in a service's environment variable");
  return env;
}

/**
 * Asks the registry for an image's digest, and warns if that fails.
 *
 * Simplified (Docker): A Swarm node that lacks a service's image pulls it by its tag, not by its digest.
 */
function* resolveImage(
  context: CommandContext,
  name: string,
): Coroutine<Pick<TaskTemplate, 'image' | 'digest'>> {
  const reference = requireReference(context, name);
  const image = familiarName(fullNameOf(reference));
  try {
    const { manifestDigest } = yield* resolveRemoteImage(context, reference);
    return { image, digest: reference.digest === undefined ? manifestDigest : '' };
  } catch (error) {
    if (!(error instanceof PullError)) throw error;
    if (error.failure.kind === 'lacking') context.process.printError(`${error.message}\n`);
    context.process.printError(
      `image ${image} could not be accessed on a registry to record\nits digest. Each node will access ${image} independently,\npossibly leading to different nodes running different\nversions of the image.\n\n`,
    );
    return { image, digest: '' };
  }
}

export function* newServiceSpec(context: CommandContext): Coroutine<ServiceSpec> {
  const { flags } = context;
  const [image = '', ...args] = context.args;
  const mode = flags.value('mode') ?? 'replicated';
  if (/^(replicated|global)-job$/.test(mode)) throw new NotSimulatedError(`the mode ${mode}`);
  if (mode !== 'replicated' && mode !== 'global')
    throw new CommandError(`Unknown mode: ${mode}, only replicated and global supported`);
  const env = checkEnvironment(environmentOf(context));
  const ports = portsOf(context, 'publish');
  return {
    name: flags.value('name') ?? '',
    mode,
    replicas: replicasOf(context, mode) ?? 1,
    constraints: flags.values('constraint'),
    updateConfig: updateConfigOf(context, defaultUpdateConfig),
    template: { ...(yield* resolveImage(context, image)), args, env, ports, forceUpdate: 0 },
  };
}

export function* changedServiceSpec(
  context: CommandContext,
  old: ServiceSpec,
): Coroutine<ServiceSpec> {
  const { flags } = context;
  const { template } = old;
  // `environmentOf` reads the option `env`.
  const values = (name: string) => (name === 'env' ? flags.values('env-add') : []);
  const added = checkEnvironment(environmentOf({ ...context, flags: { ...flags, values } }));
  const removedNames = flags.values('env-rm').map((text) => splitPair(text)[0]);
  const kept = Object.entries(template.env).filter(([name]) => !removedNames.includes(name));
  const newPorts = portsOf(context, 'publish-add');
  const removedTargets = portsOf(context, 'publish-rm').map(({ target }) => target);
  const ports = template.ports.filter(
    ({ published, target }) =>
      !removedTargets.includes(target) &&
      !newPorts.some((port) => port.published === published && port.target === target),
  );
  const image = flags.value('image');
  return {
    ...old,
    replicas: replicasOf(context, old.mode) ?? old.replicas,
    updateConfig: updateConfigOf(context, old.updateConfig),
    template: {
      ...template,
      ...(image !== undefined && (yield* resolveImage(context, image))),
      env: { ...Object.fromEntries(kept), ...added },
      ports: [...ports, ...newPorts],
      forceUpdate: template.forceUpdate + Number(flags.has('force')),
    },
  };
}
