/** `crictl inspect` and `inspectp`: the full status of a container or sandbox. */
import {
  type Container,
  type ContainerRuntime,
  imageIdOf,
  referenceOf,
  type Sandbox,
} from '../../host/runtime/index.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { ParsedArgs } from '../../shell/command.ts';
import { filterContainers } from './lists.ts';
import { findByIdPrefix, notFoundMessage, CrictlError } from './errors.ts';

const never = '0001-01-01T00:00:00Z';
const time = (ms: number | undefined): string => (ms === undefined ? never : formatTime(ms));

/** Formats one result as an object and several as a list, as crictl does. */
const asText = (all: readonly object[]): string =>
  all.length === 0 ? '' : `${JSON.stringify(all.length === 1 ? all[0] : all, undefined, 2)}\n`;

/** Inspects containers, selected by id or by the filters of `ps`. */
export function inspectContainers(runtime: ContainerRuntime, words: ParsedArgs): string {
  const named = words.operands.map((id) => {
    const found = findByIdPrefix(runtime.containers, id);
    if (found === undefined) {
      throw new CrictlError(`get container status: ${notFoundMessage('container', id)}`);
    }
    return found;
  });
  return asText((named.length > 0 ? named : filterContainers(runtime, words)).map(containerStatus));
}

const states = {
  created: 'CONTAINER_CREATED',
  running: 'CONTAINER_RUNNING',
  exited: 'CONTAINER_EXITED',
} as const;

function containerStatus({
  id,
  config,
  createdAt,
  end,
  image,
  process,
  sandbox,
  startedAt,
  state,
}: Container): object {
  const { namespace, name, uid } = sandbox.config;
  return {
    status: {
      id,
      metadata: { attempt: config.attempt, name: config.name },
      state: states[state],
      createdAt: time(createdAt),
      startedAt: time(startedAt),
      finishedAt: time(end?.finishedAt),
      exitCode: end?.exitCode ?? 0,
      image: { image: referenceOf(image) },
      imageRef: imageIdOf(image),
      reason: end?.reason ?? '',
      message: end?.message ?? '',
      labels: {
        'io.kubernetes.container.name': config.name,
        'io.kubernetes.pod.name': name,
        'io.kubernetes.pod.namespace': namespace,
        'io.kubernetes.pod.uid': uid,
      },
      mounts: config.mounts.map(({ containerPath, from, isReadOnly }) => ({
        containerPath,
        hostPath: from,
        readonly: isReadOnly,
      })),
      logPath: `/var/log/pods/${namespace}_${name}_${uid}/${config.name}/${config.attempt}.log`,
    },
    info: { sandboxID: sandbox.id, pid: state === 'running' ? (process?.pid ?? 0) : 0 },
  };
}

/** Inspects sandboxes by id. */
export function inspectPods(runtime: ContainerRuntime, { operands }: ParsedArgs): string {
  return asText(
    operands.map((id) => {
      const found = findByIdPrefix(runtime.sandboxes, id);
      if (found === undefined)
        throw new CrictlError(`get pod sandbox status: ${notFoundMessage('sandbox', id)}`);
      return sandboxStatus(found);
    }),
  );
}

function sandboxStatus({ id, config, createdAt, ip, isReady, pause }: Sandbox): object {
  const { attempt, labels, name, namespace, uid } = config;
  return {
    status: {
      id,
      metadata: { attempt, name, namespace, uid },
      state: isReady ? 'SANDBOX_READY' : 'SANDBOX_NOTREADY',
      createdAt: time(createdAt),
      network: { additionalIps: [], ip: ip ?? '' },
      labels,
    },
    info: { pid: isReady ? (pause?.pid ?? 0) : 0 },
  };
}
