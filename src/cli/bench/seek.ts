/** Going back: any moment of ten minutes in which things were done. */
import { performance } from 'node:perf_hooks';
import type { TimedInput } from '../../world/index.ts';
import { replay } from '../../world/session-replay.ts';
import type { SessionFile } from '../../world/session-file.ts';
import { SessionDirector } from '../../worker/director.ts';
import '../../worker/deferred/late.ts';
import { usualEpoch } from '../open-world.ts';
import { type Figure, median, medianMs } from './measure.ts';
import { definitionOf, deployment, deployments, request } from './worlds.ts';

function tenMinutes(): SessionFile {
  const { name, openAt } = definitionOf('three-nodes');
  const at = (seconds: number) => openAt + seconds * 1_000;
  const inputs = [
    request(at(5), 1, 'POST', deployments, deployment('web', 3)),
    request(at(120), 2, 'PATCH', `${deployments}/web/scale`, { spec: { replicas: 6 } }),
    { at: at(240), input: { type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } } },
    { at: at(420), input: { type: 'fault', fault: { do: 'power-on', machine: 'worker-2' } } },
    request(at(500), 3, 'DELETE', `${deployments}/web`, {}),
  ] as const satisfies readonly TimedInput[];
  const format = { format: 'kubarium-session', version: 1 } as const;
  return { ...format, world: name, seed: 1, epoch: usualEpoch, inputs, until: at(600) };
}

/** Played again from nothing, and as the page goes there: from the nearest spare world. */
export async function seek(bareMs: number): Promise<readonly Figure[]> {
  const session = tenMinutes();
  const plain = medianMs(3, () => void replay(session, session.until));
  const ways = await seekTimes(session);
  const figure = (name: string, ms: number, aim?: string): Figure => ({
    name,
    value: ms,
    unit: 'ms',
    bareSteps: ms / bareMs,
    ...(aim === undefined ? {} : { aim }),
  });
  return [
    figure('seek over 10 min', median(ways), '<= 200'),
    figure('seek over 10 min, the longest', Math.max(...ways)),
    figure('10 min played from nothing', plain),
  ];
}

const jumps = 15;
/** Real ms at one moment, as somebody who looks at it has them, before the next jump. */
const lookMs = 400;

/** Real ms of jumps all over the session, each after a look at where the last one led. */
async function seekTimes(session: SessionFile): Promise<number[]> {
  let timer: NodeJS.Timeout | undefined;
  const director = new SessionDirector({
    now: () => performance.now(),
    every(ms, callback) {
      timer = setInterval(callback, ms);
      return () => clearInterval(timer);
    },
    yieldToEvents: () => new Promise((resolve) => void setImmediate(resolve)),
    cores: 1,
    loadLate: async () => ({}),
  });
  await director.open({ session });
  await director.pause();
  await settled(director);
  const { openAt } = definitionOf(session.world);
  const times: number[] = [];
  for (let i = 1; i <= jumps; i += 1) {
    // The golden ratio spreads them evenly, and far from each other.
    const share = (i * 0.618) % 1;
    await director.seek(openAt + share * (session.until - openAt));
    times.push((await director.figures())['seekMs'] ?? NaN);
    await pause(lookMs);
  }
  clearInterval(timer);
  return times;
}

/** When no more spare worlds are made. */
async function settled(director: SessionDirector): Promise<void> {
  for (let before = -1, quiet = 0; quiet < 5;) {
    await pause(200);
    const { checkpoints = 0 } = await director.figures();
    quiet = checkpoints === before ? quiet + 1 : 0;
    before = checkpoints;
  }
}

const pause = (ms: number): Promise<void> => new Promise((done) => void setTimeout(done, ms));
