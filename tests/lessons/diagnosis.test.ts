/** The diagnosis names each challenge's planted cause or none, and is silent after every repair. */
import { expect, test } from 'vitest';
import { LessonFolder, readerOf } from '../../src/cli/lesson/folder.ts';
import { HelpedLearner } from '../../src/cli/lesson/messages/helped-learner.ts';
import { type LessonSource, readLesson } from '../../src/lesson/read/index.ts';
import { diagnose } from '../../src/views/diagnosis/diagnose.ts';
import type { RootCause } from '../../src/views/diagnosis/diagnosis.ts';
import type { ObservedWorld } from '../../src/views/observed-world.ts';
import { plantedCauses } from './planted-causes.ts';

const ids = new LessonFolder('lessons').ids('challenges');
const step = 'mend';

/** In these challenges, the last cause, such as a finalizer, a probe or a disk, is named only after some seconds. */
const lastCauseComesLater = [
  'a-long-goodbye',
  'new-version-never-starts',
  'no-morning-person',
  'pending-beside-empty-nodes',
  'password-rejected',
  'still-here',
];

/** Returns the diagnoses, without the remarks on the size of a node pool in which nothing is stuck. */
const faultsIn = async (world: ObservedWorld): Promise<RootCause[]> =>
  (await diagnose(world)).filter(
    ({ cause }) =>
      cause.is !== 'scaleDownVerdict' ||
      !/^(AtMinimum|AutoscalingOff|Unneeded)$/.test(cause.verdict),
  );

/** Returns the known causes in order, each with the object that has it. */
const namedCauses = async (world: ObservedWorld): Promise<object[]> =>
  (await faultsIn(world))
    .filter(({ cause }) => cause.is !== 'unknown')
    .map(({ cause, chain }) => ({ ...cause, at: `${chain.at(-1)?.kind} ${chain.at(-1)?.name}` }));

test('every challenge has a row', () => {
  expect(Object.keys(plantedCauses).toSorted()).toEqual(ids.toSorted());
});

test.each(ids)('%s', async (id) => {
  const source = readLesson(readerOf('lessons'), id).value as LessonSource;
  const { proofs } = source;
  const expected = (plantedCauses[id] ?? []).map(({ at, ...cause }) => ({
    ...cause,
    at: expect.stringMatching(`^${at}$`),
  }));
  for (const [number, [name, repair]] of Object.entries(proofs.solutions).entries()) {
    const learner = new HelpedLearner(source);
    const world = learner.observed;
    expect(learner.setUp()).toBe(true);
    learner.begin(step);
    if (number === 0) {
      const atStart = lastCauseComesLater.includes(id) ? expected.slice(0, -1) : expected;
      expect.soft(await namedCauses(world), 'at the start').toMatchObject(atStart);
      learner.wait(60_000);
      expect.soft(await namedCauses(world), 'after a minute').toMatchObject(expected);
      learner.do({ command: 'touch notes.txt; sleep 5' });
      const unasked = await learner.read();
      expect.soft(unasked?.diagnosis ?? unasked?.finding?.subject, 'unasked').toBeUndefined();
      expect.soft(unasked?.is, 'a challenge does not heal by waiting').not.toBe('progress');
      let asked = await learner.findCause();
      // A cause that may be intended comes after the comparison with a solution.
      if (asked?.is === 'unlike-solution' && (await faultsIn(world))[0]?.mayBeIntended)
        asked = await learner.findCause([asked.id]);
      expect
        .soft(asked?.diagnosis?.cause.is ?? 'unknown', 'on request')
        .toBe(expected[0]?.is ?? 'unknown');
    }
    learner.act(repair[step] ?? []);
    expect(
      learner.until(() => learner.isSolved, proofs.waits[step] ?? 0),
      name,
    ).toBe(true);
    expect.soft(await faultsIn(world), `after ${name}`).toEqual([]);
  }
});
