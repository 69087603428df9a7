/** Checks the inputs of one replay for names, uids and versions that only the original history had. */
import type { Ms, RecordedChoices } from '../../kernel/index.ts';
import type { Input, TimedInput } from '../../world/inputs/input.ts';
import { inputsOf, type TimelineEntry } from '../timeline-entry.ts';
import { InputAdapter } from './input-adapter.ts';
import { NameAssignment } from './name-assignment.ts';
import type { ReplayEngine } from './replay-engine.ts';
import { isTypo, stemOf, type TypedWord, typedWords } from './typed-words.ts';

export class InputChecks {
  /** Choices that would give the first missing name to an object. */
  more: RecordedChoices | undefined;
  /** The number of choices known to match the original history. */
  proven: number;
  /** Typed names that could not be assigned to any object. */
  readonly unassigned: TypedWord[] = [];
  private readonly from: number;
  private readonly names: NameAssignment;
  private readonly adapter: InputAdapter;
  private readonly typed: readonly TypedWord[];
  private readonly words: ReadonlySet<string>;

  /**
   * @param engine an engine at time 0. Its `onEntry` is taken over.
   * @param from the index of the first choice that may differ from the original history.
   */
  constructor(
    engine: ReplayEngine,
    inputs: readonly TimelineEntry[],
    book: RecordedChoices,
    from = 0,
  ) {
    this.from = from;
    this.proven = from;
    this.names = new NameAssignment(engine.observer.cluster, engine.world.shard.choices, book);
    this.adapter = new InputAdapter(engine);
    this.typed = inputsOf(inputs).flatMap(({ at, input }) =>
      typedWords(input).map((word) => ({ at, word })),
    );
    this.words = new Set(this.typed.map(({ word }) => word));
  }

  /** Checks an input that is about to run. Returns it adapted, or the same object if it fits. */
  check({ at, input }: TimedInput): Input {
    const { names } = this;
    for (const word of typedWords(input)) {
      const place = names.indexOf(word);
      if (place !== undefined) this.proven = Math.max(this.proven, place + 1);
      else if (!names.isInUse(word) && !isMistyped(word, at, this.typed)) {
        const found = names.choicesFor(word, this.from, (value) => this.words.has(value));
        if (found === undefined && stemOf(word) !== undefined) this.unassigned.push({ at, word });
        this.more ??= found;
      }
    }
    return this.adapter.adapt(input);
  }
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
