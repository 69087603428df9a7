/** The attempts of a Pod's probes, and the times that their settings decided. */
import { allContainersOf } from '../../api/kinds/pod/queries.ts';
import type { Probe } from '../../api/types.gen.ts';
import type { Cause, Lane, Sign } from '../../lib/picture/lanes.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import type { ContainerRun, PodLife } from './pod-life.ts';
import { arrow, type FoundGap, laneIdOf, type Sketch, type Source } from './sketch.ts';
import type { ProbeRecord, Timed } from './tracks.ts';

const types = ['startup', 'readiness', 'liveness'] as const;
/** The kubelet acts on a probe's result within this time. */
const syncMs = 2_000;

interface Attempts {
  readonly type: ProbeRecord['probe'];
  readonly probe: Probe;
  /** The id of the lane that has its gaps. */
  readonly lane: string;
  readonly all: readonly Timed<ProbeRecord>[];
}

const maxPathLength = 11;

const pathOf = ({ path = '/' }: { readonly path?: string | undefined }): string =>
  path.length > maxPathLength ? `${path.slice(0, maxPathLength - 1)}…` : path;

function checkOf({ httpGet, tcpSocket, grpc, exec }: Probe): string {
  if (httpGet !== undefined) return `GET :${httpGet.port}${pathOf(httpGet)}`;
  if (tcpSocket !== undefined) return `TCP :${tcpSocket.port}`;
  return grpc === undefined ? (exec?.command?.[0] ?? 'exec') : `gRPC :${grpc.port}`;
}

/** The end of a failure's output says what went wrong: `connection refused`, `statuscode: 500`. */
function problemOf(output: string): string | undefined {
  const status = /statuscode: (\d+)/.exec(output)?.[1];
  if (status !== undefined) return `HTTP ${status}`;
  return /timeout|timed out|deadline/i.test(output)
    ? 'timeout'
    : /connection (refused|reset)/.exec(output)?.[0];
}

function probeLane({ type, probe, lane, all }: Attempts, { track }: PodLife): Lane {
  let labelled: string | undefined;
  const signs = all.map(({ at, record: { failure } }): Sign => {
    const problem = failure && problemOf(failure.output);
    const label = problem === labelled ? undefined : problem;
    labelled = problem;
    return failure
      ? { at, shape: 'failure', label, badge: 'probe-failed' }
      : { at, shape: 'success' };
  });
  const { uid } = track.object.metadata;
  const name = `${type}Probe`;
  return { id: lane, key: uid, names: [name], caption: checkOf(probe), name, bars: [], signs };
}

function sketchOfRun(attempts: Attempts, run: ContainerRun, life: PodLife): Sketch {
  const { type, probe, lane } = attempts;
  const { periodSeconds = 10, failureThreshold = 3, initialDelaySeconds = 0 } = probe;
  // The last failure may have the same time as the exit that it causes.
  const all = attempts.all.filter(({ at }) => at >= run.startedAt && at <= (run.exit?.at ?? at));
  const gaps: FoundGap[] = [];
  const arrows: Cause[] = [];
  const pod = laneIdOf(life.track);
  const from = run.startedAt;
  const [first] = all;
  const waited = first ? first.at - from - initialDelaySeconds * 1000 : -Infinity;
  if (first && initialDelaySeconds > 0 && waited > -1000 && waited <= periodSeconds * 1000) {
    const label = `initialDelaySeconds: ${initialDelaySeconds}`;
    gaps.push({ kind: 'initial-delay', lane, from, to: first.at, label });
  }
  const passed = all.find(({ record }) => !record.failure);
  if (passed && passed !== first && type !== 'liveness')
    gaps.push({ kind: 'start-up', lane, from, to: passed.at, label: say('untilPasses', type) });
  all.forEach(({ at, record: { failure } }, index) => {
    if (failure?.count !== failureThreshold) return;
    const effect =
      type === 'readiness'
        ? life.readiness.find((each) => !each.isReady && each.at >= at)
        : run.stop?.record.cause === type && run.stop;
    if (!effect || effect.at < at || effect.at - at > syncMs) return;
    // A container that is being stopped fails its probes too.
    if (type === 'readiness' && (run.stop?.at ?? Infinity) < at) return;
    const success = all[index - failureThreshold];
    const { timeoutSeconds = 1 } = probe;
    const eachMs = (at - (success?.at ?? at)) / failureThreshold;
    const isSlowed =
      problemOf(failure.output) === 'timeout' &&
      Math.round(eachMs / 1000) === periodSeconds + timeoutSeconds;
    const period = `periodSeconds ${periodSeconds}`;
    const pace = isSlowed ? `(${period} + timeoutSeconds ${timeoutSeconds})` : period;
    const label = success
      ? `${pace} × failureThreshold ${failureThreshold}`
      : say('failedInARow', type, failureThreshold);
    const start = success?.at ?? from;
    gaps.push({ kind: 'probe-failures', lane, from: start, to: at, label, isHarmful: true });
    if (lane !== pod) arrows.push(arrow(lane, at, pod, effect.at));
  });
  return { gaps, arrows };
}

/** @param isDetailed whether its probes may get lanes. The gaps of a probe without one are drawn beside the Pod. */
export function probeSketches(
  life: PodLife,
  { now, fields }: Source,
  isDetailed: boolean,
): Sketch[] {
  const { track, runs } = life;
  return allContainersOf(track.object.spec).flatMap((container) =>
    types.flatMap((type) => {
      const probe = container[`${type}Probe`];
      if (probe === undefined) return [];
      const hasLanes = isDetailed && (fields.has('probes') || fields.has(type));
      const attempts: Attempts = {
        type,
        probe,
        lane: laneIdOf(track) + (hasLanes ? `/${container.name}/${type}` : ''),
        all: track.probes.filter(
          ({ at, record }) => at <= now && record.name === container.name && record.probe === type,
        ),
      };
      return [
        { lanes: hasLanes ? [probeLane(attempts, life)] : [] },
        ...runs.flatMap((run) => (run.spec === container ? sketchOfRun(attempts, run, life) : [])),
      ];
    }),
  );
}
