/** Keeps a submission within the limits of the teacher's reader. */
import {
  maxSubmissionBytes,
  maxSubmittedWork,
  type Submission,
} from '../../../worker/for-plans.ts';

export interface Piece {
  /** The text of a result file or of an exam's file. */
  readonly text: string;
}

/** Returns the submission's text, and the pieces that it lacks. The largest are left out first. */
export function fitSubmission<Part extends Piece>(
  head: Omit<Submission, 'work'>,
  pieces: readonly Part[],
): { text: string; leftOut: Part[] } {
  const textOf = (kept: readonly Part[]): string =>
    `${JSON.stringify(head).slice(0, -1)},"work":[${kept.map(({ text }) => text).join()}]}`;
  const sizeOf = (text: string): number => new TextEncoder().encode(text).length;
  const sized = pieces.map((piece) => ({ piece, size: sizeOf(piece.text) + 1 }));
  let room = maxSubmissionBytes - sizeOf(textOf([]));
  const kept = new Set<Part>();
  for (const { piece, size } of sized.toSorted((a, b) => a.size - b.size)) {
    room -= size;
    if (room >= 0 && kept.size < maxSubmittedWork) kept.add(piece);
  }
  return {
    text: textOf(pieces.filter((piece) => kept.has(piece))),
    leftOut: pieces.filter((piece) => !kept.has(piece)),
  };
}
