/** `crictl inspect`, `inspectp` and `inspecti`: the status of a container, sandbox or image. */
import {
  type Container,
  type ContainerRuntime,
  imageIdOf,
  referenceOf,
  type Sandbox,
} from '../../host/runtime/index.ts';
import { defaultPath } from '../../host/processes/login.ts';
import { formatTime } from '../../kernel/calendar.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { standInLabels } from '../../host/runtime/stand-in-labels.ts';
import { criImageOf, findImage, imageStatus, listImages } from './images.ts';
import { containerLabels, filterContainers, filterPods, sandboxSummary } from './lists.ts';
import { formatStatuses } from './output.ts';
import { findByIdPrefix, notFoundMessage, CrictlError } from './errors.ts';

const never = '0001-01-01T00:00:00Z';
const time = (ms: number | undefined): string => (ms === undefined ? never : formatTime(ms));

/** Inspects containers, selected by id or by the filters of `ps`. */
export function inspectContainers(runtime: ContainerRuntime, words: UrfaveArgs): string {
  const named = words.operands.map((id) => {
    const found = findByIdPrefix(runtime.containers, id);
    if (found === undefined) {
      throw new CrictlError(`get container status: ${notFoundMessage('container', id)}`);
    }
    return found;
  });
  const all = named.length > 0 ? named : filterContainers(runtime, words);
  return formatStatuses(
    all.map((container) => containerStatus(runtime, container)),
    words,
  );
}

function containerStatus(runtime: ContainerRuntime, container: Container) {
  const { id, config, createdAt, end, env, identity, image, process, sandbox, startedAt, state } =
    container;
  const { namespace, name, uid } = sandbox.config;
  return {
    status: {
      id,
      metadata: { attempt: config.attempt, name: config.name },
      state: `CONTAINER_${state.toUpperCase()}`,
      createdAt: time(createdAt),
      startedAt: time(startedAt),
      finishedAt: time(end?.finishedAt),
      exitCode: end?.exitCode ?? 0,
      image: { image: referenceOf(image) },
      imageRef: imageIdOf(image),
      reason: end?.reason ?? '',
      message: end?.message ?? '',
      labels: containerLabels(container),
      mounts: config.mounts.map(({ containerPath, from, isReadOnly }) => ({
        containerPath,
        hostPath: from,
        readonly: isReadOnly,
      })),
      logPath: `/var/log/pods/${namespace}_${name}_${uid}/${config.name}/${config.attempt}.log`,
    },
    info: {
      sandboxID: sandbox.id,
      pid: state === 'running' ? (process?.pid ?? 0) : 0,
      runtimeType: runtime.handlerOf(sandbox.config)?.type ?? '',
      runtimeSpec: {
        process: {
          args: process?.args ?? [],
          cwd: config.workingDir ?? image.workingDir,
          env: environmentOf(env),
          user: { uid: identity.uid, gid: identity.gid },
        },
      },
    },
  };
}

const environmentOf = (env: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(env).map((pair) => pair.join('='));

/** Inspects sandboxes, selected by id or by the filters of `pods`. */
export function inspectPods(runtime: ContainerRuntime, words: UrfaveArgs): string {
  const named = words.operands.map((id) => {
    const found = findByIdPrefix(runtime.sandboxes, id);
    if (found === undefined)
      throw new CrictlError(`get pod sandbox status: ${notFoundMessage('sandbox', id)}`);
    return found;
  });
  const all = named.length > 0 ? named : filterPods(runtime, words);
  return formatStatuses(all.map(sandboxStatus), words);
}

const sandboxStatus = (sandbox: Sandbox) => ({
  status: {
    ...sandboxSummary(sandbox),
    createdAt: time(sandbox.createdAt),
    network: { additionalIps: [], ip: sandbox.ip ?? '' },
  },
  info: { pid: sandbox.isReady ? (sandbox.pause?.pid ?? 0) : 0 },
});

/** Inspects the named images, or all of them. */
export function inspectImages(runtime: ContainerRuntime, words: UrfaveArgs): string {
  const named = words.operands.map((name) => {
    const image = findImage(runtime, name);
    if (image === undefined) throw new CrictlError(`no such image "${name}" present`);
    return criImageOf(runtime, image);
  });
  const statuses = (named.length > 0 ? named : listImages(runtime)).map((one) => {
    const { command, entrypoint, env, ports, stopSignal, user, workingDir } = one.image;
    const config = {
      ...(command.length > 0 && { Cmd: command }),
      ...(entrypoint.length > 0 && { Entrypoint: entrypoint }),
      Env: environmentOf({ PATH: defaultPath, ...env }),
      ...(ports.length > 0 && {
        ExposedPorts: Object.fromEntries(ports.map((port) => [`${port}/tcp`, {}])),
      }),
      ...(one.image.standInFor !== undefined && { Labels: standInLabels(one.image) }),
      ...(stopSignal !== 'SIGTERM' && { StopSignal: stopSignal }),
      ...(user !== '' && { User: user }),
      WorkingDir: workingDir,
    };
    return {
      status: imageStatus(one),
      info: { imageSpec: { architecture: 'amd64', config, os: 'linux' } },
    };
  });
  return formatStatuses(statuses, words);
}
