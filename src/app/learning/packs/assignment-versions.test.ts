import { readFileSync } from 'node:fs';
import { beforeEach, expect, it, vi } from 'vitest';
import { unpack } from '../../../lesson/pack.ts';
import { sessionsOfLesson, slotOfLesson } from '../../session/session-slots.ts';
import { addSessions } from '../../session/store.ts';
import { usedHelp } from '../help/used-help.ts';
import { firstAnswers } from '../progress/first-answers.ts';
import { adoptOutsideVersions, continueOtherVersions } from './assignment-versions.ts';
import { library } from './library.svelte.ts';

const stores = vi.hoisted(() => new Map<string, Map<string, unknown>>());

vi.mock('../../storage/database.ts', () => {
  const valuesOf = (name: string) => stores.get(name) ?? stores.set(name, new Map()).get(name)!;
  const readEntries = async ({ values }, prefix = '') =>
    new Map([...values].filter(([key]) => key.startsWith(prefix)));
  const storeOf = (name: string, values = valuesOf(name)) => ({
    values,
    get: async (key) => values.get(key),
    put: async (value, key) => values.set(key, value),
  });
  class Database {
    read = (name, prefix) => readEntries(storeOf(name), prefix);
    change = (name, change) => change(storeOf(name));
  }
  return { Database, readEntries };
});
vi.mock('../../route/capabilities.ts', () => ({ can: { useStorage: true } }));
vi.mock('../../storage/profile.ts', () => ({ storageKey: (key: string) => key }));
vi.mock('../progress/progress.svelte.ts', () => ({ progress: { stepsOf: () => [] } }));
vi.mock('./carried-assignment.ts', () => ({ isMadeOnPage: () => true }));
vi.mock('./messages.ts', () => ({ packMessages: { current: { startsAgain: 'starts again' } } }));
vi.mock('./library.svelte.ts', () => ({ library: {} }));

const read = (name: string): string =>
  readFileSync(`tests/sessions/266323ca/formats/${name}.json`, 'utf8');
const [v1, v2, v3] = ['93ffb7fa0d85', '8056ad1d0ef5', '3'].map((id) => `assignment-${id}`);
const { result, ...halfway } = JSON.parse(read('learner-three-v1')).work[0];
const { lessons, plan } = unpack(read('plan-v2'));
const otherGoal = read('assignment-v1').replaceAll(v1, v3).replace('colour: red', 'colour: green');
const all = [...lessons, ...unpack(otherGoal).lessons];

/** Stores a session in which a command follows the work of the recording. */
function work(id: string, workedAt: number, text: string): Promise<void> {
  const inputs = [...halfway.inputs, { at: 3e5, input: { type: 'line', text } }];
  const session = { ...halfway, inputs, lesson: { ...halfway.lesson, id } };
  const { reached, grade } = result;
  const stored = { session, reached, grade, workedAt, savedAt: workedAt };
  return addSessions(new Map([[`lesson/${id}`, stored]]));
}

async function lastCommandAfterOpening(id: string): Promise<string | undefined> {
  await continueOtherVersions(id);
  return (await slotOfLesson(id)).stored?.session.inputs.at(-1)?.input.text;
}

beforeEach(async () => {
  stores.clear();
  const items = new Map();
  vi.stubGlobal('localStorage', {
    getItem: (key) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  const find = (id: string) => all.find(({ entry }) => entry.id === id);
  Object.assign(library, { packs: [{ lessons: all }], plans: [], find });
  await work(v1, 5, 'first');
});

it('continues with the session, the time of the mark, the help record and the first answers', async () => {
  usedHelp.add(v1, { task: { hint: 1 } });
  firstAnswers.add(`${v1}/questions/question-1`, ['option-2']);
  expect(await lastCommandAfterOpening(v2)).toBe('first');
  expect(Object.fromEntries(await sessionsOfLesson(v2))[`lesson/${v2}/best`]).toMatchObject({
    session: { lesson: { id: v2 } },
    grade: { points: 5 },
    earned: { at: 5 },
  });
  expect(usedHelp.of(v2)).toEqual({ task: { hint: 1 } });
  expect(firstAnswers.find(`${v2}/questions/question-1`)).toEqual(['option-2']);
});

it('opens the latest work in either version, and copies it only once', async () => {
  await continueOtherVersions(v2);
  await work(v2, 6, 'second');
  expect(await lastCommandAfterOpening(v2)).toBe('second');
  expect(await lastCommandAfterOpening(v1)).toBe('second');
  const keys = [...stores.get('sessions')!.keys()];
  for (const id of [v2, v1, v2]) await continueOtherVersions(id);
  expect([...stores.get('sessions')!.keys()]).toEqual(keys);
});

it('continues although 1.2.0 had started the new version with an empty cluster', async () => {
  const session = { ...halfway, inputs: [], lesson: { id: v2, moves: [] } };
  await addSessions(new Map([[`lesson/${v2}`, { session, workedAt: 9, savedAt: 9 }]]));
  expect(await lastCommandAfterOpening(v2)).toBe('first');
});

it('says that a version with other goals starts again', async () => {
  expect(await continueOtherVersions(v3)).toBe('starts again');
  expect(await sessionsOfLesson(v3)).toEqual([]);
});

it('gives a plan the work on a version that came alone, but not that on another of its tasks', async () => {
  const planOf = (...ids: string[]) => ({
    ...plan,
    weeks: [{ tasks: ids.map((lesson) => ({ id: lesson, kind: 'assignment', lesson })) }],
  });
  Object.assign(library, { plans: [planOf(v1, v2)] });
  expect(await lastCommandAfterOpening(v2)).toBeUndefined();
  Object.assign(library, { plans: [planOf(v2)] });
  await adoptOutsideVersions(planOf(v2));
  expect(await sessionsOfLesson(v2)).toHaveLength(2);
});
