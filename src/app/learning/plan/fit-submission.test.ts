import { expect, it } from 'vitest';
import { maxSubmissionBytes, maxSubmittedWork } from '../../../worker/for-plans.ts';
import { fitSubmission } from './fit-submission.ts';

const head = { format: 'kubarium-submission', version: 1, name: '李' };
const pieceOf = (content) => ({ text: JSON.stringify(content) });

it('leaves out the largest result of a submission that has too many bytes, and keeps the order', () => {
  const large = pieceOf('汉'.repeat(maxSubmissionBytes / 4));
  const medium = pieceOf('m'.repeat(maxSubmissionBytes / 4));
  const { text, leftOut } = fitSubmission(head, [medium, large, pieceOf('s')]);
  expect(leftOut.map((piece) => piece === large)).toEqual([true]);
  expect(JSON.parse(text).work.map((content) => content[0])).toEqual(['m', 's']);
});

it('has no more results than the reader accepts', () => {
  const pieces = Array.from({ length: maxSubmittedWork + 2 }, (_, index) => pieceOf(index));
  const { text, leftOut } = fitSubmission(head, pieces);
  expect([JSON.parse(text).work.length, leftOut.length]).toEqual([maxSubmittedWork, 2]);
});
