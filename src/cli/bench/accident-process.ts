/**
 * A process that runs a script with the page's observer, and prints its figures as JSON.
 * Arguments: the script, and the simulated seconds to measure after it has ended.
 */
import { defaultEpoch } from '../../world/definition.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import { type AccidentFigures, cpuSeconds, heapBytes } from './process-figures.ts';
import { definitionOf } from './worlds.ts';

const [script = '', seconds] = process.argv.slice(2);
const definition = definitionOf('three-nodes');
const { openAt } = definition;
const inputs = [{ at: openAt + 1_000, input: { type: 'script', run: 1, script } as const }];
const engine = new InlineEngine({ definition, seed: 1, epoch: defaultEpoch, inputs });
engine.advance(openAt, unlimited);

const notes: string[] = [];
engine.onEntry = ({ record }) => {
  if (record['runaway'] !== undefined) notes.push(String(record['id']));
};

/** The speed is that of the worst such span, because an accident may end and return. */
const spanSeconds = 10;
const speeds: number[] = [];
for (let span = 0; span < Number(seconds) / spanSeconds; span += 1) {
  const start = cpuSeconds();
  for (let second = 0; second < spanSeconds; second += 1) {
    engine.advance(engine.now + 1_000, unlimited);
    engine.observer.update(engine.now, false);
  }
  speeds.push(spanSeconds / (cpuSeconds() - start));
}
const figures: AccidentFigures = { speed: Math.min(...speeds), heapBytes: heapBytes(), notes };
console.log(JSON.stringify(figures));
