/**
 * Replays a history that another release may have started. That release may have drawn other random
 * names, which the typed commands still need. If no object has a typed name, a book of choices
 * assigns it to one, and the history is replayed again.
 */
import { type RecordedChoices, type Ms, timeResolution } from '../../kernel/index.ts';
import { inputsOf, isMove, type TimelineEntry } from '../timeline-entry.ts';
import type { HistoryMark } from '../session-file.ts';
import { InputAdapter } from './input-adapter.ts';
import { NameAssignment } from './name-assignment.ts';
import { dependsOnHistory } from './depends-on-history.ts';
import { isTypo, stemOf, typedWords } from './typed-words.ts';
import type { ReplayDriver, ReplayEngine } from './replay-engine.ts';

/** The maximum number of replays. Names that are still missing then stay missing. */
const maxRounds = 40;

export interface ReplayedHistory<Engine> {
  /** An engine that has run to the end. */
  readonly engine: Engine;
  /** The inputs, adapted to the uids and versions of this replay. */
  readonly inputs: readonly TimelineEntry[];
  /** The other release's choices; undefined if this release makes the same ones. */
  readonly book: RecordedChoices | undefined;
  /** Typed names that could not be assigned to any object. */
  readonly unassigned: readonly string[];
}

/** A typed word that may have been generated randomly. */
interface TypedWord {
  readonly at: Ms;
  readonly word: string;
}

interface Round<Engine> {
  readonly engine: Engine;
  readonly inputs: readonly TimelineEntry[];
  /** Choices to add to the book. If set, the round stopped early. */
  readonly more: RecordedChoices | undefined;
  /** The number of choices known to match the original history. */
  readonly proven: number;
  /** Typed names that could not be assigned to any object. */
  readonly unassigned: readonly string[];
}

/**
 * Replays a history. Each `next` advances by one slice, and yields the time reached.
 * @param mark the hash of the original history. A replay that matches it needs no book.
 */
export function* replayHistory<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  until: Ms,
  mark?: HistoryMark,
): Generator<Ms, ReplayedHistory<Engine>> {
  const recorded = driver.book;
  if (mark !== undefined && mark.at <= until) {
    const engine = driver.open(undefined);
    yield* goTo(driver, engine, mark.at);
    if (engine.world.hash === mark.hash) {
      yield* goTo(driver, engine, until);
      return { engine, inputs: driver.inputs, book: undefined, unassigned: [] };
    }
  }
  let book: RecordedChoices = recorded ?? {};
  // If a typed name exists, all choices up to it match the original history.
  let proven = 0;
  for (let turn = 1; ; turn++) {
    const round: Round<Engine> = yield* playRound(driver, book, until, proven);
    const isFirst = turn === 1 && recorded === undefined && mark === undefined;
    if (round.more === undefined || turn === maxRounds) {
      const { engine, inputs, unassigned } = round;
      const isPlain = recorded === undefined && Object.keys(book).length === 0;
      return isPlain
        ? { engine, inputs, book: undefined, unassigned: [] }
        : { engine, inputs, book, unassigned };
    }
    if (isFirst && round.proven > 0) proven = round.proven;
    else book = { ...book, ...round.more };
  }
}

function* playRound<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  book: RecordedChoices,
  until: Ms,
  from: number,
): Generator<Ms, Round<Engine>> {
  const engine = driver.open(book);
  const { shard } = engine.world;
  const names = new NameAssignment(engine.observer.cluster, shard.choices, book);
  const adapter = new InputAdapter(engine);
  const isPlain = Object.keys(book).length === 0 && from === 0;
  const typed = inputsOf(driver.inputs).flatMap(({ at, input }) =>
    typedWords(input).map((word) => ({ at, word })),
  );
  const words = new Set(typed.map(({ word }) => word));
  const inputs = [...driver.inputs];
  let proven = from;
  let more: RecordedChoices | undefined;
  const unassigned: string[] = [];
  for (const [i, played] of driver.inputs.entries()) {
    if (isMove(played) || played.at > until) continue;
    const { at, input } = played;
    const mine = typedWords(input);
    if (!dependsOnHistory(played)) continue;
    yield* goTo(driver, engine, at - timeResolution);
    for (const word of mine) {
      const place = names.indexOf(word);
      if (place !== undefined) proven = Math.max(proven, place + 1);
      else if (!names.isInUse(word) && !isMistyped(word, at, typed)) {
        const found = names.choicesFor(word, from, (value) => words.has(value));
        if (found === undefined && stemOf(word) !== undefined) unassigned.push(word);
        more ??= found;
      }
    }
    // The first round runs to the end, since a name that is found later confirms earlier choices.
    if (more !== undefined && !isPlain) break;
    const adapted = adapter.adapt(input);
    if (adapted === input) continue;
    inputs[i] = { at, input: adapted };
    engine.setInputs(inputs);
  }
  if (more === undefined || isPlain) yield* goTo(driver, engine, until);
  engine.onEntry = undefined;
  return { engine, inputs, more, proven: isPlain ? proven : from, unassigned };
}

/** Advances an engine to `until`, and yields the time reached after each slice. */
export function* goTo<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  engine: Engine,
  until: Ms,
): Generator<Ms, void> {
  while (!driver.advance(engine, Math.max(until, engine.now))) yield engine.now;
}

/** Whether a word is a typo of another one that was typed more often, or as often but later. */
function isMistyped(word: string, at: Ms, typed: readonly TypedWord[]): boolean {
  const times = (one: string) => typed.filter((other) => other.word === one).length;
  return typed.some((other) => {
    if (!isTypo(word, other.word)) return false;
    const more = times(other.word) - times(word);
    return more > 0 || (more === 0 && other.at > at);
  });
}
