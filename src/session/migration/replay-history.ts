/**
 * Plays a history that another program may have begun. Its chance may have given other names; what
 * was typed then still needs those. So the history is played; where no object has a typed name, a book
 * of choices assigns it to one, and the history is played once more.
 */
import { type RecordedChoices, type Ms, timeResolution } from '../../kernel/index.ts';
import { inputsOf, isMove, type TimelineEntry } from '../timeline-entry.ts';
import type { Mark } from '../session-file.ts';
import { InputAdapter } from './input-adapter.ts';
import { NameAssignment } from './name-assignment.ts';
import { dependsOnHistory } from './depends-on-history.ts';
import { isTypo, stemOf, typedWords } from './typed-words.ts';
import type { ReplayDriver, ReplayEngine } from './replay-engine.ts';

/** More often than this no history is played: what is missing then stays missing. */
const mostRounds = 40;

export interface ReplayedHistory<Engine> {
  /** It has come to the end. */
  readonly engine: Engine;
  /** As they are given in this world: what programs had read is other than it was. */
  readonly inputs: readonly TimelineEntry[];
  /** The choices of the other program; undefined: this one makes the same by itself. */
  readonly book: RecordedChoices | undefined;
  /** Names that were typed and that no object could get, although others did. */
  readonly unassigned: readonly string[];
}

/** A word that was typed and could have been given by chance. */
interface Typed {
  readonly at: Ms;
  readonly word: string;
}

interface Round<Engine> {
  readonly engine: Engine;
  readonly inputs: readonly TimelineEntry[];
  /** What the book must say, too; then the round has ended there. */
  readonly more: RecordedChoices | undefined;
  /** So many choices were those of the first time. */
  readonly proven: number;
  /** Typed names that no object could get. */
  readonly unassigned: readonly string[];
}

/**
 * Each `next` goes on for as long as its limits allow, and gives the moment that it has come to.
 * @param mark the hash of the history as it was: who reaches it needs no book.
 */
export function* replayHistory<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  until: Ms,
  mark?: Mark,
): Generator<Ms, ReplayedHistory<Engine>> {
  const kept = driver.book;
  if (mark !== undefined && mark.at <= until) {
    const engine = driver.open(undefined);
    yield* goTo(driver, engine, mark.at);
    if (engine.world.hash === mark.hash) {
      yield* goTo(driver, engine, until);
      return { engine, inputs: driver.inputs, book: undefined, unassigned: [] };
    }
  }
  let book: RecordedChoices = kept ?? {};
  // Whoever finds the names that were typed has had the same chance up to there.
  let proven = 0;
  for (let turn = 1; ; turn++) {
    const round: Round<Engine> = yield* play(driver, book, until, proven);
    const isFirst = turn === 1 && kept === undefined && mark === undefined;
    if (round.more === undefined || turn === mostRounds) {
      const { engine, inputs, unassigned } = round;
      const isPlain = kept === undefined && Object.keys(book).length === 0;
      return isPlain
        ? { engine, inputs, book: undefined, unassigned: [] }
        : { engine, inputs, book, unassigned };
    }
    if (isFirst && round.proven > 0) proven = round.proven;
    else book = { ...book, ...round.more };
  }
}

function* play<Engine extends ReplayEngine>(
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
    // The first time it is played to its end: names that are found later prove what came before.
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

function* goTo<Engine extends ReplayEngine>(
  driver: ReplayDriver<Engine>,
  engine: Engine,
  until: Ms,
): Generator<Ms, void> {
  while (!driver.advance(engine, Math.max(until, engine.now))) yield engine.now;
}

/** Of two words that differ in a letter the one is right that was typed more often, or last. */
function isMistyped(word: string, at: Ms, typed: readonly Typed[]): boolean {
  const times = (one: string) => typed.filter((other) => other.word === one).length;
  return typed.some((other) => {
    if (!isTypo(word, other.word)) return false;
    const more = times(other.word) - times(word);
    return more > 0 || (more === 0 && other.at > at);
  });
}
