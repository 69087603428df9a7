/** The lane of a Pod, and those of its containers. */
import { allContainersOf } from '../../api/kinds/pod/queries.ts';
import type { Ms } from '../../kernel/index.ts';
import type { Bar, Lane, Sign } from '../../lib/picture/lanes.ts';
import type { Phrase } from '../../lib/picture/phrase.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import { outagesOf } from './machine-state.ts';
import {
  type ContainerRun,
  isRunningAt,
  listensAfter,
  type PodLife,
  shortNameOf,
  wasKilled,
} from './pod-life.ts';
import {
  barsOf,
  endOf,
  followsAtOnce,
  laneIdOf,
  laneOf,
  lastAt,
  reactionMs,
  type Source,
  type State,
  timesOf,
} from './sketch.ts';

const timesIn = ({ startedAt, stop, signalledAt, exit }: ContainerRun): (Ms | undefined)[] => [
  startedAt,
  stop?.at,
  signalledAt,
  exit?.at,
];

function stoppingState({ stop, signalledAt = Infinity }: ContainerRun, at: Ms): State | undefined {
  if (signalledAt <= at) return { tone: 'warning', label: say('stillRuns') };
  return stop?.record.runsHook && stop.at <= at
    ? { tone: 'accent', label: 'preStop', badge: 'pre-stop' }
    : undefined;
}

const backOff: State = { tone: 'failed', label: 'CrashLoopBackOff' };

/** Returns the port on which the Pod listens, if its readiness probe tries another one. */
function unprobedPort({ track, listening }: PodLife, at: Ms): number | undefined {
  const ports = lastAt(listening, at)?.ports ?? [];
  const isMissed = track.object.spec.containers.some(({ readinessProbe: probe }) => {
    const port = (probe?.httpGet ?? probe?.tcpSocket)?.port;
    return typeof port === 'number' && !ports.includes(port);
  });
  return isMissed ? ports[0] : undefined;
}

/** @param refusedAt when a request first found its port closed. */
function stateAt(
  life: PodLife,
  at: Ms,
  refusedAt: Ms | undefined,
  hidesCauses: boolean,
): State | undefined {
  const { track, runs, pulls, deletion, readiness } = life;
  const facts = lastAt(track.versions, at)?.facts;
  if (facts === undefined) return undefined;
  const running = runs.filter((run) => isRunningAt(run, at));
  const stopping = running.flatMap((run) => stoppingState(run, at) ?? [])[0];
  if (stopping) return stopping;
  if (deletion && deletion.at <= at) return { tone: 'quiet', label: 'Terminating' };
  if (facts.phase === 'Succeeded') return { tone: 'quiet', label: 'Completed', badge: 'finished' };
  if (facts.phase === 'Failed') return { tone: 'failed', label: facts.reason ?? 'Failed' };
  if (!facts.node)
    return { tone: 'waiting', label: facts.isUnschedulable ? say('unschedulable') : 'Pending' };
  const init = running.find(({ isInit }) => isInit);
  if (init) return { tone: 'accent', label: say('initRuns', init.spec.name) };
  const latest = allContainersOf(track.object.spec).flatMap(
    (spec) => runs.findLast((run) => run.spec === spec && run.startedAt <= at) ?? [],
  );
  const ended = latest.filter((run) => !running.includes(run) && !(run.isInit && !run.exit?.code));
  if (ended.some(({ backOffMs }) => backOffMs)) return backOff;
  if (pulls.some(({ from, to }) => from <= at && at < to))
    return { tone: 'waiting', label: say('pulling') };
  if (facts.waiting && /Err|Image|Invalid/.test(facts.waiting))
    return { tone: 'failed', label: facts.waiting.replace('ErrImagePull', 'ImagePullBackOff') };
  if (running.length === 0)
    return ended.length > 0
      ? { tone: 'quiet', label: say('exited') }
      : { tone: 'waiting', label: say('starting') };
  if (track.object.spec.restartPolicy !== 'Always') return { tone: 'ready', label: say('running') };
  if (!facts.isReady) {
    const wasReady = readiness.some((each) => each.at <= at);
    const port = hidesCauses ? undefined : unprobedPort(life, at);
    const label = port === undefined ? say('notReady') : say('listensOn', port);
    return { tone: 'waiting', label, badge: wasReady ? 'unready' : undefined };
  }
  const isDeaf =
    !hidesCauses &&
    refusedAt !== undefined &&
    (listensAfter(life, at) !== undefined || !life.listening.some((each) => each.isListening));
  return isDeaf
    ? { tone: 'warning', label: say('notListening'), badge: 'ready' }
    : { tone: 'ready', label: say('ready'), badge: 'ready' };
}

