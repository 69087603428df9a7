/** Two tabs send a learner's work to a class, while pages, lessons and the server restart at random. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Sender, type WorkFile } from '../../src/app/teaching/classroom/sender.ts';
import { ClassStore } from '../../src/cli/classroom/store.ts';
import { classLimits } from '../../src/lib/classroom.ts';

let folder, store, token;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'kubarium-sending-'));
  store = await ClassStore.open(folder);
  token = await store.add('Anna', 0);
});
afterEach(() => rmSync(folder, { recursive: true }));

async function serve(method, path, body) {
  const learner = store.withToken(token);
  if (method === 'GET') return { value: learner.work.inventory };
  const [, kind, key] = path.split('/');
  return { value: await store.storeWork(learner, kind, key, Buffer.from(body)) };
}

function sessionOf(key: string, progress: number, run = 0): WorkFile {
  const reached = Array.from({ length: progress }, (_, index) => `step-${index}`);
  const text = () => JSON.stringify({ lesson: { moves: [run, ...reached] }, result: { reached } });
  return { kind: 'sessions', key, progress, text };
}

function examOf(time: number, percent?: number): WorkFile {
  const file = { format: 'kubarium-exam', exam: 'cka-1', at: new Date(time), percent };
  const progress = percent === undefined ? 0 : 1;
  return { kind: 'exams', key: `cka-1.7.${time}`, progress, text: () => JSON.stringify(file) };
}

/** Returns the file that the teacher's zip would have. */
const collected = async (kind, key) =>
  JSON.parse((await store.readWork(store.withToken(token), kind, key)) ?? 'null');
const markOf = async (lesson) => (await collected('best', lesson))?.result.reached.length ?? 0;

it.each([1, 2, 3, 4, 5, 6, 7, 8])('no solved step or exam disappears (seed %i)', async (seed) => {
  let state = seed * 7919;
  const pick = (items) => items[(state = (state * 48_271) % 0x7fff_ffff) % items.length];
  const lessons = ['pods', 'helm', 'constructor'];
  /** The browser's store, which both tabs use. */
  const stored = new Map<string, WorkFile>();
  /** Requests that time out in the page, and still reach the server later. */
  const delayed = [];
  let fates = ['served', 'served', 'served', 'lost request', 'lost response', 'delayed', 'limited'];

  async function request(...sent) {
    const fate = pick(fates);
    if (fate === 'served') return serve(...sent);
    if (fate === 'lost response') await serve(...sent);
    if (fate === 'delayed') delayed.push(sent);
    return { problem: fate === 'limited' ? 'too-fast' : 'offline' };
  }
  const newSender = () =>
    new Sender({ request, storedFiles: async () => [...stored.values()], onSettled() {} });
  const tabs = [0, 1].map((run) => ({ sender: newSender(), lesson: 'pods', solved: 0, run }));

  function change(tab, fields) {
    Object.assign(tab, fields);
    const live = sessionOf(tab.lesson, tab.solved, tab.run);
    tab.sender.offer(live);
    if (tab.solved > (stored.get(tab.lesson)?.progress ?? 0))
      stored.set(tab.lesson, { ...live, kind: 'best' });
  }
  const solve = (tab) => change(tab, { solved: tab.solved + 1 });
  const restartLesson = (tab, run) => change(tab, { lesson: pick(lessons), solved: 0, run });
  const reload = (tab) => change(tab, { sender: newSender() });
  const send = (tab) => tab.sender.send();
  const solveWhileSending = (tab) => Promise.all([send(tab), solve(tab)]);
  const restartServer = async () => (store = await ClassStore.open(folder));
  const deliverLate = () => delayed.length > 0 && serve(...pick(delayed));
  async function handIn(tab, time) {
    for (const exam of [examOf(time), examOf(time, 50)]) {
      stored.set(exam.key, exam);
      tab.sender.requestComparison();
      await send(tab);
    }
  }
  const events = [
    solve,
    solve,
    solveWhileSending,
    send,
    restartLesson,
    reload,
    restartServer,
    deliverLate,
    handIn,
  ];

  const marks = new Map<string, number>();
  for (let time = 2; time < 120; time += 1) {
    // The class ends without a connection.
    if (time === 90) fates = ['lost request'];
    await pick(events)(pick(tabs), time);
    for (const lesson of lessons) {
      const mark = await markOf(lesson);
      expect(mark, `${lesson} at ${time}`).toBeGreaterThanOrEqual(marks.get(lesson) ?? 0);
      marks.set(lesson, mark);
    }
  }

  fates = ['served'];
  await newSender().send();
  for (const sent of delayed) await serve(...sent);
  await restartServer();
  for (const { kind, key, progress } of stored.values()) {
    if (kind === 'exams') expect(await collected(kind, key), key).toMatchObject({ percent: 50 });
    else expect(await markOf(key), key).toBe(progress);
  }
});

it('sends a restarted lesson that the browser could not store, past a file that is too large', async () => {
  const tooLarge = [];
  const onSettled = ({ key }, isTooLarge) => isTooLarge && tooLarge.push(key);
  const sender = new Sender({ request: serve, storedFiles: async () => [], onSettled });
  sender.offer({ ...sessionOf('pods', 1), text: () => 'é'.repeat(classLimits.sessionBytes) });
  sender.offer(sessionOf('helm', 5));
  sender.offer(sessionOf('helm', 0));
  await sender.send();
  expect([await markOf('helm'), tooLarge, sender.isDone]).toEqual([5, ['pods'], true]);
});
