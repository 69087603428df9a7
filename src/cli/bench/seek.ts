/** Measures seeking to any point in a ten-minute session. */
import { performance } from 'node:perf_hooks';
import type { TimedInput } from '../../world/index.ts';
import { replay } from '../../session/replay.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { SessionDirector } from '../../worker/director.ts';
import { defaultEpoch } from '../../world/definition.ts';
import { type Measurement, median, medianMs } from './measure.ts';
import { deployment, deployments } from './manifests.ts';
import { definitionOf, requestInput } from './worlds.ts';

function tenMinutes(): SessionFile {
  const { name, openAt } = definitionOf('three-nodes');
  const at = (seconds: number) => openAt + seconds * 1_000;
  const inputs = [
    requestInput(at(5), 1, 'POST', deployments, deployment('web', 3)),
    requestInput(at(120), 2, 'PATCH', `${deployments}/web/scale`, { spec: { replicas: 6 } }),
    { at: at(240), input: { type: 'fault', fault: { do: 'power-off', machine: 'worker-2' } } },
    { at: at(420), input: { type: 'fault', fault: { do: 'power-on', machine: 'worker-2' } } },
    requestInput(at(500), 3, 'DELETE', `${deployments}/web`, {}),
  ] as const satisfies readonly TimedInput[];
  const format = { format: 'kubarium-session', version: 1 } as const;
  return { ...format, world: name, seed: 1, epoch: defaultEpoch, inputs, until: at(600) };
}

/** Measures a replay from the start, and the page's seek from the nearest spare world. */
export async function measureSeek(bareMs: number): Promise<readonly Measurement[]> {
  const session = tenMinutes();
  const plain = medianMs(3, () => void replay(session, session.until));
  const times = await seekTimes(session);
  const figure = (name: string, ms: number, aim?: string): Measurement => ({
    name,
    value: ms,
    unit: 'ms',
    bareSteps: ms / bareMs,
    ...(aim === undefined ? {} : { aim }),
  });
  return [
    figure('seek over 10 min', median(times), '<= 200'),
    figure('seek over 10 min, slowest', Math.max(...times)),
    figure('replay of 10 min from the start', plain),
  ];
}

const jumps = 15;
/** The real ms that a user stays at one point before the next jump. */
const dwellMs = 400;

/** Returns the real ms of jumps across the session, with a pause after each. */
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
    descriptions: () => ({}),
  });
  await director.open({ session });
  await director.pause();
  await settled(director);
  const { openAt } = definitionOf(session.world);
  const times: number[] = [];
  for (let i = 1; i <= jumps; i += 1) {
    // The golden ratio spreads the jumps evenly and far apart.
    const share = (i * 0.618) % 1;
    await director.seek(openAt + share * (session.until - openAt));
    times.push((await director.stats())['seekMs'] ?? NaN);
    await pause(dwellMs);
  }
  clearInterval(timer);
  return times;
}

/** Waits until no more spare worlds are being created. */
async function settled(director: SessionDirector): Promise<void> {
  for (let before = -1, quiet = 0; quiet < 5;) {
    await pause(200);
    const { checkpoints = 0 } = await director.stats();
    quiet = checkpoints === before ? quiet + 1 : 0;
    before = checkpoints;
  }
}

const pause = (ms: number): Promise<void> => new Promise((done) => void setTimeout(done, ms));
