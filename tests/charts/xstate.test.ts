/** Runs every statechart in the source, compiled and in XState's interpreter, on the same random events. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { type AnyStateMachine, type AnyStateNode, createActor, createMachine } from 'xstate';
import { jsonConfigOf } from '../../src/cli/charts/json-config.ts';
import { charts } from '../../src/world/chart-list.ts';
import { Chart, SeededRandom } from '../../src/kernel/index.ts';

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => /(?<!\.test)\.ts$/.test(file) && !file.startsWith('cli'))
  .map((file) => ({ file, text: readFileSync(path.join('src', file), 'utf8') }))
  .filter(({ text }) => text.includes('new Chart('));

const found: { id: string; chart: Chart<AnyStateMachine>; fields: string[] }[] = [];
for (const { file, text } of sources) {
  const exported = Object.values((await import(pathToFileURL(`src/${file}`).href)) as object);
  // Inputs and events get a random value for every field that the file's types declare.
  const fields = [...new Set([...text.matchAll(/(\w+)\??: [^{[\s]/g)].map((match) => match[1]!))];
  for (const chart of exported)
    if (chart instanceof Chart) found.push({ id: chart.machine.id, chart, fields });
}

const nodesOf = (node: AnyStateNode): AnyStateNode[] => [
  node,
  ...Object.values<AnyStateNode>(node.states).flatMap(nodesOf),
];
const leavesOf = ({ root }: AnyStateMachine) =>
  nodesOf(root)
    .filter(({ states }) => Object.keys(states).length === 0)
    .map((node) => node.path.join('.'));
const pathOf = (value: unknown): string =>
  typeof value === 'string'
    ? value
    : Object.entries(value as object).map(([key, below]) => `${key}.${pathOf(below)}`)[0]!;

/** Returns random values for fields. A field's name tells its type, unless it is listed here. */
function randomFields(fields: readonly string[], random: SeededRandom, clock: () => number) {
  const pick = <T>(...choices: T[]) => choices[random.below(choices.length)];
  const special: Record<string, () => unknown> = {
    clock: () => clock,
    againMs: () => pick(100, Infinity),
    change: () => pick('node added', 'pod deleted', 'volume changed'),
    rejectedBy: () => pick([], ['NodeResourcesFit'], ['TaintToleration']),
    lease: () => pick(undefined, { subnet: pick('a', 'b'), publicIP: 'c', data: '' }),
    book: () =>
      randomFields(
        fields.filter((name) => name !== 'book'),
        random,
        clock,
      ),
  };
  const valueOf = (name: string): unknown => {
    if (Object.hasOwn(special, name)) return special[name]!();
    if (/^(is|has|ends|rests)[A-Z]/.test(name)) return pick(true, false);
    return name.endsWith('Ms') ? pick(0, 10, 500, 3_000) : pick(0, 1, 2, 3);
  };
  return Object.fromEntries(fields.map((name) => [name, valueOf(name)]));
}

/** How often each state was entered, and where each `state event` last led. */
interface Coverage {
  visits: Map<string, number>;
  targets: Map<string, string>;
}

