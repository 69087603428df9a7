/** Gate G19, on variations of the lesson that `lesson new` creates. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { timedCheck } from '../../src/cli/lesson/timed-check.ts';
import { checkSubjects } from '../../src/cli/lesson/subjects/check-subjects.ts';
import type { CheckOutcome } from '../../src/lesson/check/findings.ts';
import type { PictureSubject } from '../../src/lesson/lesson.ts';
import type { LessonSource } from '../../src/lesson/read/index.ts';
import { box, space } from '../../src/lib/picture/items.ts';
import { smallLesson } from '../lessons/small-lesson.ts';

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
  (subject: string) =>
  (yaml: string): string =>
    yaml.replace(/subject: .*/, `subject: ${subject}`);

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
        "G19 step "one-more": the moment "deleted" does not happen in the first solution, or happens before an earlier one of "numbers" (or waive: {G19 numbers one-more: why})",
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
  expect(problems).toContainEqual(expect.stringContaining('has no room for all of pod/'));
});

/** Checks a step whose picture is one box of 800 px. */
function checkWidePicture(keys: string, lessonKeys?: Record<string, string>): CheckOutcome {
  const source = smallLesson([`goals: [{id: g, cel: 'size(pods) > 0'}], ${keys}`], lessonKeys);
  const [step] = source.lesson.steps;
  const picture = {
    title: '',
    moments: [],
    root: box('card', [space({ width: 800 })]),
    links: [],
  };
  const played = {
    step,
    subject: step.subject as PictureSubject,
    before: picture,
    during: picture,
    after: picture,
    picks: {},
    missing: [],
    named: new Map(),
  };
  return checkSubjects(source as unknown as LessonSource, [played], { isOwn: true });
}

it('reports a picture that is too small beside the editor, and only warns if nobody declared it', () => {
  const findings = ['before', 'after'].map((time) => ({
    cause: expect.stringContaining(`too small to read ${time}`),
  }));
  expect(checkWidePicture('subject: {of: pods}')).toEqual({ problems: [] });
  expect(checkWidePicture('subject: {of: pods}, open: a.yaml').problems).toMatchObject(findings);
  expect(checkWidePicture('open: a.yaml')).toMatchObject({ problems: [], warnings: findings });
});

it('applies waivers, and reports an unused one', () => {
  const waive =
    '{G19 size s0: For a projector., G19 numbers s0: Unused., G4 s0/other: Not of this gate.}';
  expect(checkWidePicture('subject: {of: pods, beside: browser}', { waive })).toMatchObject({
    problems: [],
    warnings: [{ cause: 'the waiver "G19 numbers s0" is unused: remove it' }],
  });
});
