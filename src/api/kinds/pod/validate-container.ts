/**
 * Validates a container. Follows pkg/apis/core/validation/validation.go.
 */
import { goText } from '../../../lib/go/text.ts';
import { child, duplicate, invalid, notFoundValue, notSupported, required } from '../../field.ts';
import type {
  Container,
  ContainerPort,
  ContainerResizePolicy,
  EnvFromSource,
  EnvVar,
  EphemeralContainer,
  PodSpec,
  ResourceRequirements,
  VolumeMount,
} from '../../types.gen.ts';
import type { Errors } from '../checks.ts';
import {
  all,
  type Check,
  each,
  fields,
  first,
  ifRepeated,
  type PlainCheck,
  rule,
  shared,
  unindexed,
  when,
} from '../rule-table.ts';
import {
  forbid,
  ifSet,
  nonEmpty,
  oneOf,
  requiredIf,
  requiredLabel,
  unique,
  validPort,
  validProtocol,
} from '../value-rules.ts';
import { envImport, envVariable } from './validate-env.ts';
import { hooksAndProbes } from './validate-hooks.ts';
import { deviceList, mountList } from './validate-mounts.ts';
import { checkResources } from './validate-resources.ts';
import { checkRestartPolicy } from './validate-restart.ts';
import { checkSecurityContext } from './validate-security.ts';
import type { VolumeContext } from './validate-volume.ts';

export function checkImageSpace(errors: Errors, { image = '' }: Container, path: string): void {
  if (image.trim().length === image.length) return;
  errors.push(invalid(child(path, 'image'), image, 'must not have leading or trailing whitespace'));
}

type Role = 'regular' | 'init' | 'ephemeral';

export interface PodContext extends VolumeContext {
  readonly spec: PodSpec;
  /** The container names so far, each with the role of its first container. */
  readonly roles: Map<string, Role>;
}

const port = fields<ContainerPort>({
  'name?': ifSet(first<string>(validPort, unique())),
  containerPort: first(
    requiredIf((number) => !number),
    validPort,
  ),
  'hostPort?': ifSet(validPort),
  protocol: validProtocol,
});

const resizable = ['cpu', 'memory'];
const resizeRestart = oneOf('NotRequired', 'RestartContainer');
const resizePolicy = all<ContainerResizePolicy>(
  ifRepeated(
    rule(({ resourceName }, path) => duplicate(path, goText(resourceName))),
    (policy) => policy.resourceName,
  ),
  unindexed(
    rule(({ resourceName: name }, path) =>
      name
        ? !resizable.includes(name) && notSupported(path, goText(name), resizable)
        : required(path),
    ),
    (errors, { restartPolicy }, path) => resizeRestart(errors, restartPolicy, path),
  ),
);

const containerAs = (role: Role): Check<Container, unknown, PodContext> =>
  fields<Container, PodContext>(
    {
      name: requiredLabel,
      image: nonEmpty(),
      terminationMessagePolicy: oneOf('File', 'FallbackToLogsOnError'),
      'ports?': shared<readonly ContainerPort[]>(each(port)),
      'env?': shared<readonly EnvVar[]>(each(envVariable)),
      'envFrom?': shared<readonly EnvFromSource[]>(each(envImport)),
      'volumeMounts?': mountList,
      'volumeDevices?': deviceList,
      imagePullPolicy: oneOf('Always', 'IfNotPresent', 'Never'),
      'resources?': shared<ResourceRequirements>((errors, resources, path) =>
        checkResources(errors, resources, path),
      ),
      'resizePolicy?': shared<readonly ContainerResizePolicy[]>(each(resizePolicy)),
      'securityContext?': shared(checkSecurityContext),
    },
    (errors, { name }, path, _, { context: { roles } }) => {
      const earlier = roles.get(name);
      if (!earlier) roles.set(name, role);
      else if (name || role !== 'init' || earlier !== 'init')
        errors.push(duplicate(child(path, 'name'), name));
    },
  );

/** Reports host ports that containers which run together ask for twice. */
export const distinctHostPorts: PlainCheck<readonly Container[] | undefined> = (
  errors,
  containers,
  path,
) => {
  let taken: Set<string> | undefined;
  containers?.forEach(({ ports }, i) =>
    ports?.forEach(({ protocol, hostIP = '', hostPort }, j) => {
      if (!hostPort) return;
      const key = `${protocol}/${hostIP}/${hostPort}`;
      if (taken?.has(key)) errors.push(duplicate(`${path}[${i}].ports[${j}].hostPort`, key));
      (taken ??= new Set()).add(key);
    }),
  );
};

export const regularContainer = all<Container, unknown, PodContext>(
  containerAs('regular'),
  hooksAndProbes,
  rule(
    ({ securityContext }, path, _, { context }) =>
      securityContext?.procMount === 'Unmasked' &&
      context.spec.hostUsers !== false &&
      invalid(
        child(path, 'securityContext.procMount'),
        'Unmasked',
        '`hostUsers` must be false to use `Unmasked`',
      ),
  ),
  (errors, container, path) => checkRestartPolicy(errors, container, path, false),
);

const sidecarOnly = forbid('may not be set for init containers without restartPolicy=Always');

export const initContainer = all<Container, unknown, PodContext>(
  containerAs('init'),
  // A real cluster also reports these conflicts at index 0.
  when(
    ({ ports }) => ports,
    unindexed((errors, container, path) => distinctHostPorts(errors, [container], path)),
  ),
  (errors, container, path) => checkRestartPolicy(errors, container, path, true),
  when(({ restartPolicy }) => restartPolicy === 'Always', hooksAndProbes),
  when(
    ({ restartPolicy }) => restartPolicy !== 'Always',
    fields<Container>({
      'lifecycle?': sidecarOnly,
      'livenessProbe?': sidecarOnly,
      'readinessProbe?': sidecarOnly,
      'startupProbe?': sidecarOnly,
    }),
  ),
);

const ephemeralFields = new Set([
  'name',
  'image',
  'command',
  'args',
  'workingDir',
  'env',
  'envFrom',
  'volumeMounts',
  'volumeDevices',
  'terminationMessagePath',
  'terminationMessagePolicy',
  'imagePullPolicy',
  'securityContext',
  'stdin',
  'stdinOnce',
  'tty',
  'targetContainerName',
]);
const notEphemeral = forbid('cannot be set for an Ephemeral Container');

/** Whether a field counts as unset. Defaulting adds `resources: {}` to every container. */
const isBlank = (value: unknown = {}): boolean =>
  typeof value === 'object' && Object.keys(value ?? {}).length === 0;

export const ephemeralContainer = fields<EphemeralContainer, PodContext>(
  containerAs('ephemeral'),
  {
    'targetContainerName?': rule((name, path, _, { context }) => {
      const role = context.roles.get(name);
      return name !== '' && role !== 'regular' && role !== 'init' && notFoundValue(path, name);
    }),
  },
  (errors, container, path) => {
    for (const [name, value] of Object.entries(container))
      if (!ephemeralFields.has(name) && !isBlank(value))
        notEphemeral(errors, value, child(path, name));
  },
  {
    volumeMounts: each(
      fields<VolumeMount>({ subPath: ifSet(notEphemeral), subPathExpr: ifSet(notEphemeral) }),
    ),
  },
);
