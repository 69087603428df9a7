/**
 * Compares sessions by their work: the inputs and the lesson's moves. Time that passes, a window
 * that changes its size and a new revision are not work. A stored session may be damaged.
 */
import type { SessionFile, TimedInput, Input } from '../../worker/protocol.ts';

const listOf = <Item>(list: readonly Item[] | undefined): readonly Item[] =>
  Array.isArray(list) ? list : [];

const inputsOf = (session: SessionFile): readonly TimedInput[] =>
  listOf(session?.inputs).filter((each) => !['resize', 'revision'].includes(each?.input?.type));

const partsOf = (session: SessionFile): readonly (readonly unknown[])[] => [
  [String(session?.version), session?.world, session?.seed, session?.lesson?.id],
  inputsOf(session),
  listOf(session?.lesson?.moves),
];

/** Whether a session has all the work of an earlier one, and perhaps more. */
export function continues(session: SessionFile, earlier: SessionFile): boolean {
  const parts = partsOf(earlier);
  const starts = partsOf(session).map((part, index) => part.slice(0, parts[index]?.length));
  return JSON.stringify(starts) === JSON.stringify(parts);
}

/** Returns a text that is the same for two sessions with the same work. */
export const workOf = (session: SessionFile): string => JSON.stringify(partsOf(session));

export const isSameWork = (a: SessionFile, b: SessionFile): boolean => workOf(a) === workOf(b);

/** Whether the learner has done anything. A lesson's setup does not count. */
export function hasWork(session: SessionFile): boolean {
  const moves = listOf(session?.lesson?.moves);
  const start = moves.find((each) => each?.move?.do === 'begin');
  return (
    listOf(session?.branches).length > 0 ||
    moves.at(-1) !== start ||
    moves.some((each) => each?.move?.do === 'restore') ||
    inputsOf(session).some((each) => each?.at > (start?.at ?? -1))
  );
}

export function lastCommand(session: SessionFile): string | undefined {
  const lines = inputsOf(session).map((each) => each?.input?.type === 'line' && each.input.text);
  return lines.findLast((text): text is string => typeof text === 'string' && text.trim() !== '');
}

export const hasInput = ({ inputs }: SessionFile, wanted: Input): boolean =>
  inputs.some(({ input }) => JSON.stringify(input) === JSON.stringify(wanted));
