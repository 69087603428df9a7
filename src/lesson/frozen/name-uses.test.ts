import { expect, test } from 'vitest';
import { renameInExpression } from './name-uses.ts';

test.each([
  ['web.spec == start.web.spec', 'X.spec == start.X.spec'],
  ['start["web"] == start.?web', 'start["X"] == start.?X'],
  ['deploy.web == deploy["web"] && a.start.web && webs', null],
  [String.raw`"\" web" + 'web' + r"\" + web`, String.raw`"\" web" + 'web' + r"\" + X`],
  ["web(web) // it's web\n&& web == 'a'", "web(X) // it's web\n&& X == 'a'"],
  ['pods.all(web, web.spec)', 'pods.all(X, X.spec)'],
])('renames only the variable in %s', (expression, renamed) => {
  expect(renameInExpression(expression, (name) => (name === 'web' ? 'X' : name))).toBe(
    renamed ?? expression,
  );
});
