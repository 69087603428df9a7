/** The recorded order of each released question's options. A stored answer is an option's position. */
import { fnv1a } from '../../src/kernel/fnv.ts';
import type { Question } from '../../src/lesson/exam/exam.ts';
import { plainText } from '../../src/lesson/plain-text.ts';

/** Each line has a question's id and its digests. */
export const optionsFile = 'tests/fixtures/question-options.txt';

export const optionDigests = ({ options }: Question): string[] =>
  options.map(({ text }) => fnv1a(plainText(text.en)).toString(36));
