/** Chooses the tests that differ from run to run: the turn of slow checks, and the sample. */
import { whole } from './shares.mjs';
import { chooseTurn } from './turns.mjs';

/** So many samples together have all tests of the full run. */
export const sampleCount = 3;

/**
 * Returns the selection of a commit. Throws if `TURN` or `SAMPLE` has an unknown value.
 * @param {string} commit the first digits of its hash, or an empty string.
 * @param {{ TURN?: string, SAMPLE?: string }} env without `SAMPLE`, no test is left out.
 */
export const selectTests = (commit, { TURN, SAMPLE }) => ({
  turn: chooseTurn(commit, TURN),
  sample: SAMPLE ? chooseSample(commit, SAMPLE) : whole,
});

/** @returns {import('./shares.mjs').Share} */
function chooseSample(commit, name) {
  const number = name === 'commit' ? (parseInt(commit || '0', 16) % sampleCount) + 1 : Number(name);
  if (Number.isInteger(number) && number >= 1 && number <= sampleCount)
    return { number, count: sampleCount };
  throw new Error(`SAMPLE must be "commit" or a number from 1 to ${sampleCount}, not "${name}".`);
}
