/** Finds why a container's probes fail. */
import { isInfrastructureNamespace } from '../../reference-views.ts';
import type { RuleFinding } from '../diagnosis.ts';
import type { CoreEvent, Examination } from '../examination.ts';
import { listOf } from '../findings.ts';
import { checkLoopback, boundPorts } from '../network/ports.ts';
import { probedAddress } from '../network/client-pod.ts';
import { quoteOutput } from './configuration.ts';
import {
  asFacts,
  described,
  originOf,
  patienceMs,
  type PodContainer,
  queryRun,
  unknownCause,
} from './objects.ts';
import { checkCpuShortage } from './resources.ts';
import { checkProbeLimit } from './limits.ts';

type ProbeType = 'startup' | 'liveness' | 'readiness';

/** A program may need this many simulated ms to become ready. */
const startMs = 30_000;
/** The same for a program that shows progress, such as a database that joins its cluster. */
const slowStartMs = 180_000;

function lastEvent(
  { pod, spec }: PodContainer,
  text: string,
  examination: Examination,
): CoreEvent | undefined {
  return examination
    .eventsOf(pod)
    .findLast(
      ({ message = '', involvedObject }) =>
        involvedObject.fieldPath?.endsWith(`{${spec.name}}`) &&
        message.toLowerCase().includes(text),
    );
}

/** Returns the probe for which the kubelet has killed a container, if any. */
export function fatalProbeOf(
  container: PodContainer,
  examination: Examination,
): ProbeType | undefined {
  const { state, lastState } = container.status;
  const { exitCode = 0, reason, startedAt = '' } = state?.terminated ?? lastState?.terminated ?? {};
  // The kubelet drops repeated events, so an old one counts if the last run ended as after a signal.
  const wasStopped = reason !== 'OOMKilled' && [0, 137, 143].includes(exitCode);
  return (['liveness', 'startup'] as const).find((type) => {
    const event =
      container.spec[`${type}Probe`] && lastEvent(container, `failed ${type} probe`, examination);
    return event && (wasStopped || (event.lastTimestamp ?? '') > startedAt);
  });
}

export async function checkProbes(
  container: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { spec, status } = container;
  const types: ProbeType[] = status.state?.running
    ? status.started
      ? ['liveness', 'readiness']
      : ['startup']
    : ['liveness', 'startup'];
  for (const type of types) {
    if (!spec[`${type}Probe`] || (type === 'readiness' && status.ready)) continue;
    const [finding] = await checkProbe(container, type, examination);
    if (finding !== undefined) return [finding];
  }
  return [];
}

async function checkProbe(
  container: PodContainer,
  type: ProbeType,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, spec, status } = container;
  const event =
    lastEvent(container, `${type} probe failed`, examination) ??
    lastEvent(container, `${type} probe errored`, examination);
  if (event === undefined) return [];
  const probe = `${type}Probe` as const;
  const { httpGet, exec } = spec[probe] ?? {};
  const output = (event.message ?? '').replace(/^.*?probe [^:]*: ?/, '');
  const values = { container: spec.name, probe };
  const { running } = status.state ?? {};
  const slow = await checkSlowness(container, type, event, examination);
  if (slow.length > 0) return slow;
  if (running && !exec && output.includes('connection refused'))
    return checkPort(container, type, examination);
  if (!isStillFailing(container, type, event, examination)) return [];
  const limit = exec ? await checkProbeLimit(container, probe, output, examination) : [];
  if (limit.length > 0) return limit;
  const code = /statuscode: (\d+)/.exec(output)?.[1];
  // After a reboot, add-ons such as CoreDNS wait for the rest of the cluster.
  const readyMs = isInfrastructureNamespace(pod.metadata.namespace ?? '') ? 3 * startMs : startMs;
  const isStarting = type === 'readiness' && examination.since(running?.startedAt) < readyMs;
  if (isStarting && code !== '404' && code !== '403') return [];
  if (code !== undefined)
    return described(pod, {
      is: 'probeGetsError',
      ...values,
      path: httpGet?.path ?? '/',
      status: code,
    });
  const message = quoteOutput(output, pod, examination);
  // The network's rules know whether the connection would still fail.
  if (probedAddress(pod) && /connect|timed out|bad address|resolve/.test(output)) return [];
  const command = exec?.command?.join(' ') ?? '';
  // The cause is outside this Pod. A server that refuses connections has its own diagnosis.
  if (/\b(curl|wget|nc|nslookup|kubectl) /.test(command) && !/localhost|127\.0/.test(command))
    return output.includes('refused') ? [] : unknownCause(pod, message);
  const isOutput =
    exec !== undefined && !/probe errored|command .*timed out/.test(event.message ?? '');
  return described(pod, { is: 'probeFails', ...values, message, isOutput });
}