function exitSign(run: ContainerRun, signal: string): Sign[] {
  const { exit, signalledAt } = run;
  // The runtime gives this reason to a container that ended with its machine.
  if (exit === undefined || exit.reason === 'Unknown') return [];
  const sign = { at: exit.at, shape: 'event', badge: 'exited' } as const;
  if (wasKilled(run)) return [{ ...sign, tone: 'failed', label: 'SIGKILL', badge: 'killed' }];
  if (exit.reason === 'OOMKilled')
    return [{ ...sign, tone: 'failed', label: 'OOMKilled', badge: 'killed' }];
  if (followsAtOnce(signalledAt, exit.at)) return [{ ...sign, label: say('exitsAtOnce', signal) }];
  return [{ ...sign, tone: exit.code ? 'failed' : undefined, label: say('exit', exit.code) }];
}

function signsOfRun(run: ContainerRun): Sign[] {
  const { isRestart, startedAt, signalledAt, stop, exit } = run;
  const signal = stop?.record.signal ?? 'SIGTERM';
  const isBrief = exit && followsAtOnce(signalledAt, exit.at) && !wasKilled(run);
  const signs: Sign[] = [];
  if (isRestart)
    signs.push({ at: startedAt, shape: 'event', label: say('restart'), badge: 'restarted' });
  if (signalledAt !== undefined)
    signs.push({
      at: signalledAt,
      shape: 'event',
      label: isBrief ? undefined : signal,
      badge: 'signalled',
    });
  return [...signs, ...exitSign(run, signal)];
}

/** @param isCovered whether another sign already says that it stops. */
function deletionLabel({ track, deletion }: PodLife, isCovered: boolean): Phrase | undefined {
  const disruption = lastAt(track.versions, deletion?.at ?? 0)?.facts.disruption;
  if (disruption === 'PreemptionByScheduler') return say('preempted');
  if (isCovered) return undefined;
  return disruption === undefined ? say('deleted') : say('evicted');
}

/** The stages of a usual start and stop are too short to tell apart. */
const briefMs = 1_500;

function withoutBriefStages(bars: readonly Bar[], now: Ms): Bar[] {
  const simple: Bar[] = [];
  let isStarting = false;
  for (const bar of bars) {
    const isBrief = bar.to - bar.from < briefMs && bar.to < now;
    const isStage = isBrief && bar.tone === 'waiting' && bar.badge === undefined;
    const from = isStage && isStarting ? (simple.pop()?.from ?? bar.from) : bar.from;
    if (isStage) simple.push({ ...bar, from, label: say('starting') });
    else simple.push(isBrief && bar.tone === 'quiet' ? { ...bar, label: undefined } : bar);
    isStarting = isStage;
  }
  return simple;
}

