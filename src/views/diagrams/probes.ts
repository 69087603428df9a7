/** Builds the diagram of a Pod's probes from the kubelet's `probe` and `container` records. */
import type { Container, Pod, Probe } from '../../api/types.gen.ts';
import type { ProbeFailure } from '../../k8s/kubelet/prober.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { Observer } from '../observer/observer.ts';
import { type DiagramBuilder, latestOf, podsOf, podSummary } from './builder.ts';
import type { ProbeAttempt, ProbedContainer, ProbesData, ProbeTrack } from './probes-data.ts';

const types = ['startup', 'readiness', 'liveness'] as const;
/** Further Pods of an owner are drawn while the diagram has at most this many tracks. */
const maxTracks = 4;

export const probes: DiagramBuilder<ProbesData> = {
  appliesTo: ({ object }, { observer }) => podsOf(object, observer).some(hasProbes),

  build(subject, { observer, now }) {
    const object = subject === undefined ? latestOf('Pod', observer, hasProbes) : subject.object;
    const all = podsOf(object, observer).filter(hasProbes);
    if (all.length === 0) return undefined;
    const from = now - spanOf(all.flatMap(probesOf));
    const hasFailed = (pod: Pod): boolean =>
      entriesOf(pod, observer).some(({ at, record }) => at >= from && record['failure']);
    const failing = new Set(all.filter(hasFailed));
    const count = Math.max(1, Math.floor(maxTracks / probesOf(all[0] as Pod).length));
    const chosen = new Set([...new Set([...failing, ...all])].slice(0, count));
    const pods = all
      .filter((pod) => chosen.has(pod))
      .map((pod) => ({
        ...podSummary(pod, observer),
        containers: containersOf(pod).map((spec) => probedContainer(pod, spec, observer, from)),
      }));
    return { from, pods, morePods: all.length - pods.length };
  },
};

const probesIn = (spec: Container): Probe[] => types.flatMap((type) => spec[`${type}Probe`] ?? []);

const containersOf = ({ spec }: Pod): Container[] =>
  [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].filter(
    (container) => probesIn(container).length > 0,
  );

const probesOf = (pod: Pod): Probe[] => containersOf(pod).flatMap(probesIn);
const hasProbes = (pod: Pod): boolean => containersOf(pod).length > 0;

const entriesOf = ({ metadata }: Pod, { history }: Observer): readonly TraceEntry[] =>
  history.byObject.get(metadata.uid) ?? [];

/** Returns the length of the time axis in ms: enough for several attempts of the slowest probe. */
function spanOf(all: readonly Probe[]): number {
  const periods = [...new Set(all.map(({ periodSeconds = 10 }) => periodSeconds))];
  return 1000 * Math.max(30, 12 * Math.min(...periods), 6 * Math.max(...periods));
}

function probedContainer(
  pod: Pod,
  spec: Container,
  observer: Observer,
  from: number,
): ProbedContainer {
  const { name } = spec;
  const entries = entriesOf(pod, observer).filter(({ record }) => record['name'] === name);
  const starts = entries.filter(({ record }) => record['state'] === 'running');
  const startedAt = starts.at(-1)?.at ?? 0;
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  const status = [...containerStatuses, ...initContainerStatuses].find((s) => s.name === name);
  const isRunning = status?.state?.running !== undefined;
  const idleState = (type: ProbeTrack['type']): ProbeTrack['state'] => {
    if (!isRunning) return 'stopped';
    if (type === 'startup') return status.started === true ? 'passing' : 'waiting';
    return spec.startupProbe !== undefined && status.started !== true ? 'blocked' : 'waiting';
  };
  const tracks = types.flatMap((type): ProbeTrack[] => {
    const probe = spec[`${type}Probe`];
    if (probe === undefined) return [];
    const { periodSeconds = 10, failureThreshold = 3 } = probe;
    const attempts = entries.filter(({ record }) => record['probe'] === type);
    const current = attempts.filter(({ at }) => at >= startedAt);
    const counted = current.findLast((entry) => resultOf(entry) !== 'error');
    const failures = failureOf(counted)?.count ?? 0;
    const countedState = failures === 0 ? 'passing' : 'failing';
    const runningState = counted === undefined || !isRunning ? idleState(type) : countedState;
    return [
      {
        type,
        check: checkOf(probe),
        periodSeconds,
        failureThreshold,
        attempts: attempts
          .filter(({ at }) => at >= from)
          .map((entry) => ({ at: entry.at, result: resultOf(entry) })),
        failures,
        state: failures >= failureThreshold ? 'failed' : runningState,
        message: failureOf(current.at(-1))?.output.trim().slice(0, 200) ?? '',
      },
    ];
  });
  return {
    name,
    restarts: status?.restartCount ?? 0,
    starts: starts
      .filter(({ at }) => at >= from)
      .map(({ at, record }) => ({ at, isRestart: record['attempt'] !== 0 })),
    probes: tracks,
  };
}

const failureOf = (entry: TraceEntry | undefined) =>
  entry?.record['failure'] as ProbeFailure | undefined;

function resultOf(entry: TraceEntry): ProbeAttempt['result'] {
  const failure = failureOf(entry);
  if (failure === undefined) return 'success';
  return failure.count === undefined ? 'error' : 'failure';
}

function checkOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet !== undefined) return `GET :${httpGet.port}${httpGet.path ?? '/'}`;
  if (tcpSocket !== undefined) return `TCP :${tcpSocket.port}`;
  return grpc === undefined ? (exec?.command ?? []).join(' ') : `gRPC :${grpc.port}`;
}
