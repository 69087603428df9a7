/**
 * Recognizes a session that is a copy of another. Two learners may type the same commands, but not
 * at the same times.
 */
import type { SessionFile } from '../../session/session-file.ts';
import { ownInputs } from '../../session/own-work.ts';

/** The times at which a learner entered each command line. */
export type TypedLines = ReadonlyMap<string, readonly number[]>;

/** Only so many lines are compared, to limit the time that a huge file takes. */
const maxLines = 500;

export function typedLinesOf(session: SessionFile): TypedLines {
  const lines = new Map<string, number[]>();
  const typed = ownInputs(session).flatMap(({ at, input }) =>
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

/** Groups the files that have the same history. A history does not show which is the original. */
export class CopyGroups<File> {
  private readonly seen: { file: File; lesson: string; lines: TypedLines }[] = [];
  private readonly groups = new Map<File, readonly File[]>();

  add(file: File, lesson: string, lines: TypedLines): void {
    const matches = this.seen.filter((one) => one.lesson === lesson && isCopy(one.lines, lines));
    this.seen.push({ file, lesson, lines });
    const joined = new Set(matches.map((one) => this.groupOf(one.file)));
    const group = [...[...joined].flat(), file];
    for (const member of group) this.groups.set(member, group);
  }

  /** Returns a file and all its copies, in the same order for each of them. */
  groupOf(file: File): readonly File[] {
    return this.groups.get(file) ?? [file];
  }
}

const countOf = (lines: TypedLines): number =>
  [...lines.values()].reduce((sum, times) => sum + times.length, 0);
