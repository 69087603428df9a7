/**
 * Recognizes a session that is a copy of another. Two learners may type the same commands, but not
 * at the same times.
 */
import type { SessionFile } from '../../session/session-file.ts';

/** The times at which a learner entered each command line. */
export type TypedLines = ReadonlyMap<string, readonly number[]>;

/** Only so many lines are compared, to limit the time that a huge file takes. */
const maxLines = 500;

export function typedLinesOf({ inputs }: SessionFile): TypedLines {
  const lines = new Map<string, number[]>();
  const typed = inputs.flatMap(({ at, input }) =>
    input.type === 'line' ? [{ at, text: input.text.trim() }] : [],
  );
  for (const { at, text } of typed.slice(0, maxLines)) {
    if (text !== '') lines.set(text, [...(lines.get(text) ?? []), at]);
  }
  return lines;
}

/** Whether most lines of the shorter session are in the other, at nearly the same time. */
export function isCopy(one: TypedLines, other: TypedLines): boolean {
  const [shorter, longer] = countOf(one) <= countOf(other) ? [one, other] : [other, one];
  const count = countOf(shorter);
  // In a class, one or two commands can fall into the same half second by chance.
  const toleranceMs = count < 4 ? 2 : 500;
  const matches = [...shorter].flatMap(([text, times]) =>
    times.filter((at) => longer.get(text)?.some((then) => Math.abs(then - at) <= toleranceMs)),
  );
  return count > 0 && matches.length >= 0.75 * count;
}

const countOf = (lines: TypedLines): number =>
  [...lines.values()].reduce((sum, times) => sum + times.length, 0);
