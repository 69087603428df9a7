import '../../world/index.ts';
import { describe, expect, test } from 'vitest';
import { minute, type RecordedChoices } from '../../kernel/index.ts';
import { defaultEpoch, type WorldDefinition, worldByName } from '../../world/definition.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import { HeadlessEngine } from '../headless-engine.ts';
import type { SavedState } from '../session-file.ts';
import { migrateHistory } from './migrate-history.ts';
import { buildSavedState } from './saved-state.ts';

const definition = worldByName('one-node') as WorldDefinition;
const until = definition.openAt + 3 * minute;
const inputs = [
  'kubectl create deployment web --image=nginx:1.27',
  // A migration would give this name to a Pod, but the user has only made it up.
  'kubectl delete pod web-796cf5c97c-zzzzz',
].map((text, i): TimedInput => ({
  at: definition.openAt + 1_000 + i * 5_000,
  input: { type: 'line', terminal: 'console', text },
}));
const [create] = inputs as [TimedInput];

const open = (typed: readonly TimedInput[], book?: RecordedChoices) =>
  new HeadlessEngine({ definition, seed: 1, epoch: defaultEpoch, inputs: typed, book });

function recordOf(typed: readonly TimedInput[], engine = open(typed)): SavedState {
  engine.advance(until);
  return buildSavedState(engine, typed, { at: until, hash: engine.world.hash });
}

/** Migrates a history. `played` has the time that each of the engines reached. */
function migrate(typed: readonly TimedInput[], savedState: SavedState, book?: RecordedChoices) {
  const engines: HeadlessEngine[] = [];
  const steps = migrateHistory<HeadlessEngine>(
    {
      inputs: typed,
      book,
      open: (choices) => engines[engines.push(open(typed, choices)) - 1] as HeadlessEngine,
      advance: (engine, to) => engine.advance(to),
    },
    savedState,
  );
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return { ...step.value, played: engines.map(({ now }) => now) };
}

describe('a history with a record', () => {
  const savedState = recordOf([create]);
  const otherMark = { at: until, hash: '0' };

  test('is played once by the release that saved it, also with a name that never existed', () => {
    const migrated = migrate(inputs, recordOf(inputs));
    expect(migrated).toMatchObject({ played: [until], isUnchanged: true, book: undefined });
  });

  test('is played once by a release with another hash but the same choices', () => {
    const migrated = migrate([create], { ...savedState, mark: otherMark });
    expect(migrated).toMatchObject({ played: [until], isUnchanged: false, differences: [] });
  });

  test('is played again soon after another choice, and once when it is opened the next time', () => {
    const key =
      Object.keys(savedState.book).find((one) => one.startsWith('name Pod default/')) ?? '';
    const name = savedState.book[key]?.replace(/\w+$/, 'bbbbb') ?? '';
    const { played, engine, book } = migrate([create], {
      ...savedState,
      mark: otherMark,
      book: { [key]: name },
    });
    expect(engine.observer.cluster.find('Pod', name, 'default')).toBeDefined();
    expect(played).toEqual([expect.toSatisfy((at: number) => at < until), until]);

    const again = migrate([create], recordOf([create], engine), book);
    expect(again).toMatchObject({ played: [until], isUnchanged: true, book });
  });
});
