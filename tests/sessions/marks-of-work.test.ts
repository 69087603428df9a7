/** With the files of a term in 1.2.0: neither a later command nor a rewording changes a mark. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { findRewording, rewordSession } from '../../src/lesson/assignment/rewording.ts';
import { answerDigest } from '../../src/lesson/read/answer-digest.ts';
import { latenessOf } from '../../src/lesson/plan/lateness.ts';
import type { LessonModule } from '../../src/lesson/course.ts';
import { unpack } from '../../src/lesson/pack.ts';
import { markOf } from '../../src/lesson/results/marks.ts';
import type { ResultFile } from '../../src/lesson/results/result.ts';
import { replayResult } from '../../src/worker/sessions/verify-result.ts';

const read = (name: string): string =>
  readFileSync(`${import.meta.dirname}/266323ca/formats/${name}.json`, 'utf8');

/** Returns both versions of the assignment, after some replacements in the files of the second. */
function versions(...edits: readonly (readonly [string, string])[]): [LessonModule, LessonModule] {
  const { files, ...rest } = JSON.parse(read('plan-v2'));
  const paths = Object.keys(files).filter((path) => path.startsWith('assignment-8056ad1d0ef5/'));
  for (const [old, now] of edits) {
    const path = paths.find((each) => files[each].includes(old))!;
    files[path] = files[path].replace(old, now);
  }
  const pack = unpack(JSON.stringify({ ...rest, files }));
  if ('problem' in pack) throw new Error(pack.problem);
  return pack.lessons.map(({ module }) => module) as never;
}

const [first] = versions();

const resultIn = (name: string): ResultFile =>
  JSON.parse(read(name)).work.find((each: ResultFile) => each.lesson?.id === first.lesson.id);

const verified = (file: ResultFile, { lesson }: LessonModule) =>
  markOf(file, lesson, replayResult(file, lesson, descriptions));

describe('the lateness of a result', { timeout: 120_000 }, () => {
  const lateness = (file: ResultFile, due: string): string =>
    latenessOf([{ file: '', at: file.result.at, mark: verified(file, first) }], due, (at) =>
      at.slice(0, 10),
    );

  it('is unknown if 1.2.0 stored only the time of a later command', () => {
    expect(lateness(resultIn('learner-one-jan20'), '2027-01-11')).toBe('unknown');
  });

  it('is known if the last command earned the mark', () => {
    expect(lateness(resultIn('learner-one-v1'), '2027-01-04')).toBe('late');
  });

  it('is known if the file has the time of its mark', () => {
    const file = resultIn('learner-one-jan20');
    const exact = { ...file, result: { ...file.result, isTimeExact: true } } as const;
    expect(lateness(exact, '2027-01-11')).toBe('late');
  });
});

describe('another version of an assignment', { timeout: 120_000 }, () => {
  const secondIsRight = [
    'sha-bbbf761ea004ea1c',
    answerDigest('question-1', ['option-1', 'option-2'], 'option-2'),
  ] as const;
  const options = '- option-1: In etcd\n- option-2: In the image';

  it('gives the same work the same mark, whatever texts and hints changed', () => {
    const [from, to] = versions(
      ['# Three Pods and a page', '# 三个 Pod'],
      ['hints: []', 'hints: [{id: hint-1}]'],
      ['### done', '### hint hint-1\n\nScale it.\n\n### done'],
      [options, '- option-1: 在镜像中\n- option-2: 存放于 etcd'],
      secondIsRight,
    );
    const session = rewordSession(resultIn('learner-one-v1'), findRewording(from, to)!);
    expect(session.lesson?.id).toBe(to.lesson.id);
    expect(replayResult(session, to.lesson, descriptions)).toMatchObject({
      grade: { points: 8 },
      isHistorySame: true,
    });
  });

  it('continues the work if only points changed', () => {
    expect(findRewording(...versions(['points: 3', 'points: 5']))).toBeDefined();
  });

  it.each([
    ['a goal', ['colour: red', 'colour: green']],
    ['the setup', ['nginx:1.30', 'nginx:1.29']],
    ['the seed', ['seed: 1', 'seed: 2']],
    ['the right option', secondIsRight],
  ] as const)('starts again if %s changed', (_, edit) => {
    expect(findRewording(...versions(edit))).toBeUndefined();
  });
});
