/**
 * Plays lessons in the page with one of their solutions, and saves screenshots of each step as
 * `ID-N-before.png` and, once solved, as `ID-N.png`. `ID.txt` has the lesson's panes and texts. Without
 * ids, it plays all lessons and demos. It continues after a failure, and lists the failures at the end.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureBrowser, findBrowser } from './browsers.mjs';
import { fail, root } from './set-up.mjs';

const usage = `usage: node tools/lesson-screenshots.mjs ADDRESS FOLDER [ID...]
  [--size 1366x650] [--lang en|zh] [--theme chart|abyss] [--jobs 2] [--timeout SECONDS_PER_STEP]`;

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        size: { type: 'string', default: '1366x650' },
        lang: { type: 'string', default: 'en' },
        theme: { type: 'string', default: 'chart' },
        jobs: { type: 'string', default: '2' },
        timeout: { type: 'string', default: '60' },
      },
    });
  } catch (error) {
    return fail(`${error.message}\n${usage}`);
  }
}

const { values, positionals } = readArguments();
const [address, folder, ...ids] = positionals;
if (folder === undefined || !/^https?:/.test(address) || !URL.canParse(address)) fail(usage);
const count = /^[1-9]\d*$/;
const formats = {
  size: /^[1-9]\d*x[1-9]\d*$/,
  lang: /^(en|zh)$/,
  theme: /^(chart|abyss)$/,
  jobs: count,
  timeout: count,
};
for (const [name, format] of Object.entries(formats)) {
  if (!format.test(values[name])) fail(`invalid --${name} "${values[name]}"\n${usage}`);
}
const url = new URL(address);
url.searchParams.set('lang', values.lang);
url.searchParams.set('theme', values.theme);
const [width, height] = values.size.split('x').map(Number);

await import('./register-strip-types.mjs');
const { LessonFolder } = await import('../src/cli/lesson/folder.ts');
const { captureLessons } = await import('./screenshots/capture.ts');
const lessons = new LessonFolder(join(root, 'lessons'));
const known = new Set([...lessons.ids('lessons'), ...lessons.ids('challenges')]);
for (const id of ids) if (!known.has(id)) fail(`there is no lesson "${id}"`);

ensureBrowser('chromium');
mkdirSync(folder, { recursive: true });
const { saved, failures } = await captureLessons(ids.length > 0 ? ids : lessons.ids('lessons'), {
  read: lessons.read,
  executablePath: findBrowser('chromium'),
  url,
  folder,
  viewport: { width, height },
  language: values.lang,
  jobs: Number(values.jobs),
  stepLimitMs: Number(values.timeout) * 1_000,
});
console.log(
  [`${saved} screenshots in ${folder}, ${failures.length} failures`, ...failures].join('\n'),
);
process.exitCode = failures.length > 0 ? 1 : 0;
