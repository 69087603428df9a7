import { expect, it } from 'vitest';
import { fillGaps, parseGaps, withBlankGaps } from './gaps.ts';

it.each([
  ['kubectl get pods', 'kubectl get pods', 'kubectl get pods'],
  ['kubectl {?get} pods', 'kubectl get pods', 'kubectl ____ pods'],
  ['{?ls} {home} {?-l -a}', 'ls {home} -l -a', '____ {home} ____'],
  ['echo ${A:?} {.a[?(@.b)]}', 'echo ${A:?} {.a[?(@.b)]}', 'echo ${A:?} {.a[?(@.b)]}'],
])('%s is played whole, and shown with blanks', (text, command, shown) => {
  const block = parseGaps(text);
  expect([block.command, withBlankGaps(block)]).toEqual([command, shown]);
});

it.each([
  ['kubectl {?get pods', /must end/],
  ['kubectl delete pod {?{stray}}', /cannot contain braces/],
  ['kubectl {? } pods', /write the answer/],
])('%s is refused', (text, cause) => expect(parseGaps(text)).toMatch(cause));

it('fills in the entries without the spaces around them', () =>
  expect(fillGaps(['kubectl scale --replicas=', ' ', ''], [' 4 ', 'rs/web'])).toBe(
    'kubectl scale --replicas=4 rs/web',
  ));
