/** Containers as describe shows them. The rules are those of kubectl pkg/describe/describe.go. */
import type {
  Container,
  ContainerStatus,
  EnvVar,
  Pod,
  Probe,
  ResourceRequirements,
} from '../../../api/types.gen.ts';
import { quantityMillis, quantityValue } from '../../../api/quantity.ts';
import { type Fields, type Rows, indented, nonEmpty, writeRows } from './rows.ts';
import { type DescribeWriter, orNone, rfc1123, trueFalse } from './writer.ts';
import { sortByText } from './metadata.ts';

export interface ContainersPart {
  readonly label: string;
  readonly containers: readonly Container[];
  readonly statuses?: readonly ContainerStatus[];
  /** The Pod for resolving field references. Absent for a template. */
  readonly pod?: Pod;
  /** The indentation: two spaces inside a template. */
  readonly space: string;
}

export function writeContainers(w: DescribeWriter, part: ContainersPart): void {
  const { label, containers, statuses, pod, space } = part;
  w.write(0, `${space}${label}:${containers.length === 0 ? ' <none>' : ''}\n`);
  for (const container of containers) {
    const status = statuses?.find(({ name }) => name === container.name);
    w.write(1, `${space && ' '}${container.name}:\n`);
    writeRows(
      w,
      indented(4, [
        processRows(w, container, status),
        status && statusRows(status),
        () => writeResources(w, container.resources, 2),
        configurationRows(w, container, pod),
      ]),
    );
  }
}

const splitLines = (words: readonly string[] | undefined): readonly string[] =>
  words?.flatMap((word) => word.split('\n')) ?? [];

function processRows(
  w: DescribeWriter,
  container: Container,
  status: ContainerStatus | undefined,
): Rows {
  const ports = container.ports ?? [];
  const portRow = (title: string, side: 'containerPort' | 'hostPort'): Fields => {
    const texts = ports.map((port) => {
      const name = port.name && w.has('describeNamesPorts') ? ` (${port.name})` : '';
      return `${port[side] ?? 0}/${port.protocol ?? ''}${name}`;
    });
    return { [ports.length > 1 ? `${title}s` : title]: orNone(texts.join(', ')) };
  };
  const seccomp = container.securityContext?.seccompProfile;
  const profile = seccomp?.type === 'Localhost' ? (seccomp.localhostProfile ?? '') : undefined;
  return [
    {
      'Container ID': status && (status.containerID ?? ''),
      Image: container.image ?? '',
      'Image ID': status && (status.imageID ?? ''),
      ...portRow('Port', 'containerPort'),
      ...portRow('Host Port', 'hostPort'),
      SeccompProfile: seccomp && (seccomp.type ?? ''),
    },
    indented(2, { LocalhostProfile: profile }),
    {
      Command: nonEmpty(splitLines(container.command)),
      Args: nonEmpty(splitLines(container.args)),
    },
  ];
}

const statusRows = ({ state, lastState, ready, restartCount }: ContainerStatus): Rows => [
  stateRows('State', state),
  lastState?.terminated && stateRows('Last State', lastState),
  { Ready: trueFalse(ready), 'Restart Count': restartCount ?? '' },
];

function stateRows(title: string, state: ContainerStatus['state']): Rows {
  const { running, terminated, waiting } = state ?? {};
  const rows = (name: string, details: Fields): Rows => [{ [title]: name }, indented(2, details)];
  if (running) return rows('Running', { Started: rfc1123(running.startedAt) });
  if (!terminated) return rows('Waiting', { Reason: waiting?.reason || undefined });
  const { reason, message, exitCode, signal = 0, startedAt, finishedAt } = terminated;
  return rows('Terminated', {
    Reason: reason || undefined,
    Message: message || undefined,
    'Exit Code': exitCode ?? '',
    Signal: signal > 0 ? signal : undefined,
    Started: rfc1123(startedAt),
    Finished: rfc1123(finishedAt),
  });
}

function configurationRows(w: DescribeWriter, container: Container, pod: Pod | undefined): Rows {
  const { livenessProbe, readinessProbe, startupProbe } = container;
  const sources = (container.envFrom ?? []).map(({ configMapRef, secretRef, prefix }) => {
    const { name = '', optional = false } = configMapRef ?? secretRef ?? {};
    const kind = configMapRef ? 'ConfigMap' : 'Secret';
    return `${name}\t${kind}${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ${optional}`;
  });
  const variables = (container.env ?? []).flatMap((variable) => {
    const lines = variable.valueFrom
      ? [sourceText(variable, container, pod)]
      : (variable.value ?? '').split('\n');
    return lines.map((line, i) => (i === 0 ? `${variable.name}:\t${line}` : `\t${line}`));
  });
  const mounts = sortByText(container.volumeMounts ?? [], (one) => one.mountPath).map(
    ({ mountPath, name, readOnly, subPath }) => {
      const path = subPath ? `,path=${JSON.stringify(subPath)}` : '';
      return `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${path})`;
    },
  );
  const devices = sortByText(container.volumeDevices ?? [], (one) => one.devicePath).map(
    ({ devicePath, name }) => `${devicePath} from ${name}`,
  );
  return [
    {
      Liveness: livenessProbe && probeText(w, livenessProbe),
      Readiness: readinessProbe && probeText(w, readinessProbe),
      Startup: startupProbe && probeText(w, startupProbe),
      'Environment Variables from': nonEmpty(sources),
      Environment: nonEmpty(variables) ?? '<none>',
      Mounts: nonEmpty(mounts) ?? '<none>',
      // kubectl repeats the `<none>` of the mounts above a list of devices.
      Devices: nonEmpty(devices) && (mounts.length === 0 ? '<none>' : []),
    },
    indented(2, devices),
  ];
}

