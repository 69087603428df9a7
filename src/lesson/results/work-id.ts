/** Recognizes one piece of work in several files. */
import { base32Digest } from '../../lib/hashes/sha256.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { ExamFile } from '../exam/exam-file.ts';
import { resultOf } from './result.ts';

/** The page enters these by itself, also while the learner does nothing. */
const automaticInputs: ReadonlySet<string> = new Set(['resize', 'revision', 'goal-request']);

export const actionsIn = (inputs: SessionFile['inputs']): SessionFile['inputs'] =>
  inputs.filter(({ input }) => !automaticInputs.has(input.type));

const historyOf = ({ world, seed, epoch, inputs, lesson }: SessionFile): unknown[] => [
  ...[world, seed, epoch],
  ...[actionsIn(inputs), lesson],
];

/**
 * Returns a digest of the actions, the answers and the mark that they claim. Names, idle time, saved states
 * and a result's date do not change it. Waiting can earn points, so without a claim its length counts.
 */
export function workIdOf(file: SessionFile | ExamFile): string {
  return base32Digest(JSON.stringify(partsOf(file)));
}

function partsOf(file: SessionFile | ExamFile): unknown[] {
  if (file.format === 'kubarium-exam') {
    // An attempt is handed in once, so its time tells it from another with the same answers.
    const { exam, seed, at, paper, answers, isPractice, sessions } = file;
    const tasks = Object.entries(sessions).map(([id, each]) => [id, historyOf(each), each.until]);
    return [exam, seed, at, paper, answers, isPractice, tasks];
  }
  const result = resultOf(file);
  const claim = result && [result.reached, result.grade, result.edition, result.help];
  return [historyOf(file), claim ?? file.until];
}
