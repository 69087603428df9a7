/** Compares a branch's inputs with those that a test has copied. */
import type { ListedInput } from '../../../worker/protocol.ts';

type Listed = Pick<ListedInput, 'at' | 'what' | 'isReadOnly'>;

/** Returns the inputs that only the first list has, without those that only read. */
export function changesIn(inputs: readonly Listed[], others: readonly Listed[]): Listed[] {
  const keyOf = ({ at, what }: Listed): string => `${at} ${what}`;
  const known = new Set(others.map(keyOf));
  return inputs.filter((input) => !input.isReadOnly && !known.has(keyOf(input)));
}

/** Whether each command has been entered. A long input is listed only by its start. */
export const includesCommands = (inputs: readonly Listed[], commands: readonly string[]): boolean =>
  commands.every((command) =>
    inputs.some(({ what }) => what !== '' && command.trim().startsWith(what)),
  );
