/** Replays a history, and notes its commands, objects, files and workloads at given times on the way. */
import type { Ms, RecordedChoices } from '../../kernel/index.ts';
import type { SavedState } from '../session-file.ts';
import type { CommandOutcome } from './command-outcomes.ts';
import type { ReplayDriver, ReplayedHistory, ReplayEngine } from './replay-engine.ts';
import { replayHistory } from './replay-history.ts';
import { type UsersState, usersManifests } from './saved-state.ts';
import { filesNamedIn } from './recorded-files.ts';
import { digestsOf } from './work-digests.ts';
import { type Workload, workloadsOf } from './workloads.ts';

export interface Observation extends UsersState {
  readonly commands: readonly CommandOutcome[];
  readonly workloads: readonly Workload[];
  readonly choices: RecordedChoices;
}

type Observations<Times> = { readonly [Index in keyof Times]: Observation };

/** @param times in ascending order. The replay ends at the last of them, or at a later input. */
export function* replayAndObserve<Engine extends ReplayEngine, const Times extends readonly Ms[]>(
  driver: ReplayDriver<Engine>,
  savedState: SavedState,
  times: Times,
): Generator<Ms, [ReplayedHistory<Engine>, Observations<Times>]> {
  const { inputs } = driver;
  // A replay may start again in a new engine. The last one counts.
  let seen: Observation[] = [];
  const observing: ReplayDriver<Engine> = {
    ...driver,
    open(book) {
      seen = [];
      const engine = driver.open(book);
      engine.setInputs(inputs);
      return engine;
    },
    advance(engine, until) {
      for (const at of times.slice(seen.length).filter((each) => each <= until)) {
        if (!driver.advance(engine, Math.max(at, engine.now))) return false;
        seen.push({
          objects: usersManifests(engine),
          ...filesNamedIn(savedState.end ?? { files: {} }, engine),
          digests: digestsOf(engine),
          commands: engine.outcomes.of(inputs, at),
          workloads: workloadsOf(engine),
          choices: Object.fromEntries(engine.world.shard.choices.made),
        });
      }
      return driver.advance(engine, until);
    },
  };
  const replayed = yield* replayHistory(
    observing,
    Math.max(inputs.at(-1)?.at ?? 0, ...times),
    savedState,
  );
  return [replayed, seen as Observations<Times>];
}
