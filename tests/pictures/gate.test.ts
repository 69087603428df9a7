/** Gate G19, on variations of the lesson that `lesson new` creates. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { timedCheck } from '../../src/cli/lesson/timed-check.ts';

const root = mkdtempSync(join(tmpdir(), 'subjects-'));
afterAll(() => rmSync(root, { recursive: true }));

async function check(
  edit: (yaml: string) => string,
): Promise<Record<'problems' | 'warnings', string[]>> {
  mkdirSync(join(root, 'mine'), { recursive: true });
  for (const [name, text] of Object.entries(templateFiles('mine')))
    writeFileSync(
      join(root, 'mine', name),
      name === 'lesson.yaml' ? edit(text.replace(/^  with-the-file:[^]*/m, '')) : text,
    );
  const { problems, warnings = [] } = await timedCheck(root, 'mine', {
    seeds: 0,
    hasMutants: false,
    usesCache: false,
  });
  return {
    problems: problems.map(({ gate, cause }) => `${gate} ${cause}`),
    warnings: warnings.map(({ cause }) => cause).filter((cause) => cause.includes('G19')),
  };
}

const withSubject =
  (subject: string, more = '') =>
  (yaml: string): string =>
    yaml.replace(/subject: .*/, `subject: ${subject}`) + more;

it('passes the template', async () => {
  expect(await check((yaml) => yaml)).toEqual({ problems: [], warnings: [] });
});

it('reports a missing subject, and numbers that do not match', async () => {
  expect(await check(withSubject('{of: deploy/wbe, numbers: [deleted]}'))).toMatchInlineSnapshot(`
    {
      "problems": [
        "G19 step "one-more": "deploy/wbe" never exists in the first solution (or waive: {G19 subject one-more: why})",
        "G19 step "one-more": the picture is empty before the action; add an object to "of", or an "outline" to a goal (or waive: {G19 subject one-more: why})",
        "G19 step "one-more": the picture is empty after the action; add an object to "of", or an "outline" to a goal (or waive: {G19 subject one-more: why})",
        "G19 step "one-more": the moment "deleted" does not happen in the first solution (or waive: {G19 numbers one-more: why})",
        "G19 step "one-more": "numbers" has 1, but the numbered list of "done" in en.md has 2 (or waive: {G19 numbers one-more: why})",
        "G19 step "one-more": "numbers" has 1, but the numbered list of "done" in zh-CN.md has 2 (or waive: {G19 numbers one-more: why})",
      ],
      "warnings": [],
    }
  `);
});

it('reports named objects that do not fit', async () => {
  const pods = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map(
    (name) => `pod/${name}-control-plane -n kube-system`,
  );
  const { problems } = await check(
    withSubject(
      `{of: [${pods.join()}], fields: [summary, labels, address, node, spec.volumes], beside: browser}`,
    ),
  );
  expect(problems).toContainEqual(expect.stringContaining('has no room for pod/'));
});

it('reports a picture that is too small, and applies waivers', async () => {
  const selector = Array.from({ length: 4 }, (_, i) => `a-label-with-a-very-long-key-${i}=value`);
  const subject = `{show: labels, of: [pods, pod/none], selector: '${selector.join()}', beside: browser}`;
  const waive = 'waive: {G19 subject one-more: Optional., G19 numbers one-more: Unused.}';
  expect(await check(withSubject(subject, waive))).toMatchInlineSnapshot(`
    {
      "problems": [],
      "warnings": [
        "the waiver "G19 numbers one-more" is unused: remove it",
      ],
    }
  `);
});
