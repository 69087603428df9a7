/** Kept views stay within their memory. Generated entries stand in for hours of simulation. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import type { Pod } from '../../src/api/types.gen.ts';
import { minute, type TraceEntry } from '../../src/kernel/index.ts';
import { InlineEngine, unlimited } from '../../src/worker/engine.ts';
import { bookKey, KeptViews } from '../../src/worker/kept-views/kept-views.ts';
import { worldByName } from '../../src/world/index.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function heapBytes(): number {
  // Weakly held objects need more than one collection.
  for (let i = 0; i < 3; i++) collectGarbage();
  return process.memoryUsage().heapUsed;
}

const end = 8 * 60 * minute;

/** Returns the record of second number `i`. */
type Load = (i: number, engine: InlineEngine) => TraceEntry['record'];

const flood: Load = (i) => ({
  type: 'terminal',
  terminal: 'console',
  text: `${i} 行\n`.repeat(300),
});

const changePod: Load = (i, { observer }) => {
  const [pod] = observer.cluster.of('Pod').values() as Iterable<Pod>;
  const name = `web-${i % 1_000}`;
  const metadata = { ...pod?.metadata, name, uid: name, labels: { change: `${i}` } };
  const object = { ...pod, metadata, spec: { ...pod?.spec, nodeName: 'other' } };
  return { type: 'write', verb: 'update', by: 'test', user: 'test', object };
};

const visit: Load = (i, { observer }) => {
  for (let n = 0; n < 5; n++) {
    const calls = [
      { address: 'web:80', pod: { uid: `${n}`, namespace: 'default', name: `web-${n}` } },
    ];
    const sentAt = i * 1_000 + n / 8;
    observer.traffic.add({
      stream: 'web',
      number: 5 * i + n,
      path: '/',
      sentAt,
      endedAt: sentAt + 1.5,
      isServed: n > 0,
      calls,
    });
  }
  return {
    type: 'visitor',
    step: 'stream',
    stream: { id: 'web', url: '', machine: 'laptop', rate: 5 },
  };
};

/** Plays a load and looks at all of it. Returns the heap's size, and the largest gap before a frame. */
function record(engine: InlineEngine, load: Load): { bytes: number; gap: number } {
  const keptViews = new KeptViews();
  const { openAt } = engine.definition;
  engine.keepViews({ keptViews });
  engine.advance(openAt, unlimited);
  for (let at = openAt; at <= end; at += 1_000) {
    engine.recorder.take({ at, site: 0, record: load(at / 1_000, engine) } as TraceEntry);
    engine.observer.terminals.update(false);
  }
  let gap = 0;
  for (let at = openAt; at < end; at += 7 * minute) {
    const views = keptViews.viewsAt({ inputs: [], book: bookKey(undefined) }, at);
    gap = Math.max(gap, at - (views?.now ?? -Infinity));
  }
  return { bytes: heapBytes(), gap };
}

it.each([
  ['a flooded console', flood],
  ['1,000 changing Pods', changePod],
  ['visitors', visit],
])('keeps eight hours of %s in 35 MB', (_, load) => {
  const definition = worldByName('one-node')!;
  const engine = new InlineEngine({ definition, seed: 1, epoch: 0, inputs: [] });
  const { bytes, gap } = record(engine, load);
  engine.keepViews({});
  const kept = bytes - heapBytes();
  expect(kept).toBeGreaterThan(5e6);
  expect(kept).toBeLessThan(35e6);
  expect(gap).toBeLessThan(end / 4);
  expect(engine.now).toBe(definition.openAt);
});
