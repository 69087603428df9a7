/** The measured waits of one Pod, while it starts and while it stops. */
import type { Ms } from '../../kernel/index.ts';
import { say } from '../../lib/picture/words/tracks.ts';
import { containerLaneId } from './pod-lanes.ts';
import {
  type ContainerRun,
  listensAfter,
  type PodLife,
  readyTimesOf,
  wasKilled,
} from './pod-life.ts';
import { endOf, type FoundGap, laneIdOf, reactionMs, type Source } from './sketch.ts';

type Wait = Omit<FoundGap, 'lane'>;

function stopWaits(run: ContainerRun, { track }: PodLife, now: Ms): Wait[] {
  const { stop, signalledAt, exit, hasHookTimedOut } = run;
  if (stop === undefined) return [];
  const waits: Wait[] = [];
  const seconds = track.object.spec.terminationGracePeriodSeconds ?? 30;
  const lastsGracePeriod = (to: Ms): boolean => Math.abs(to - stop.at - seconds * 1000) < 1000;
  const setting = `terminationGracePeriodSeconds: ${seconds}`;
  if (stop.record.runsHook) {
    const to = signalledAt ?? exit?.at ?? now;
    const limit = lastsGracePeriod(to) ? setting : '--grace-period';
    waits.push({
      kind: 'pre-stop',
      from: stop.at,
      to,
      label: hasHookTimedOut ? say('hookCutShort', limit) : say('hookDelays', stop.record.signal),
      isHarmful: hasHookTimedOut === true,
    });
  }
  if (signalledAt === undefined) return waits;
  const to = exit?.at ?? now;
  if (wasKilled(run) && lastsGracePeriod(to))
    waits.push({ kind: 'grace', from: stop.at, to, label: setting, isHarmful: true });
  else if (to - signalledAt > reactionMs) {
    const ending = wasKilled(run) ? 'untilKilled' : exit ? 'exitsByItself' : 'runsAfterSignal';
    waits.push({ kind: 'grace', from: signalledAt, to, label: say(ending, stop.record.signal) });
  }
  return waits;
}

function startWaits(life: PodLife, now: Ms, refusedAt: Ms | undefined): Wait[] {
  const { track, runs, pulls } = life;
  const waits: Wait[] = pulls.map(({ from, to }) => ({
    kind: 'pull',
    from,
    to: Math.min(to, now),
    label: say('pulling'),
  }));
  if (track.versions.some(({ facts }) => facts.isUnschedulable)) {
    const to = Math.min(
      track.versions.find(({ facts }) => facts.node)?.at ?? now,
      endOf(track, now),
    );
    waits.push({ kind: 'pending', from: track.createdAt, to, label: say('noNodeFits') });
  }
  const init = runs.find(({ isInit }) => isInit);
  if (init) {
    const main = runs.find(({ spec }) => track.object.spec.containers.includes(spec));
    const to = main?.startedAt ?? endOf(track, now);
    waits.push({ kind: 'init', from: init.startedAt, to, label: say('waitsForInit') });
  }
  const hasProbe = track.object.spec.containers.some((each) => each.readinessProbe);
  for (const from of readyTimesOf(life)) {
    const to = listensAfter(life, from);
    if (to === undefined || to - from < reactionMs) continue;
    const label = say(hasProbe ? 'readyTooEarly' : 'readyWithoutProbe');
    waits.push({ kind: 'start-up', from, to, label, isHarmful: refusedAt !== undefined });
  }
  return waits;
}

export function podGaps(
  life: PodLife,
  { now }: Source,
  refusedAt: Ms | undefined,
  hasParts: boolean,
): FoundGap[] {
  const { track, runs } = life;
  const pod = laneIdOf(track);
  const ofRuns = runs.flatMap((run, index) => {
    const waits = stopWaits(run, life, now);
    if (run.exit && run.backOffMs) {
      const next = runs.slice(index + 1).find(({ spec }) => spec === run.spec);
      const to = next?.startedAt ?? life.deletion?.at ?? now;
      waits.push({
        kind: 'back-off',
        from: run.exit.at,
        to,
        label: say('backOffOf', run.backOffMs / 1000),
      });
    }
    const lane = hasParts ? containerLaneId(life, run.spec.name) : pod;
    return waits.map((wait) => ({ ...wait, lane }));
  });
  return [...startWaits(life, now, refusedAt).map((wait) => ({ ...wait, lane: pod })), ...ofRuns];
}
