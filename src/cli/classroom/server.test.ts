import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { classLimits } from '../../lib/classroom.ts';
import { listen } from '../bridge/listen.ts';
import { PageFiles } from './page-files.ts';
import { classroomServer } from './server.ts';
import { ClassStore } from './store.ts';

let root, server, store, port, now, warnings;

async function start() {
  store = await ClassStore.open(join(root, 'data'));
  const files = new PageFiles(
    join(root, 'page'),
    new Map([['week 1.json', 'a pack']]),
    'it@example.org',
  );
  const host = '127.0.0.1';
  const warn = (problem) => warnings.push(problem);
  server = classroomServer({ host, store, files, joinAddresses: () => [], now: () => now, warn });
  port = await listen(server, { host, port: 0, flag: 'port' });
}

/** Stops as a crash does, without writing anything. */
async function stop() {
  server.close().closeAllConnections();
  await once(server, 'close');
}

beforeEach(async () => {
  [root, now, warnings] = [mkdtempSync(join(tmpdir(), 'kubarium-class-')), 1e12, []];
  mkdirSync(join(root, 'page/assets'), { recursive: true });
  writeFileSync(join(root, 'page/index.html'), 'the page');
  writeFileSync(join(root, 'page/assets/a-12345678.js'), 'a script');
  writeFileSync(join(root, 'page/assets/a-12345678.js.map'), '{}');
  writeFileSync(join(root, 'page/assets/a-12345678.js.br'), '');
  writeFileSync(join(root, 'page/licences.txt'), '©');
  await start();
});
afterEach(async () => {
  await stop();
  rmSync(root, { recursive: true });
});

const open = (method, path, token, headers) =>
  request({
    ...{ host: '127.0.0.1', port, method, path },
    headers: { authorization: `Bearer ${token}`, ...headers },
  });

async function send(line, token = '', body?, headers = {}) {
  const sent = open(...line.split(' '), token, headers);
  sent.end(typeof body === 'object' ? JSON.stringify(body) : body);
  const [response] = await once(sent, 'response');
  const bytes = await buffer(response);
  const json = () => JSON.parse(String(bytes));
  return { status: response.statusCode, headers: response.headers, bytes, text: `${bytes}`, json };
}

const joinAs = async (name) => (await send('POST /class/join', '', { name })).json().token;
const board = async (query = '') => (await send(`GET /class/board${query}`, store.secret)).json();
const sessionOf = async ({ id }) =>
  (await send(`GET /class/learners/${id}/pods`, store.secret)).text;
const reportAt = (step, ...answers) => ({
  position: { lesson: 'pods', step, solved: 0, steps: 2, goal: 'runs', names: [] },
  waitedMs: 200_000,
  answers,
});
const guess = (option, outcome?) => ({ lesson: 'pods', prediction: 'what', option, outcome });

it('shows positions and waiting times, and counts one answer for each learner', async () => {
  const [anna, bo] = [await joinAs(' Anna\n<b> '), await joinAs('王波')];
  await send('PUT /class/me', anna, reportAt('one', guess('a'), guess('a', 'b')));
  now += 20_000;
  await send('PUT /class/me', bo, reportAt('two', guess('a'), { ...guess('z'), lesson: 'old' }));
  now += 1_000;
  expect(await board()).toMatchObject({
    learners: [
      { name: 'Anna <b>', position: { step: 'one' }, silentMs: 21_000, waitedMs: 200_000 },
      { name: '王波', position: { step: 'two', goal: 'runs' }, silentMs: 1_000, waitedMs: 201_000 },
    ],
    lessons: ['pods', 'old'],
    counts: [
      { option: 'a', chosen: 2, cameTrue: 0 },
      { option: 'b', chosen: 0, cameTrue: 1 },
    ],
  });
  expect((await board('?lesson=old')).counts).toMatchObject([{ option: 'z', chosen: 1 }]);
});

it('keeps learners with the same name apart, and gives data only for the secret', async () => {
  const tokens = [await joinAs('Anna'), await joinAs('Anna')];
  const { learners } = await board();
  const { id } = learners[0];
  await send('PUT /class/me/pods', tokens[0], 'first');
  await send('PUT /class/me/pods', tokens[1], 'second');
  await send('PUT /class/me', tokens[1], { ...reportAt('one'), id });
  const other = `/class/learners/${id}`;
  const lines = ['GET /class/board', `GET ${other}`, `GET ${other}/pods`, `DELETE ${other}`];
  for (const line of [...lines, `PUT ${other}/pods`]) {
    for (const token of [tokens[1], id, '']) expect((await send(line, token)).status).toBe(401);
  }
  expect((await send('PUT /class/me/pods', id, 'x')).status).toBe(401);
  expect((await send('PUT /class/me/..%2Flearner', tokens[1], 'x')).status).toBe(400);
  expect((await send('GET /..%2Fdata/secret')).status).toBe(404);
  expect(await Promise.all(learners.map(sessionOf))).toEqual(['first', 'second']);
  expect((await board()).learners[0].position).toBeUndefined();
  const stored = readFileSync(join(root, 'data/learners', id, 'learner.json'), 'utf8');
  expect(stored).not.toContain(tokens[0]);
});