/** @param hasParts whether its containers have lanes, which then carry their signs. */
export function podLane(
  life: PodLife,
  source: Source,
  refusedAt: Ms | undefined,
  hasParts: boolean,
): Lane {
  const { track, runs, pulls, listening, deletion } = life;
  const { tracks, now } = source;
  const outages = source.hidesCauses ? [] : outagesOf(tracks, track.object.spec.nodeName ?? '');
  const boundAt = track.versions.find(({ facts }) => facts.node)?.at ?? Infinity;
  const times = [
    ...timesOf([...track.versions, ...listening, ...outages]),
    ...runs.flatMap(timesIn),
    ...pulls.flatMap(({ from, to }) => [from, to]),
  ];
  // The containers of a Pod that was deleted by force outlive it.
  const end = Math.max(endOf(track, now), ...runs.map(({ exit }) => exit?.at ?? 0));
  const bars = barsOf(times, end, (at) => {
    const state = stateAt(life, at, refusedAt, source.hidesCauses);
    const outage = at >= boundAt ? lastAt(outages, at)?.outage : undefined;
    if (!state || !outage || state.badge === 'finished') return state;
    if (deletion && deletion.at <= at) return { tone: 'quiet', label: 'Terminating' };
    if (lastAt(track.versions, at)?.facts.isReady)
      return { tone: 'warning', label: say('countsAsReady') };
    return { tone: 'failed', label: say(outage === 'off' ? 'nodeIsOff' : 'nodeIsCut') };
  });
  const signs = hasParts
    ? []
    : runs.filter(({ isInit, exit }) => !isInit || exit?.code).flatMap(signsOfRun);
  if (deletion) {
    const isCovered = signs.some(({ at }) => Math.abs(at - deletion.at) < reactionMs);
    const label = deletionLabel(life, isCovered);
    signs.push({ at: deletion.at, shape: 'event', label, badge: 'deleted' });
  }
  return {
    ...laneOf(track),
    name: shortNameOf(track),
    bars: withoutBriefStages(bars, now).map((bar, index) =>
      index === 0 && bar.from === track.createdAt ? { ...bar, badge: 'created' } : bar,
    ),
    signs,
  };
}

export const containerLaneId = ({ track }: PodLife, name: string): string =>
  `${laneIdOf(track)}/${name}`;

export function containerLanes(life: PodLife, { now }: Source): Lane[] {
  const { track } = life;
  const { spec: pod, metadata } = track.object;
  return allContainersOf(pod).map((spec) => {
    const runs = life.runs.filter((run) => run.spec === spec);
    const isMain = pod.containers.includes(spec);
    const end = Math.max(endOf(track, now), runs.at(-1)?.exit?.at ?? 0);
    return {
      id: containerLaneId(life, spec.name),
      key: metadata.uid,
      names: [spec.name],
      caption: say(isMain ? 'container' : spec.restartPolicy === 'Always' ? 'sidecar' : 'init'),
      name: spec.name,
      bars: barsOf(runs.flatMap(timesIn), end, (at) => {
        const run = runs.findLast(({ startedAt }) => startedAt <= at);
        if (run && isRunningAt(run, at))
          return stoppingState(run, at) ?? { tone: 'ready', label: say('running') };
        return run?.backOffMs ? backOff : undefined;
      }),
      signs: runs.flatMap(signsOfRun),
    };
  });
}

/** The kubelet reports how much a container was throttled when it stops it, so a running one has no bar. */
export function cpuLimitLanes(life: PodLife, { hidesCauses }: Source): Lane[] {
  return life.track.object.spec.containers.flatMap((spec): Lane[] => {
    const limit = spec.resources?.limits?.['cpu'];
    if (limit === undefined || hidesCauses) return [];
    const bars = life.runs.flatMap(({ spec: own, startedAt: from, stop }): Bar[] => {
      if (own !== spec || !stop?.record.limitedMs) return [];
      const percent = Math.min(100, Math.round((100 * stop.record.limitedMs) / (stop.at - from)));
      return [{ from, to: stop.at, tone: 'warning', label: say('throttled', percent) }];
    });
    const id = `${containerLaneId(life, spec.name)}/cpu`;
    return [{ id, caption: say('cpuLimit'), name: `${limit}`, bars, signs: [] }];
  });
}