/** Writes limits and requests, sorted by name. */
export function writeResources(
  w: DescribeWriter,
  resources: ResourceRequirements | undefined,
  level: number,
): void {
  for (const [title, list] of [
    ['Limits', resources?.limits],
    ['Requests', resources?.requests],
  ] as const) {
    const names = Object.keys(list ?? {}).sort();
    if (names.length > 0) w.write(level, `${title}:\n`);
    for (const name of names) w.field(level + 1, name, list?.[name]);
  }
}

/** `http-get http://:80/ delay=0s timeout=1s period=10s #success=1 #failure=3`. */
function probeText(w: DescribeWriter, probe: Probe): string {
  const threshold = (name: string) =>
    w.has('describeProbeThresholds') ? `${name}Threshold` : `#${name}`;
  const times =
    `delay=${probe.initialDelaySeconds ?? 0}s timeout=${probe.timeoutSeconds ?? 0}s ` +
    `period=${probe.periodSeconds ?? 0}s ${threshold('success')}=${probe.successThreshold ?? 0} ` +
    `${threshold('failure')}=${probe.failureThreshold ?? 0}`;
  const { exec, httpGet, tcpSocket, grpc } = probe;
  if (exec !== undefined) return `exec [${(exec.command ?? []).join(' ')}] ${times}`;
  if (httpGet !== undefined) {
    const { scheme = '', host = '', port, path = '' } = httpGet;
    return `http-get ${scheme.toLowerCase()}://${host}:${port}${path} ${times}`;
  }
  if (tcpSocket !== undefined)
    return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port} ${times}`;
  if (grpc !== undefined) return `grpc <pod>:${grpc.port} ${grpc.service ?? ''} ${times}`;
  return `unknown ${times}`;
}

function sourceText(
  { valueFrom = {} }: EnvVar,
  container: Container,
  pod: Pod | undefined,
): string {
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom;
  if (fieldRef !== undefined) {
    const value = pod === undefined ? '' : podField(pod, fieldRef.fieldPath);
    return `${value} (${fieldRef.apiVersion ?? 'v1'}:${fieldRef.fieldPath})`;
  }
  if (resourceFieldRef !== undefined) {
    const { resource, divisor } = resourceFieldRef;
    return `${resourceValue(container, resource, String(divisor ?? '1'))} (${resource})`;
  }
  if (secretKeyRef !== undefined) {
    const { key, name = '', optional = false } = secretKeyRef;
    return `<set to the key '${key}' in secret '${name}'>\tOptional: ${optional}`;
  }
  const { key = '', name = '', optional = false } = configMapKeyRef ?? {};
  return `<set to the key '${key}' of config map '${name}'>\tOptional: ${optional}`;
}

function podField({ metadata, spec, status }: Pod, path: string): string {
  const keyed = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path);
  if (keyed !== null) return metadata[keyed[1] as 'labels']?.[keyed[2] ?? ''] ?? '';
  switch (path) {
    case 'metadata.name':
      return metadata.name;
    case 'metadata.namespace':
      return metadata.namespace ?? '';
    case 'metadata.uid':
      return metadata.uid;
    case 'spec.nodeName':
      return spec?.nodeName ?? '';
    case 'spec.serviceAccountName':
      return spec?.serviceAccountName ?? '';
    case 'status.hostIP':
      return status?.hostIP ?? '';
    case 'status.podIP':
      return status?.podIP ?? '';
    case 'status.podIPs':
      return (status?.podIPs ?? []).map(({ ip }) => ip).join(',');
    default:
      return '';
  }
}

function resourceValue({ resources }: Container, path: string, divisor: string): string {
  const [list = '', ...rest] = path.split('.');
  const name = rest.join('.');
  const quantity = resources?.[list as 'limits' | 'requests']?.[name];
  if (quantity === undefined)
    return list === 'limits' && (name === 'cpu' || name === 'memory') ? 'node allocatable' : '0';
  const units = divisor === '0' ? '1' : divisor;
  return name === 'cpu'
    ? String(Math.ceil(quantityMillis(quantity) / quantityMillis(units)))
    : String(Math.ceil(quantityValue(quantity) / quantityValue(units)));
}