/** Compares state, context, effects and timers after every step. */
function walk(
  { chart, fields }: (typeof found)[number],
  seed: number,
  { visits, targets }: Coverage,
) {
  const random = new SeededRandom(seed, chart.machine.id);
  let now = 0;
  const clock = () => now;
  const input = randomFields(fields, random, clock);

  const theirTimers = new Map<object, { at: number; fire: () => void }>();
  const theirEffects: unknown[] = [];
  const actor = createActor(chart.machine, {
    input,
    clock: {
      setTimeout(fire: () => void, ms: number) {
        const id = {};
        theirTimers.set(id, { at: now + ms, fire });
        return id;
      },
      clearTimeout: (id: object) => void theirTimers.delete(id),
    },
  });
  actor.on('*', (effect: unknown) => theirEffects.push(effect));

  const ourTimers = new Map<string, { at: number; event: { type: string } }>();
  const ourEffects: unknown[] = [];
  const port = {
    arm: (id: string, ms: number, event: { type: string }) =>
      ourTimers.set(id, { at: now + ms, event }),
    disarm: (id: string) => ourTimers.delete(id),
    effect: (effect: unknown) => ourEffects.push(effect),
    moved: (_: string, to: string) => visits.set(to, (visits.get(to) ?? 0) + 1),
  };
  const live = chart.start(input, port);
  actor.start();
  // XState emits the effects of the initial state before a listener can subscribe.
  ourEffects.length = theirEffects.length = 0;

  const types = chart.machine.events.filter((type: string) => !type.startsWith('xstate.'));
  const dueTimes = (timers: Map<unknown, { at: number }>) =>
    [...timers.values()].map(({ at }) => at);
  const earliest = <K, V extends { at: number }>(timers: Map<K, V>) =>
    [...timers].toSorted((a, b) => a[1].at - b[1].at)[0]!;
  const steps: string[] = [];
  while (steps.length < 40) {
    const { value, context, status } = actor.getSnapshot();
    const ours = [
      live.value,
      live.context,
      ourEffects.splice(0),
      chart.isDone(live),
      dueTimes(ourTimers),
    ];
    const theirs = [
      pathOf(value),
      context,
      theirEffects.splice(0),
      status === 'done',
      dueTimes(theirTimers),
    ];
    if (!isDeepStrictEqual(ours, theirs))
      expect(ours, `seed ${seed}: ${steps.join(', ')}`).toEqual(theirs);
    if (status === 'done') break;

    // Half of the steps head for the least visited state, so that a walk gets far.
    const from = live.value;
    const visitsAfter = (type: string) => {
      const target = targets.get(`${from} ${type}`);
      return target === from ? 1e9 : (visits.get(target ?? '') ?? 0);
    };
    const choices: string[] = ourTimers.size > 0 ? [...types, 'timer'] : types;
    const fewest = Math.min(...choices.map(visitsAfter));
    const best =
      random.below(2) === 0 ? choices : choices.filter((type) => visitsAfter(type) === fewest);
    const type = best[random.below(best.length)]!;
    steps.push(type);
    if (type === 'timer') {
      const [id, { at, event }] = earliest(ourTimers);
      const [theirId, { fire }] = earliest(theirTimers);
      now = Math.max(now, at);
      ourTimers.delete(id);
      theirTimers.delete(theirId);
      chart.send(live, event, port);
      fire();
    } else {
      if (ourTimers.size === 0 && random.below(4) === 0) now += 10 ** random.below(7);
      const event = { ...randomFields(fields, random, clock), type };
      chart.send(live, event, port);
      actor.send(event);
    }
    targets.set(`${from} ${type}`, live.value);
  }
  actor.stop();
}

test('`kubarium charts` lists every chart in the source', () => {
  expect(found).toHaveLength(sources.length);
  expect(charts.map(({ machine }) => machine.id).toSorted()).toEqual(
    found.map(({ id }) => id).toSorted(),
  );
});

describe.each(found)('$id', (each) => {
  const { machine } = each.chart;

  test('behaves as in XState, in every state', () => {
    const coverage: Coverage = { visits: new Map(), targets: new Map() };
    for (let seed = 1; seed <= 50; seed++) walk(each, seed, coverage);
    expect(leavesOf(machine).filter((state) => !coverage.visits.has(state))).toEqual([]);
  });

  test('has a JSON form that createMachine loads, with the same states and transitions', () => {
    const loaded = createMachine(JSON.parse(JSON.stringify(jsonConfigOf(machine))));
    const shapeOf = ({ root }: AnyStateMachine) =>
      nodesOf(root).map(({ id, type, entry, exit, transitions, always = [] }) => ({
        ...{ id, type, actions: entry.length + exit.length },
        transitions: [...[...transitions.values()].flat(), ...always].map(
          ({ eventType, target, guard, actions }) => [
            eventType,
            target?.[0]?.id,
            guard,
            actions.length,
          ],
        ),
      }));
    expect(shapeOf(loaded)).toEqual(shapeOf(machine));
  });
});
