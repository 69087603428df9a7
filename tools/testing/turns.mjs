/** Divides the slow checks into turns, and chooses the turn of a full run. */
import { slowChecks } from './slow-checks.mjs';

export const turns = slowChecks.flatMap(({ name, turns: count, steps }) =>
  Array.from({ length: count }, (_, index) => ({
    name: `${name}-${index + 1}`,
    steps: () => steps({ number: index + 1, count }),
  })),
);

/**
 * Returns the turn with a name, or else that of a commit. Throws if the name is unknown.
 * @param {string} commit the first digits of its hash, which a shallow clone also knows. If it is
 * empty, the first turn runs.
 */
export function chooseTurn(commit, name) {
  if (!name) return turns[parseInt(commit || '0', 16) % turns.length];
  const turn = turns.find((each) => each.name === name);
  if (turn !== undefined) return turn;
  const names = turns.map((each) => each.name).join(', ');
  throw new Error(`Unknown TURN "${name}". The turns are: ${names}.`);
}
