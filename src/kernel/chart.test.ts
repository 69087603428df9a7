import { describe, expect, it } from 'vitest';
import {
  type AnyStateMachine,
  assign,
  createActor,
  emit,
  raise,
  setup,
  SimulatedClock,
} from 'xstate';
import { SeededRandom } from './random.ts';
import { Chart, type ChartEvent } from './chart.ts';

/** A machine that uses every feature that the compiler supports. */
const everything = setup({
  types: {
    context: {} as { count: number; log: readonly string[] },
    events: {} as
      | { type: 'go' | 'back' | 'reset' | 'poke' | 'deep' | 'end' }
      | { type: 'add'; by: number },
    emitted: {} as { type: 'said'; text: string },
    input: {} as { start: number },
  },
  delays: { soon: 50, later: ({ context }) => 100 + context.count * 10 },
  guards: {
    isBig: ({ context }) => context.count > 3,
    isAtLeast: ({ context }, params: { n: number }) => context.count >= params.n,
  },
  actions: {
    count: assign({ count: ({ context }) => context.count + 1 }),
    add: assign({
      count: ({ context, event }) => context.count + (event.type === 'add' ? event.by : 0),
    }),
    note: assign(({ context }, params: { text: string }) => ({
      log: [...context.log, params.text],
    })),
    say: emit(({ context }) => ({ type: 'said' as const, text: `count ${context.count}` })),
    shout: emit({ type: 'said', text: 'hey' }),
  },
}).createMachine({
  id: 'everything',
  context: ({ input }) => ({ count: input.start, log: [] }),
  initial: 'idle',
  on: { reset: { target: '.idle', actions: assign({ count: 0 }) }, end: '.over' },
  states: {
    idle: {
      entry: [{ type: 'note', params: { text: 'idle in' } }],
      exit: [{ type: 'note', params: { text: 'idle out' } }],
      on: {
        go: [
          { guard: 'isBig', target: 'busy.hard' },
          { target: 'busy', actions: 'count' },
        ],
        poke: { actions: ['count', 'say'] },
        add: { actions: 'add' },
      },
    },
    busy: {
      initial: 'easy',
      entry: ['shout', { type: 'note', params: { text: 'busy in' } }],
      exit: { type: 'note', params: { text: 'busy out' } },
      after: { later: 'idle' },
      on: { back: 'idle', poke: { target: 'busy', reenter: true, actions: 'count' } },
      states: {
        easy: {
          after: { soon: { target: 'hard', actions: 'count' } },
          on: { deep: '#everything.busy.hard' },
        },
        hard: {
          entry: 'say',
          always: { guard: { type: 'isAtLeast', params: { n: 6 } }, target: '#everything.over' },
          on: { poke: { actions: 'say' }, add: { target: 'easy', actions: 'add' }, go: 'hard' },
        },
      },
    },
    over: { type: 'final' },
  },
});

interface Step {
  readonly state: unknown;
  readonly context: unknown;
  readonly said: readonly unknown[];
}
type Move = ChartEvent | { readonly wait: number };

/** Runs the moves in XState's interpreter, on its simulated clock. */
function walkActor(machine: AnyStateMachine, input: unknown, moves: readonly Move[]): Step[] {
  const clock = new SimulatedClock();
  const actor = createActor(machine, { input, clock });
  const emitted: unknown[] = [];
  actor.on('*', (event) => emitted.push(event));
  actor.start();
  const steps: Step[] = [];
  const recordStep = () => {
    const { value, context } = actor.getSnapshot();
    steps.push({ state: flat(value), context: structuredClone(context), said: emitted.splice(0) });
  };
  recordStep();
  for (const move of moves) {
    // Advance 1 ms at a time, because XState's clock jumps first and fires its timers afterwards.
    if ('wait' in move) for (let i = 0; i < move.wait; i++) clock.increment(1);
    else if (actor.getSnapshot().status === 'active') actor.send(move);
    recordStep();
  }
  return steps;
}

const flat = (value: unknown): string =>
  typeof value === 'string'
    ? value
    : Object.entries(value as object)
        .map(([key, inner]) => `${key}.${flat(inner)}`)
        .join();