function portOf({ spec }: PodContainer, type: ProbeType): number {
  const { httpGet, tcpSocket, grpc } = spec[`${type}Probe`] ?? {};
  const target = (httpGet ?? tcpSocket ?? grpc)?.port;
  return spec.ports?.find(({ name }) => name === target)?.containerPort ?? Number(target);
}

/** Checks the CPU of a container whose probe times out, or finds its port not open yet. */
async function checkSlowness(
  container: PodContainer,
  type: ProbeType,
  event: CoreEvent,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, status } = container;
  const { message = '' } = event;
  const hasEffect =
    type === 'readiness'
      ? examination.since(status.state?.running?.startedAt) >= startMs
      : fatalProbeOf(container, examination) === type;
  if (!hasEffect) return [];
  const port = message.includes('connection refused') ? portOf(container, type) : undefined;
  const isSlow =
    port === undefined
      ? /timeout|timed out|deadline exceeded/i.test(message) &&
        isStillFailing(container, type, event, examination)
      : !boundPorts(pod, examination)?.includes(port);
  return isSlow ? checkCpuShortage(container, `${type}Probe`, port, examination) : [];
}

function isStillFailing(
  container: PodContainer,
  type: ProbeType,
  { lastTimestamp = '' }: CoreEvent,
  examination: Examination,
): boolean {
  const {
    spec,
    status: { state, restartCount },
  } = container;
  if (type === 'readiness') return true;
  // One restart may be the probe doing its job.
  if (restartCount === 0 || fatalProbeOf(container, examination) !== type) return false;
  if (!state?.running) return true;
  const periodMs = 1_000 * (spec[`${type}Probe`]?.periodSeconds ?? 10);
  return (
    lastTimestamp > (state.running.startedAt ?? '') &&
    examination.since(lastTimestamp) < periodMs + 2_000
  );
}

/** Compares the port of a probe that was refused with the ports that are open now. */
async function checkPort(
  container: PodContainer,
  type: ProbeType,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, spec, status } = container;
  const probe = `${type}Probe` as const;
  const port = portOf(container, type);
  const open = boundPorts(pod, examination);
  if (open === undefined) return [];
  if (open.includes(port))
    return checkLoopback(pod, port, examination).map(({ cause, command }) => ({ cause, command }));
  const values = { container: spec.name, probe };
  const ageMs = examination.since(status.state?.running?.startedAt);
  const wasKilled = fatalProbeOf(container, examination) === type;
  const closed = described(pod, {
    is: 'probePortClosed',
    ...values,
    ...originOf(pod, examination),
    wanted: `${port}`,
    found: listOf(open),
  });
  // The open ports may be another container's, while this one still starts.
  const minMs = pod.spec.containers.length > 1 ? 2 * startMs : patienceMs;
  // A program may open the ports of its image one after another.
  const { ports = [] } = await queryRun(pod, status.containerID, examination);
  const isOpening =
    ageMs < slowStartMs && ports.includes(port) && open.some((one) => ports.includes(one));
  if (isOpening && !wasKilled) return [];
  if (open.length > 0 && !isOpening) return wasKilled || ageMs >= minMs ? closed : [];
  // Even a quick program has no port in its first moments.
  if (wasKilled)
    return ageMs < 2_000 ? [] : described(pod, { is: 'probeTooEarly', ...values, port: `${port}` });
  return type === 'readiness' && ageMs >= startMs ? asFacts(closed) : [];
}