it('refuses other host names and origins', async () => {
  for (const headers of [{ host: 'other.test' }, { origin: 'http://other.test' }]) {
    expect((await send('POST /class/join', '', { name: 'A' }, headers)).status).toBe(403);
    expect((await send('GET /class/board', store.secret, '', headers)).status).toBe(403);
  }
});

it('has the same secret, tokens and data after a crash, and skips a damaged file', async () => {
  const anna = await joinAs('Anna');
  await send('PUT /class/me', anna, reportAt('one', guess('a')));
  await send('PUT /class/me/pods', anna, 'session');
  const [before, { secret }] = [await board(), store];
  await joinAs('Bo');
  writeFileSync(join(root, 'data/learners', store.learners[1].id, 'learner.json'), '{');
  await stop();
  await start();
  expect([await board(), store.secret, store.damaged.length]).toEqual([before, secret, 1]);
  expect(await sessionOf(before.learners[0])).toBe('session');
  expect((await send('PUT /class/me', anna, reportAt('two'))).status).toBe(200);
});

it('keeps the previous session if the connection is lost during an upload', async () => {
  const anna = await joinAs('Anna');
  const [learner] = store.learners;
  await send('PUT /class/me/pods', anna, 'whole');
  const partial = open('PUT', '/class/me/pods', anna, { 'content-length': 100 });
  partial.on('error', () => undefined).write('half');
  await vi.waitFor(() => expect(learner.isUploading).toBe(true), 20_000);
  partial.destroy();
  await vi.waitFor(() => expect(learner.isUploading).toBe(false), 20_000);
  expect([await sessionOf(learner), warnings]).toEqual(['whole', []]);
  expect((await send('PUT /class/me/pods', anna, 'next')).status).toBe(200);
});

it('deletes the data of a learner who asks for it, also after their removal', async () => {
  const tokens = [await joinAs('Anna'), await joinAs('Bo')];
  await send('PUT /class/me/pods', tokens[0], 'session');
  await send('DELETE /class/me', tokens[0]);
  await send(`DELETE /class/learners/${store.learners[0].id}`, store.secret);
  await send('DELETE /class/me', tokens[1]);
  expect(readdirSync(join(root, 'data/removed'))).toEqual([]);
  for (const token of tokens)
    expect((await send('PUT /class/me', token, reportAt('one'))).json().code).toBe('unknown');
  expect(readdirSync(join(root, 'data/learners'))).toEqual([]);
});

it("keeps a removed learner's work, and returns it when they join again", async () => {
  const token = await joinAs('Anna');
  await send('PUT /class/me/pods', token, 'session');
  await send(`DELETE /class/learners/${store.learners[0].id}`, store.secret);
  await stop();
  await start();
  expect((await board()).learners).toEqual([]);
  expect((await send('GET /class/me', token)).json().code).toBe('removed');
  expect((await send('POST /class/known', '', [token, '0'.repeat(32)])).json()).toEqual([token]);
  // The second request repeats the first, as after a lost response.
  for (let i = 0; i < 2; i += 1) await send('POST /class/join', '', { name: 'Anna', token });
  expect(await Promise.all((await board()).learners.map(sessionOf))).toEqual(['session']);
});

it('keeps the furthest session beside the live one', async () => {
  const anna = await joinAs('Anna');
  const session = (moves, steps) => ({
    lesson: { moves: [...moves] },
    result: { reached: [...steps] },
  });
  const movesOf = async (kind) => {
    const reply = await send(
      `GET /class/learners/${store.learners[0].id}/${kind}/pods`,
      store.secret,
    );
    return reply.json().lesson.moves.join('');
  };
  for (const [what, kind, sent, live, best] of [
    ['a first run', 'sessions', session('a', '12'), 'a', 'a'],
    ['it continues', 'sessions', session('ab', '12'), 'ab', 'ab'],
    ['a restart', 'sessions', session('x', ''), 'x', 'ab'],
    ['practice gets as far', 'sessions', session('xy', '12'), 'xy', 'ab'],
    ['practice gets further', 'sessions', session('xyz', '123'), 'xyz', 'xyz'],
    ['an old best result', 'best', session('a', '12'), 'xyz', 'xyz'],
    ["another tab's best result", 'best', session('q', '1234'), 'xyz', 'q'],
  ]) {
    await send(`PUT /class/me/${kind}/pods`, anna, sent);
    await stop();
    await start();
    expect([await movesOf('sessions'), await movesOf('best')], what).toEqual([live, best]);
  }
});