/** Runs the moves in the compiled chart. */
function walkChart(machine: AnyStateMachine, input: unknown, moves: readonly Move[]): Step[] {
  const chart = new Chart(machine);
  const timers = new Map<string, { at: number; event: ChartEvent; seq: number }>();
  let now = 0;
  let seq = 0;
  let emitted: unknown[] = [];
  const port = {
    arm: (id: string, ms: number, event: ChartEvent) =>
      void timers.set(id, { at: now + ms, event, seq: ++seq }),
    disarm: (id: string) => void timers.delete(id),
    effect: (effect: unknown) => void emitted.push(effect),
  };
  const live = chart.start(input as never, port as never);
  const steps: Step[] = [];
  const recordStep = () => {
    steps.push({ state: live.value, context: live.context, said: emitted });
    emitted = [];
  };
  recordStep();
  for (const move of moves) {
    if ('wait' in move) {
      for (const end = now + move.wait; now < end;) {
        now += 1;
        for (;;) {
          const due = [...timers]
            .filter(([, { at }]) => at <= now)
            .toSorted((a, b) => a[1].at - b[1].at || a[1].seq - b[1].seq)[0];
          if (due === undefined) break;
          timers.delete(due[0]);
          chart.send(live, due[1].event, port as never);
        }
      }
    } else chart.send(live, move, port as never);
    recordStep();
  }
  return steps;
}

function randomMoves(seed: number, count: number): Move[] {
  const random = new SeededRandom(seed, 'moves');
  return Array.from({ length: count }, () => {
    const pick = random.below(9);
    if (pick < 2) return { wait: 1 + random.below(140) };
    if (pick === 2) return { type: 'add', by: random.below(3) } as Move;
    return {
      type: random.pick([
        'go',
        'back',
        'reset',
        'poke',
        'deep',
        random.below(12) === 0 ? 'end' : 'go',
      ]),
    };
  });
}

describe('a compiled chart takes the same steps as XState', () => {
  it.each(Array.from({ length: 60 }, (_, seed) => seed))('SEED=%i', (seed) => {
    const moves = randomMoves(seed, 40);
    const input = { start: seed % 5 };
    expect(walkChart(everything, input, moves)).toEqual(walkActor(everything, input, moves));
  });
});

it('handles events without a transition, and delayed raises, as XState does', () => {
  const machine = setup({
    types: {
      context: {} as { count: number; log: readonly string[] },
      events: {} as { type: 'go' | 'tick' | 'back' },
    },
  }).createMachine({
    id: 'later',
    context: { count: 0, log: [] },
    initial: 'a',
    states: {
      a: { always: { guard: ({ event }) => event.type === 'go', target: 'b' } },
      b: { entry: raise({ type: 'tick' }, { id: 'alarm', delay: 5 }), on: { tick: 'c' } },
      c: { on: { back: 'a' } },
    },
  });
  const moves: Move[] = [{ type: 'back' }, { type: 'go' }, { wait: 9 }, { type: 'back' }];
  const steps = walkChart(machine, {}, moves);
  expect(steps).toEqual(walkActor(machine, {}, moves));
  expect(steps.map(({ state }) => state)).toEqual(['a', 'a', 'b', 'c', 'a']);
});

describe('the compiler rejects unsupported features', () => {
  it.each([
    ['exit actions of the root', { exit: () => undefined, initial: 'a', states: { a: {} } }],
    ['a raise at once', { initial: 'a', states: { a: { entry: raise({ type: 'x' }) } } }],
    ['parallel states', { type: 'parallel' as const, states: { a: {}, b: {} } }],
    ['invoke', { initial: 'a', states: { a: { invoke: { src: 'x' } } } }],
    ['wildcards', { initial: 'a', states: { a: { on: { '*': 'b' } }, b: {} } }],
    ['unknown actions', { initial: 'a', states: { a: { entry: 'nowhere' } } }],
    [
      'unknown guards',
      { initial: 'a', states: { a: { on: { x: { guard: 'nowhere', target: 'b' } } }, b: {} } },
    ],
  ])('%s', (_, config) => {
    const machine = setup({}).createMachine({ id: 'odd', ...config } as never);
    expect(() => new Chart(machine as unknown as AnyStateMachine)).toThrow(/odd: /);
  });
});
