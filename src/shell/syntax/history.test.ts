import { expect, it } from 'vitest';
import { expandHistory } from './history.ts';

const history = [
  'kubectl get pods -o wide 2>&1 >out',
  'echo one "two 2" $(date +%s) /etc/app/web.yaml',
];

// The second column is what an interactive bash 5.2 prints.
it.each([
  ['x !$', 'x /etc/app/web.yaml'],
  ['x !^', 'x one'],
  ['x !*', 'x one "two 2" $(date +%s) /etc/app/web.yaml'],
  ['x !!:2', 'x "two 2"'],
  ['x !:3', 'x $(date +%s)'],
  ['x !:1-2', 'x one "two 2"'],
  ['x !:2*', 'x "two 2" $(date +%s) /etc/app/web.yaml'],
  ['x !:2-', 'x "two 2" $(date +%s)'],
  ['x !:-1', 'x echo one'],
  ['x !1:0', 'x kubectl'],
  ['x !-2:$', 'x out'],
  ['x !1:5', 'x 2>&1'],
  ['x !kub:2', 'x pods'],
  ['x !?pods?:1', 'x get'],
  ['sudo !!', 'sudo echo one "two 2" $(date +%s) /etc/app/web.yaml'],
  ['x !$:h', 'x /etc/app'],
  ['x !$:t', 'x web.yaml'],
  ['x !$:t:r', 'x web'],
  ['x !$:e', 'x .yaml'],
  ['x !$:h/b', 'x /etc/app/b'],
  ['x !$ !$.bak', 'x /etc/app/web.yaml /etc/app/web.yaml.bak'],
  ['x "!$"', 'x "/etc/app/web.yaml"'],
  ['x a/!^', 'x a/one'],
  ['x --file=!$', 'x --file=/etc/app/web.yaml'],
  ['x $(!!)', 'x $(echo one "two 2" $(date +%s) /etc/app/web.yaml)'],
  ['x host:!$', 'x host:/etc/app/web.yaml'],
  ["x \"it's\" !^ '!^'", "x \"it's\" one '!^'"],
  ['^one^1', 'echo 1 "two 2" $(date +%s) /etc/app/web.yaml'],
  ['^one^1^ more', 'echo 1 "two 2" $(date +%s) /etc/app/web.yaml more'],
  ['^one', 'echo  "two 2" $(date +%s) /etc/app/web.yaml'],
  ['^one^&&', 'echo oneone "two 2" $(date +%s) /etc/app/web.yaml'],
  ['!!:gs/e/E/', 'Echo onE "two 2" $(datE +%s) /Etc/app/wEb.yaml'],
  ['!!:s/two/2', 'echo one "2 2" $(date +%s) /etc/app/web.yaml'],
  ['!kub:p', 'kubectl get pods -o wide 2>&1 >out'],
  ['x !:9', 'bash: :9: bad word specifier'],
  ['x !nosuch', 'bash: !nosuch: event not found'],
  ['^zz^y', 'bash: :s^zz^y: substitution failed'],
  ['x !$:z', 'bash: z: unrecognized history modifier'],
])('expands %s as bash does', (line, expected) => {
  const result = expandHistory(line, history);
  expect(result && 'error' in result ? `bash: ${result.error}` : result?.text).toBe(expected);
});

it.each([
  'echo "hi!there" hi!! "!!! x" "done!"',
  'k get po -l app!=web -l "!tier"',
  'k get po -o jsonpath="{[?(@.a != 1)]}"',
  "echo ' !$' \\!$",
  '! true; [ ! -f x ]',
  'echo $! ${!name} [!a]* !(x)',
  '(( !$x ))',
  'x --password=S3cret!$',
  'sed "/x/!d"',
  'echo "#!/bin/sh"',
  'true # !!',
])('leaves %s unchanged', (line) => {
  expect(expandHistory(line, history)).toBeUndefined();
});

it('expands in a loop, but not in a here-document or in open single quotes', () => {
  const texts = ['for i in 1; do', 'cat <<EOF', "echo 'a"].map((pending) =>
    expandHistory('x !^', history, pending),
  );
  expect(texts).toEqual([{ text: 'x one', isOnlyPrinted: false }, undefined, undefined]);
});

it('does not run a line with :p', () => {
  expect(expandHistory('!^:p', history)).toEqual({ text: 'one', isOnlyPrinted: true });
});
