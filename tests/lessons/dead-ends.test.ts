/** Gate G17, the note about a deleted object, and a stored result that used a working cluster. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import { checkLesson } from '../../src/lesson/check/check.ts';
import { missingObjects } from '../../src/lesson/missing-objects.ts';
import { moduleOf, solutionsOf } from '../../src/lesson/page-parts.ts';
import { createMarker } from '../../src/worker/sessions/marker.ts';
import { quickGates } from './check-options.ts';
import { type Changes, sample, sampleWithChanges } from './fixture.ts';

const slow = { timeout: 120_000 };
const volumes = loadLesson('lessons', 'persistent-volumes');

describe('G17', slow, () => {
  const check = (changes: Changes) =>
    checkLesson(sampleWithChanges('lesson.yaml', changes).read, sample, {
      ...quickGates,
      isRestoreOnly: true,
    }).problems;

  it('passes the sample', () => expect(check([])).toEqual([]));

  it.each([
    ['app=shop --overwrite', 'app=shop', 'the solution does not solve it on a working cluster'],
    [
      'delete pod {walker}',
      'get pod {walker}',
      'Show me does not solve it with solution "by-patch"',
    ],
    ["cel: '!pods.exists", "cel: 'pods.exists", 'no solution builds a working cluster'],
  ])('fails if %s becomes %s', (old, by, cause) => {
    expect(check([[old, by]])).toMatchObject([
      { gate: 'G17', cause: expect.stringContaining(`step "take-it-back": ${cause}`) },
    ]);
  });
});

describe('a deleted object', () => {
  function isReported(kind: string, name: string, step: string, command = 'ls'): boolean {
    const deleted = [{ kind, name, step: 'create-a-volume' }];
    const view = { id: '', steps: [], goals: [], hints: [], advice: [], names: {}, step, deleted };
    const solutions = [...solutionsOf(volumes), { [step]: [{ command }] }];
    return missingObjects(view, moduleOf(volumes), solutions).length > 0;
  }
  const claim = 'PersistentVolumeClaim';

  it('is reported only in a step that uses it', () => {
    expect(isReported(claim, 'notes', 'second-claim')).toBe(true);
    expect(isReported(claim, 'photos', 'mount-the-claim')).toBe(false);
    expect(isReported('Deployment', 'notes', 'second-claim')).toBe(false);
  });

  it.each(['pvc notes', 'pvc --all', '-f claim.yaml'])(
    'is not reported if a solution deletes %s',
    (what) => {
      expect(isReported(claim, 'notes', 'second-claim', `kubectl delete ${what}`)).toBe(false);
    },
  );

  it('is not reported after a setup that would have deleted it', () => {
    expect(isReported(claim, 'shop', 'your-turn')).toBe(false);
  });
});

// The page saved this file. Its fourth step starts from a working cluster. Never record it again.
describe('a stored result with a working cluster', slow, () => {
  const text = readFileSync('tests/fixtures/working-cluster-result.json', 'utf8');

  it.each([
    ['as it was saved', text],
    ['if the hashes of its histories differ', text.replaceAll('"hash":"', '"hash":"0')],
  ])('has the full mark %s', (_, stored) => {
    const { mark } = createMarker(descriptions).verify('', stored, { lesson: volumes.lesson });
    expect(mark).toMatchObject({ solved: 5, comparison: { stored: 5, differences: [] } });
    expect([...mark.guesses.keys()]).toEqual(['what-the-new-pod-finds', 'is-there-room']);
  });
});
