/**
 * Replays a history that another release may have started. That release may have drawn other random
 * names, which the typed commands still need. If no object has a typed name, a book of choices
 * assigns it to one, and the history is replayed again.
 */
import { type RecordedChoices, type Ms, timeResolution } from '../../kernel/index.ts';
import { isMove, type TimelineEntry } from '../timeline-entry.ts';
import type { SavedState } from '../session-file.ts';
import { dependsOnHistory } from './depends-on-history.ts';
import { InputChecks } from './input-checks.ts';
import { replayAsSaved } from './replay-as-saved.ts';
import {
  type ReplayDriver,
  type ReplayedHistory,
  type ReplayEngine,
  goTo,
} from './replay-engine.ts';
import { revisionKey, originalRulesKey } from '../../lib/corrections.ts';
import type { TypedWord } from './typed-words.ts';
import { randomKey } from '../../lib/shared-stream.ts';

/** The maximum number of replays. Names that are still missing then stay missing. */
const maxRounds = 40;

interface Round<Engine> {
  readonly engine: Engine;
  readonly inputs: readonly TimelineEntry[];
  /** Choices to add to the book. If set, the round stopped early. */
  readonly more: RecordedChoices | undefined;
  /** The number of choices known to match the original history. */
  readonly proven: number;
  /** Typed names that could not be assigned to any object. */
  readonly unassigned: readonly TypedWord[];
}

/**
 * Replays a history. Each `next` advances by one slice, and yields the time reached.
 * @param until a time at or after the last input and the saved state's time.
 */
export function* replayHistory<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  until: Ms,
  savedState?: SavedState,
): Generator<Ms, ReplayedHistory<Engine>> {
  const asSaved = savedState && (yield* replayAsSaved(driver, until, savedState));
  if (asSaved !== undefined) return asSaved;
  let book: RecordedChoices = { ...driver.book, ...savedState?.book };
  const isRecorded = savedState !== undefined || hasChoices(book);
  // If a typed name exists, all choices up to it match the original history.
  let proven = 0;
  for (let turn = 1; ; turn++) {
    const round: Round<Engine> = yield* playRound(driver, book, until, proven);
    const isFirst = turn === 1 && !isRecorded;
    if (round.more === undefined || turn === maxRounds) {
      const { engine, inputs, unassigned } = round;
      const isPlain = !isRecorded && !hasChoices(book);
      return isPlain
        ? { engine, inputs, book: driver.book, isUnchanged: false, unassigned: [] }
        : { engine, inputs, book, isUnchanged: false, unassigned };
    }
    if (isFirst && round.proven > 0) proven = round.proven;
    else book = { ...book, ...round.more };
  }
}

const hasChoices = (book: RecordedChoices): boolean =>
  Object.keys(book).some((key) => ![revisionKey, originalRulesKey, randomKey].includes(key));

function* playRound<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  book: RecordedChoices,
  until: Ms,
  from: number,
): Generator<Ms, Round<Engine>> {
  const engine = driver.open(book);
  const checks = new InputChecks(engine, driver.inputs, book, from);
  const isPlain = !hasChoices(book) && from === 0;
  const inputs = [...driver.inputs];
  for (const [i, played] of driver.inputs.entries()) {
    if (isMove(played) || played.at > until || !dependsOnHistory(played)) continue;
    yield* goTo(driver, engine, played.at - timeResolution);
    const adapted = checks.check(played);
    // The first round runs to the end, since a name that is found later confirms earlier choices.
    if (checks.more !== undefined && !isPlain) break;
    if (adapted === played.input) continue;
    inputs[i] = { at: played.at, input: adapted };
    engine.setInputs(inputs);
  }
  const { more, proven, unassigned } = checks;
  if (more === undefined || isPlain) yield* goTo(driver, engine, until);
  engine.onEntry = undefined;
  return { engine, inputs, more, proven: isPlain ? proven : from, unassigned };
}
