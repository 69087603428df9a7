import { expect, it } from 'vitest';
import { matchLearner, nameInPath } from './match-learner.ts';

const learners = [
  {
    key: 'ada',
    name: 'Lovelace, Ada',
    id: '007001',
    email: 'ada@school.example',
    otherIds: ['41'],
  },
  { key: 'jose', name: 'José García Núñez', id: '7002', otherIds: ['jgarcia'] },
  { key: 'zhang', name: '张三', id: '2027003' },
  { key: 'wei1', name: '王伟', id: '2027004' },
  { key: 'wei2', name: '王伟', id: '2027005' },
  { key: 'ming', name: 'Xiaoming Li', id: '7006' },
  { key: 'soren', name: "Søren O'Müller", id: '7007' },
];
const moodle = (name) => `${name}_812_assignsubmission_file/work.json`;

it.each([
  [{ name: 'ada  LOVELACE ' }, 'ada'],
  [{ name: 'Jose Garcia-Nunez' }, 'jose'],
  [{ name: 'García Núñez José'.normalize('NFD') }, 'jose'],
  [{ name: 'soren o’muller' }, 'soren'],
  [{ name: 'LI Xiao Ming' }, 'ming'],
  [{ name: '张　三' }, 'zhang'],
  [{ name: '2027005王伟' }, 'wei2'],
  [{ name: '王伟', id: '２０２７００４' }, 'wei1'],
  [{ name: 'Ada', id: '7001' }, 'ada'],
  [{ name: 'ADA@school.example' }, 'ada'],
  [{ name: 'Ada Lovelace', id: 'ada@home.example' }, 'ada'],
  [{ name: 'Countess', path: moodle('Ada Lovelace') }, 'ada'],
  [{ name: 'Zhang San', id: '1', path: moodle('三 张') }, 'zhang'],
  [{ name: 'Ada Lovelace', path: moodle('Participant') }, 'ada'],
  [{ path: 'Ada Lovelace_812_assignsubmission_file_work.json' }, 'ada'],
  [{ path: 'lovelaceada_LATE_41_5678901_work.json' }, 'ada'],
  [{ name: 'Pepe', path: 'Week 1_jgarcia_attempt_2027-03-01-09-30-00_work.json' }, 'jose'],
  [{ path: '1234-5678 - Xiaoming Li - Mar 1, 2027 930 AM/work.json' }, 'ming'],
  [{ path: 'Week 1/Lovelace, Ada(ada)/Submission attachment(s)/work.json' }, 'ada'],
  [{ name: '王伟', path: '云计算-2027004-王伟/work.json' }, 'wei1'],
  [{ path: 'sessions/2027003张三.json' }, 'zhang'],
  [{ path: 'ada-lovelace.json' }, 'ada'],
])('knows whose %j is', (sender, key) => {
  expect(matchLearner({ path: 'work.json', ...sender }, learners)).toEqual({ is: 'sure', key });
});

it.each([
  [{ name: '王伟' }, 'several', ['wei1', 'wei2']],
  [{ name: 'Ada' }, 'similar', ['ada']],
  [{ name: 'Ada Lovelase' }, 'similar', ['ada']],
  [{ name: 'José García' }, 'similar', ['jose']],
  [{ name: '张山' }, 'similar', ['zhang']],
  [{ name: 'Countess', path: 'ada-lovelace.json' }, 'similar', ['ada']],
  [{ name: '张三', id: '2027004' }, 'conflict', ['wei1', 'zhang']],
  [{ name: 'Grace Hopper', id: '7001' }, 'conflict', ['ada']],
  [{ name: 'Ada Lovelace', id: '9999' }, 'conflict', ['ada']],
  [{ name: 'Ada Lovelace', path: moodle('Xiaoming Li') }, 'conflict', ['ming', 'ada']],
  [{ name: 'Ada Lovelace', path: moodle('Grace Hopper') }, 'conflict', ['ada']],
])('asks about %j', (sender, why, candidates) => {
  const match = matchLearner({ path: 'work.json', ...sender }, learners);
  expect(match).toEqual({ is: 'unclear', why, candidates });
});

it.each([{ name: 'Grace Hopper' }, { name: '' }, { name: '?!' }, { id: '123456' }])(
  'finds nobody for %j',
  (sender) => {
    expect(matchLearner({ path: 'work.json', ...sender }, learners)).toEqual({ is: 'unlisted' });
  },
);

it("finds a name only in a platform's path", () => {
  expect(nameInPath(`week-1/${moodle('Ada Lovelace')}`)).toBe('Ada Lovelace');
  expect(nameInPath('your-first-pod-Ada-Lovelace.json')).toBeUndefined();
});
