import { allowsHolds } from '../lib/holds.ts';
import type { SessionFile } from '../session/session-file.ts';
import { type Input, isHoldInput, type TimedInput } from '../world/inputs/input.ts';
import type { Lesson } from './lesson.ts';

/** Whether an input is a hold in work that earns a mark. A replay skips it, since a file may be edited. */
export const isIgnoredHold = (input: Input, lesson: Pick<Lesson, 'kind'> | undefined): boolean =>
  lesson !== undefined && isHoldInput(input) && !allowsHolds(lesson);

export function withoutIgnoredHolds(
  session: SessionFile,
  lesson: Pick<Lesson, 'kind'> | undefined,
): SessionFile {
  const clean = <Branch extends { readonly inputs: readonly TimedInput[] }>(
    branch: Branch,
  ): Branch => ({
    ...branch,
    inputs: branch.inputs.filter(({ input }) => !isIgnoredHold(input, lesson)),
  });
  return { ...clean(session), ...(session.branches && { branches: session.branches.map(clean) }) };
}
