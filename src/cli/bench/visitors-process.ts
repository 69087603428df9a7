/**
 * A process that runs steady traffic with the page's observer, and prints its figures as JSON.
 * Arguments: the scenario, and the simulated minutes.
 */
import { sumBuckets } from '../../lib/traffic/traffic-buckets.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import { cpuSeconds, heapBytes, type TrafficFigures } from './process-figures.ts';
import { type VisitorScenario, visitorSession } from './visitor-scenarios.ts';
import { definitionOf } from './worlds.ts';

const [scenario, minutes] = process.argv.slice(2);
const { world, seed, epoch, inputs, until } = visitorSession(scenario as VisitorScenario);
const engine = new InlineEngine({ definition: definitionOf(world), seed, epoch, inputs });
engine.advance(until, unlimited);

let curlResponses = 0;
engine.onEntry = ({ record }) => {
  if (record.type === 'flight' && record['what'] === '200 OK' && record['program'] === 'nginx')
    curlResponses += 1;
};
const served = (): number => sumBuckets(engine.observer.traffic.buckets).served + curlResponses;
const servedBefore = served();
const heaps = [heapBytes()];
const externals = [process.memoryUsage().external];
const halfSeconds = Number(minutes) * 30;
let workCpuSeconds = 0;
for (let half = 0; half < 2; half += 1) {
  const start = cpuSeconds();
  for (let second = 0; second < halfSeconds; second += 1) {
    engine.advance(engine.now + 1_000, unlimited);
    engine.observer.update(engine.now, false);
  }
  workCpuSeconds = cpuSeconds() - start;
  heaps.push(heapBytes());
  externals.push(process.memoryUsage().external);
}
const figures: TrafficFigures = {
  speed: halfSeconds / workCpuSeconds,
  servedRate: (served() - servedBefore) / (2 * halfSeconds),
  heaps,
  externals,
};
console.log(JSON.stringify(figures));
