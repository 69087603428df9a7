/** A container as `inspect` shows it: the fields of the Engine API that have a meaning here. */
import { gatewayOf, macFor } from '../../../host/net/bridge.ts';
import { defaultPath } from '../../../host/processes/login.ts';
import { nanoTime } from '../../../host/runtime/logs.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { EngineContainer } from '../engine/container.ts';
import type { Engine } from '../engine/engine.ts';
import { shortId } from '../engine/ids.ts';
import type { PortBinding } from '../engine/spec.ts';
import { networkOf } from '../engine/start.ts';

const timeText = (time: number | undefined): string =>
  time === undefined ? '0001-01-01T00:00:00Z' : nanoTime(time);

const orNull = <T>(list: readonly T[] = []): readonly T[] | null => (list.length > 0 ? list : null);

function portMap(bindings: readonly PortBinding[]): Record<string, JsonObject[]> {
  const map: Record<string, JsonObject[]> = {};
  for (const { containerPort, protocol, hostIp, hostPort } of bindings)
    (map[`${containerPort}/${protocol}`] ??= []).push({
      HostIp: hostIp,
      HostPort: String(hostPort || ''),
    });
  return map;
}

function hostConfigOf({ spec }: EngineContainer): JsonObject {
  const { mounts = [], security = {}, restart } = spec;
  const binds = mounts.filter(
    ({ createsSource, source }) => createsSource !== undefined && source !== '',
  );
  return {
    Binds: orNull(binds.map((one) => `${one.source}:${one.target}${one.isReadOnly ? ':ro' : ''}`)),
    NetworkMode: spec.network ?? 'bridge',
    PortBindings: portMap(spec.ports ?? []),
    RestartPolicy: { Name: restart?.name ?? 'no', MaximumRetryCount: restart?.maxRetries ?? 0 },
    AutoRemove: spec.isAutoRemoved === true,
    CapAdd: orNull(security.add),
    CapDrop: orNull(security.drop),
    ExtraHosts: orNull(spec.extraHosts?.map((pair) => pair.join(':'))),
    Privileged: security.isPrivileged === true,
    PublishAllPorts: spec.publishesAll === true,
    ReadonlyRootfs: security.isRootReadOnly === true,
    Memory: spec.memoryBytes ?? 0,
    NanoCpus: (spec.cpuMillis ?? 0) * 1e6,
  };
}

function networkSettingsOf(engine: Engine, container: EngineContainer): JsonObject {
  const { ip, ports, exposedPorts, spec, name, id, status } = container;
  const network = networkOf(engine, container);
  const addressOf = (address: string | undefined, subnet = '') => ({
    Gateway: address === undefined ? '' : gatewayOf(subnet),
    IPAddress: address ?? '',
    IPPrefixLen: address === undefined ? 0 : Number(subnet.split('/')[1]),
    MacAddress: address === undefined ? '' : macFor(address),
  });
  const exposed = Object.fromEntries(exposedPorts.map((port) => [port, null]));
  return {
    Ports: status === 'running' ? { ...exposed, ...portMap(ports) } : {},
    // These fields describe only the default network.
    ...addressOf(network === engine.networks.standard ? ip : undefined, network?.subnet),
    Networks: {
      [network?.name ?? spec.network ?? '']: {
        Aliases: orNull(spec.aliases),
        NetworkID: network?.id ?? '',
        ...addressOf(ip, network?.subnet),
        DNSNames:
          network?.isPredefined === false ? [name, ...(spec.aliases ?? []), shortId(id)] : null,
      },
    },
  };
}

export function describeContainer(engine: Engine, container: EngineContainer): JsonObject {
  const { id, spec, image, status, args, mounts } = container;
  const isDocker = engine.flavor === 'docker';
  const env = { PATH: defaultPath, ...image.env, ...spec.env };
  return {
    Id: id,
    Created: timeText(container.createdAt),
    Path: args[0] ?? '',
    Args: args.slice(1),
    State: {
      Status: status,
      Running: container.isActive,
      Paused: false,
      Restarting: status === 'restarting',
      OOMKilled: container.isOomKilled,
      Dead: false,
      Pid: container.run?.process?.pid ?? 0,
      ExitCode: container.exitCode,
      Error: (isDocker ? container.error?.message : container.error?.podmanMessage) ?? '',
      StartedAt: timeText(container.startedAt),
      FinishedAt: timeText(container.finishedAt),
    },
    Image: isDocker ? image.digest : image.digest.slice('sha256:'.length),
    ...(!isDocker && { ImageName: spec.imageName }),
    Name: `${isDocker ? '/' : ''}${container.name}`,
    RestartCount: container.restartCount,
    Driver: isDocker ? 'overlay2' : 'overlay',
    Platform: 'linux',
    HostConfig: hostConfigOf(container),
    Mounts: mounts.map(({ type, source, target, isReadOnly }) => ({
      Type: type,
      ...(type === 'volume' && { Name: source }),
      Source: type === 'volume' ? (engine.volumes.byName.get(source)?.path ?? '') : source,
      Destination: target,
      ...(type === 'volume' && { Driver: 'local' }),
      Mode: isReadOnly ? 'ro' : '',
      RW: !isReadOnly,
    })),
    Config: {
      Hostname: container.hostname,
      User: container.user,
      ExposedPorts: Object.fromEntries(container.exposedPorts.map((port) => [port, {}])),
      Tty: spec.hasTty === true,
      OpenStdin: spec.hasStdin === true,
      StdinOnce: spec.isStdinOnce === true,
      Env: Object.entries(env).map((pair) => pair.join('=')),
      Cmd: orNull(container.command),
      Image: spec.imageName,
      WorkingDir: container.workingDir,
      Entrypoint: orNull(container.entrypoint),
      Labels: container.labels,
      StopSignal: spec.stopSignal ?? image.stopSignal,
    },
    NetworkSettings: networkSettingsOf(engine, container),
  };
}
