/**
 * Replays a history exactly as it was saved, to compare it with its saved state. This one replay is enough
 * if it reaches the recorded hash, and also if another release saved it but a migration would change
 * nothing. Otherwise it stops as soon as it is certain to miss the hash.
 */
import { type Choices, type Ms, type RecordedChoices, timeResolution } from '../../kernel/index.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import type { SavedState } from '../session-file.ts';
import { inputsOf } from '../timeline-entry.ts';
import { dependsOnHistory } from './depends-on-history.ts';
import { InputChecks } from './input-checks.ts';
import {
  type ReplayDriver,
  type ReplayedHistory,
  type ReplayEngine,
  goTo,
} from './replay-engine.ts';
import { currentRevision } from '../../lib/corrections.ts';
import { revisionOfSavedState } from '../session-revision.ts';

/** A failing request releases its choices. After this time, it has ended. */
const longestRequestMs: Ms = 65_000;
/** A saved state that was made in several threads may number the choices of workers differently. */
const workersChoice = /^(?:id|address Pod) /;

/** Returns undefined if the history needs a migration. Yields the time reached after each slice. */
export function* replayAsSaved<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  until: Ms,
  savedState: SavedState,
): Generator<Ms, ReplayedHistory<Engine> | undefined> {
  const { inputs, book } = driver;
  const { mark: fingerprint, book: recorded } = savedState;
  const engine = driver.open(book);
  const comparison = new ChoiceComparison(engine.world.shard.choices, book, recorded);
  const checks = new InputChecks(engine, inputs, { ...book, ...recorded });
  const unchecked = inputsOf(inputs).filter(dependsOnHistory).toReversed();
  let doInputsFit = true;
  let isBeforeSave = true;
  let isUnchanged = false;
  const fits = (timed: TimedInput) =>
    checks.check(timed) === timed.input && checks.more === undefined;
  const needsMigration = () => !doInputsFit || comparison.wouldBookMatter;
  do {
    const next: TimedInput | undefined = doInputsFit ? unchecked.at(-1) : undefined;
    const checkAt = (next?.at ?? Infinity) - timeResolution;
    const savedAt: Ms = isBeforeSave ? fingerprint.at : Infinity;
    yield* goTo(driver, engine, Math.min(until, savedAt, checkAt, comparison.nextAt));
    if (engine.now >= savedAt) {
      isBeforeSave = false;
      isUnchanged = engine.world.hash === fingerprint.hash;
    }
    if (next !== undefined && engine.now >= checkAt) {
      unchecked.pop();
      doInputsFit = fits(next);
    }
    if (engine.now >= comparison.nextAt) comparison.update(engine.now);
    const isChanged = !isUnchanged && (!isBeforeSave || comparison.isContradicted);
    if (isChanged && needsMigration()) return undefined;
  } while (!isUnchanged && (isBeforeSave || engine.now < until));
  // The hash covers nothing after its own time, where another revision may draw other names.
  if (isUnchanged && revisionOfSavedState(savedState) !== currentRevision) {
    checks.more = undefined;
    for (const later of unchecked.filter(({ at }) => at > fingerprint.at).toReversed()) {
      yield* goTo(driver, engine, later.at - timeResolution);
      if (!fits(later)) return undefined;
    }
  }
  engine.onEntry = undefined;
  yield* goTo(driver, engine, until);
  return { engine, inputs, book, isUnchanged, unassigned: [] };
}

/** Compares the choices of a replay with those in a saved state. */
class ChoiceComparison {
  /** When to compare again. */
  nextAt: Ms = 0;
  /** Whether the replay has kept a choice that the original history did not make. */
  isContradicted = false;
  private readonly choices: Choices;
  /** The recorded choices that the replay was not given. */
  private readonly recorded: readonly (readonly [key: string, value: string])[];
  private suspected: ReadonlySet<string> = new Set();

  constructor(choices: Choices, given: RecordedChoices | undefined, recorded: RecordedChoices) {
    this.choices = choices;
    this.recorded = Object.entries(recorded).filter(([key, value]) => given?.[key] !== value);
  }

  /** Whether the replay would have gone another way so far, if it had been given the saved state's book. */
  get wouldBookMatter(): boolean {
    return this.differing.length > 0 || (this.choices.wasBookQueried && this.recorded.length > 0);
  }

  update(now: Ms): void {
    const suspected = this.differing.filter((choice) => !workersChoice.test(choice));
    this.isContradicted ||= suspected.some((choice) => this.suspected.has(choice));
    this.suspected = new Set(suspected);
    this.nextAt = Math.ceil(now + Math.max(longestRequestMs, now / 10));
  }

  /** The choices that were made with another value than the recorded one, as `key value`. */
  private get differing(): string[] {
    return this.recorded.flatMap(([key, value]) => {
      const made = this.choices.made.get(key) ?? value;
      return made === value ? [] : `${key} ${made}`;
    });
  }
}
