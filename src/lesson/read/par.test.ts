import { expect, it } from 'vitest';
import { parOf } from './par.ts';

it.each([
  ['kubectl get service web -o yaml | sed s/8080/80/ | kubectl replace -f -', 1],
  ['ssh worker-1 "cat a > /etc/b"', 1],
  ['./deploy.sh', 1],
  ['kubectl -n shop get pods | grep -E "a|b" > pods.txt', 0],
  ['cat > web.yaml <<END\nkind: Pod\nEND', 0],
])('`%s` has a par of %i', (command, step) => {
  expect(parOf({ solutions: { one: { step: [{ command }] } } })).toEqual({ step });
});