it('keeps every attempt at an exam, and does not change one that has its score', async () => {
  const anna = await joinAs('Anna');
  for (const [time, percent] of [
    [2, 10],
    [1, undefined],
    [1, 80],
    [1, undefined],
    [2, 99],
  ]) {
    const file = { format: 'kubarium-exam', exam: 'kcna', at: new Date(time), percent };
    await send(`PUT /class/me/exams/kcna.7.${time}`, anna, file);
  }
  expect((await board()).learners[0].handedIn).toMatchObject([{ percent: 80 }, { percent: 10 }]);
});

it('explains a refused host name to a browser, in both languages', async () => {
  const { status, text } = await send('GET /', '', '', { host: 'other.test', accept: 'text/html' });
  expect(status).toBe(403);
  expect(text).toContain(`<a href="http://127.0.0.1:${port}/">`);
  expect(text).toMatch(/--host NAME.*--host 主机名/s);
});

it('refuses what is invalid or too large, with a reason', async () => {
  const anna = await joinAs('Anna');
  const largest = 'x'.repeat(classLimits.sessionBytes);
  for (const key of 'abcdefghijklmnopqrst') await send(`PUT /class/me/${key}`, anna, largest);
  const cases = [
    ['POST /class/join', { name: ' ' }, '400 a name has 1 to 60 characters'],
    ['POST /class/join', { name: 'x'.repeat(61) }, '400 a name has 1 to 60 characters'],
    ['PUT /class/me', '{', '400 the body is not JSON'],
    ['PUT /class/me', reportAt(7), '400 this is not a report'],
    ['PUT /class/me', largest, '413 the limit for this request is 128 kB'],
    ['PUT /class/me/a', `${largest}x`, '413 the limit for this request is 2048 kB'],
    ['PUT /class/me/z', 'x', '413 the limit for one learner is 500 files and 40 MB'],
    ['PUT /class/me/exams/kcna.1.1', {}, "400 this is not an exam's file"],
    ['POST /class/join', { name: 'A', token: '' }, '400 a token has 32 hexadecimal digits'],
  ];
  for (const [line, body, expected] of cases) {
    const { status, json } = await send(line, anna, body);
    expect(`${status} ${json().message}`).toBe(expected);
  }
  expect((await send('PUT /class/me/a', anna, 'smaller')).status).toBe(200);
});

it("limits one learner's rate without slowing the others", async () => {
  const [anna, bo] = [await joinAs('Anna'), await joinAs('Bo')];
  const report = async (token) => (await send('PUT /class/me', token, reportAt('one'))).status;
  for (let i = 0; i < 40; i += 1) expect(await report(anna)).toBe(200);
  expect([await report(anna), await report(bo)]).toEqual([429, 200]);
  now += 100;
  expect(await report(anna)).toBe(200);
});

it('limits the rate of joining, and the size of the class', async () => {
  const joinMany = async (length) => {
    const replies = Array.from({ length }, () => send('POST /class/join', '', { name: 'A' }));
    return (await Promise.all(replies)).flatMap(({ json }) => json().message ?? []);
  };
  expect(await joinMany(121)).toEqual([expect.stringContaining('too many new learners')]);
  now += 120_000;
  expect(await joinMany(81)).toEqual(['the class is full: the limit is 200 learners']);
});

it("serves the page as a learner's, with its packs and compressed files", async () => {
  expect((await send('GET /?lang=zh')).headers.location).toBe('/?class&lang=zh');
  expect((await send('GET /?class')).text).toBe('the page');
  const [pack] = (await send('GET /packs.json')).json();
  expect((await send(`GET /${pack}`)).text).toBe('a pack');
  expect((await send('GET /bug-reports.json')).json()).toEqual({ address: 'it@example.org' });
  const [asset] = (await send('GET /class/assets')).json();
  const { bytes, headers } = await send(`GET /${asset}`, '', '', { 'accept-encoding': 'gzip' });
  expect(String(gunzipSync(bytes))).toBe('a script');
  expect(headers['cache-control']).toContain('immutable');
});

it('serves the licences and source maps, which a learner does not download ahead', async () => {
  expect((await send('GET /class/assets')).json()).toEqual(['assets/a-12345678.js']);
  expect(await send('GET /assets/a-12345678.js.map')).toMatchObject({
    text: '{}',
    headers: { 'content-type': 'application/json' },
  });
  expect(await send('GET /licences.txt')).toMatchObject({
    text: '©',
    headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-cache' },
  });
});
