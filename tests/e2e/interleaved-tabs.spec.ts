/**
 * A seed interleaves two tabs that solve steps, reload, restart, and lose their database and their
 * class. No solved step may disappear. `TABS_SEED=7` plays another order.
 */
import { type BrowserContext, expect, type Page, test } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import { SeededRandom } from '../../src/kernel/random.ts';
import type { StorageTab } from './storage-tab.ts';

declare const tab: StorageTab;
/** Set by `installDatabaseSwitch`. */
declare const setDatabaseDown: (isDown: boolean) => void;

const seed = Number(process.env['TABS_SEED'] ?? 1);
const actionCount = 80;
const lessons = ['red', 'blue'];
/** The test answers all requests itself. Only the first origin is a secure context, which has locks. */
const origins = { 'with locks': 'http://127.0.0.1', 'without locks': 'http://tabs.test' };

/** A piece of the source, and what replaces it. */
type Mutation = readonly [string, string];

async function bundleTab(mutation?: Mutation): Promise<string> {
  const [built] = (await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [
      {
        name: 'mutation',
        enforce: 'pre',
        transform: (code) => mutation && code.replace(...mutation),
      },
    ],
    build: {
      write: false,
      minify: false,
      lib: { entry: 'tests/e2e/storage-tab.ts', formats: ['es'] },
    },
  })) as Rolldown.RolldownOutput[];
  return built?.output[0].code ?? '';
}

/** Lets the test close a page's database connections, and refuse new ones. */
function installDatabaseSwitch(): void {
  const open = indexedDB.open.bind(indexedDB);
  const connections: IDBDatabase[] = [];
  let isRefused = false;
  indexedDB.open = (...given) => {
    if (isRefused) throw new DOMException('Connection lost', 'UnknownError');
    const request = open(...given);
    request.addEventListener('success', () => connections.push(request.result));
    return request;
  };
  Object.assign(globalThis, {
    setDatabaseDown(isDown: boolean) {
      isRefused = isDown;
      for (const connection of connections.splice(0)) connection.close();
    },
  });
}

/** Serves the tab, and a class that keeps the last file of each lesson. */
async function serve(context: BrowserContext, script: string) {
  const server = { loses: 'nothing', marks: {} as Record<string, number> };
  await context.route('**/*', (route, request) => {
    const [, folder, , , lesson] = new URL(request.url()).pathname.split('/');
    if (folder === 'tab.js') return route.fulfill({ contentType: 'text/javascript', body: script });
    if (folder !== 'class')
      return route.fulfill({
        contentType: 'text/html',
        body: '<script type="module" src="tab.js"></script>',
      });
    if (server.loses === 'requests') return route.abort();
    if (lesson) server.marks[lesson] = request.postDataJSON().inputs.length;
    if (lesson && server.loses === 'responses') return route.abort();
    return route.fulfill({ json: { lessons: server.marks, exams: {} } });
  });
  return server;
}

/** Plays the seed's actions, and rejects at the first loss. */
async function play(context: BrowserContext, origin: string, mutation?: Mutation): Promise<void> {
  const server = await serve(context, await bundleTab(mutation));
  await context.addInitScript(installDatabaseSwitch);
  const random = new SeededRandom(seed, origin);
  const pages = [await context.newPage(), await context.newPage()] as const;
  /** The most steps that one session has solved, by lesson. */
  const best: Record<string, number> = {};
  /** The commands that nobody has taken back. Each is unique. */
  const typed = new Set<string>();
  const played: string[] = [];

  async function reload(page: Page): Promise<void> {
    await page.goto(origin);
    await page.evaluate(() => tab.resume());
  }
  async function solve(page: Page): Promise<void> {
    const command = random.uuid();
    const [lesson, count] = await page.evaluate((text) => tab.solve(text), command);
    typed.add(command);
    best[lesson] = Math.max(best[lesson] ?? 0, count);
  }
  async function takeBack(page: Page, from: number): Promise<void> {
    for (const command of await page.evaluate((at) => tab.takeBack(at), from))
      typed.delete(command);
  }
  const actions: Record<string, (page: Page) => Promise<unknown>> = {
    solve,
    reload,
    'solve in both tabs at once': () => Promise.all(pages.map(solve)),
    'open a lesson': (page) => page.evaluate((id) => tab.open(id), random.pick(lessons)),
    'only look': (page) => page.evaluate(() => tab.save()),
    restart: (page) => takeBack(page, 0),
    undo: (page) => takeBack(page, -1),
    'open a link': (page) => page.evaluate(() => tab.visitLink()),
    'solve after the database was closed': async (page) => {
      await page.evaluate(() => setDatabaseDown(false));
      await solve(page);
    },
    'solve and undo without the database': async (page) => {
      await page.evaluate(() => setDatabaseDown(true));
      await solve(page);
      await takeBack(page, -1);
      await page.evaluate(() => setDatabaseDown(false));
      await page.evaluate(() => tab.save());
    },
    'send to the class': async (page) => {
      server.loses = random.pick(['nothing', 'requests', 'responses']);
      await page.evaluate(() => tab.send());
    },
  };
  async function losses(page: Page): Promise<string[]> {
    const stored = await page.evaluate(
      (ids) => Promise.all(ids.map((id) => tab.stored(id))),
      lessons,
    );
    const commands = stored.flatMap((each) => each.commands);
    const lost = [...typed]
      .filter((each) => !commands.includes(each))
      .map((each) => `lost command ${each}`);
    for (const [at, id] of lessons.entries()) {
      if (stored[at]?.steps !== (best[id] ?? 0)) lost.push(`lost progress in ${id}`);
      if (stored[at]?.best !== (best[id] ?? 0)) lost.push(`lost best result in ${id}`);
    }
    return lost;
  }

  for (const page of pages) await reload(page);
  expect(await pages[0].evaluate(() => 'locks' in navigator)).toBe(
    origin === origins['with locks'],
  );
  while (played.length < actionCount) {
    const [page, other] = random.below(2) === 0 ? pages : [pages[1], pages[0]];
    const name = random.pick(Object.keys(actions));
    played.push(`tab ${pages.indexOf(page) + 1}: ${name}`);
    await actions[name]?.(page);
    // Local storage reaches the other tab a moment later.
    const options = { message: played.join('\n'), ...(mutation && { timeout: 3_000 }) };
    await expect.poll(() => losses(other), options).toEqual([]);
  }
  server.loses = 'nothing';
  await pages[0].evaluate(() => tab.send());
  expect(server.marks).toEqual(best);
}

for (const [name, origin] of Object.entries(origins)) {
  test(`no solved step disappears ${name}`, ({ context }) => play(context, origin));
}

const naiveWrites: Record<string, Mutation> = {
  command: ['isExpected ? write.key : newKeyLike(write.key)', 'write.key'],
  progress: ['text !== this.#text || stampText !== this.#stampText', 'this.#text === null'],
  'best result': ['improveBest(await get(store, bestKey), next)', 'next'],
};

for (const [what, mutation] of Object.entries(naiveWrites)) {
  test(`a naive write is caught: lost ${what}`, async ({ context }) => {
    await expect(play(context, origins['without locks'], mutation)).rejects.toThrow(`lost ${what}`);
  });
}
