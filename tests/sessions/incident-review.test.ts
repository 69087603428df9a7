/** A review is not stored, but replayed. Its facts must stay, while its wording may change. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeAnswers } from '../../src/app/locales/describe-review.ts';
import { messages } from '../../src/app/locales/en/repair-review.ts';
import { descriptions } from '../../src/cli/descriptions.ts';
import { moduleOf, solutionsOf } from '../../src/lesson/page-parts.ts';
import { reviewSession } from '../../src/worker/sessions/review-session.ts';
import { readResult, readSource } from '../../tools/sessions/solved-results.ts';

const name = '681b9d90/formats/incident';
const objectsIn = (text: string) => text.match(/\b[A-Z]\w+\/[\w-]+/g);

test('the review of an incident of 1.1.0 has the facts that it had then', () => {
  const recorded = readFileSync(join(import.meta.dirname, `${name}.review.txt`), 'utf8');
  const session = readResult(`${name}.result`);
  const source = readSource(session.lesson.id);
  const reviewed = { module: moduleOf(source), solutions: solutionsOf(source) };
  const review = reviewSession(session, reviewed, descriptions);
  expect(review).toMatchObject({
    verdict: 'not-lasting',
    sideEffects: [{ rule: 'cordoned' }],
    differences: [{ is: 'added' }, { is: 'changed', path: 'spec.unschedulable', actual: 'true' }],
  });
  const answers = describeAnswers(review, messages);
  const lines = answers.flatMap((answer) => answer.lines);
  expect(answers.slice(0, 3).map(({ answer }) => answer)).toEqual(recorded.match(/(?<=\? )\w+/g));
  expect(objectsIn(lines.map(({ text }) => text).join(' '))).toEqual(objectsIn(recorded));
  expect(lines.filter(({ goal }) => goal)).toHaveLength(recorded.match(/^No longer/gm).length);
});
