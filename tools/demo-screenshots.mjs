/**
 * Presents demos with Page Down, and saves what the class's window shows at 1280x720 before and after
 * each step: `ID-N-before.png`, `ID-N.png`, and all of them as `ID.png`. It reads the demos from
 * `lessons`, so a changed demo needs no new build. Without ids, it presents all demos.
 */
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ensureBrowser, findBrowser } from './browsers.mjs';
import { fail, root } from './set-up.mjs';

const usage = `usage: node tools/demo-screenshots.mjs [ID...] [--out test-results/demos]
  [--lang en|zh] [--theme chart|abyss] [--build dist] [--speaker]`;

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        out: { type: 'string', default: join(root, 'test-results/demos') },
        lang: { type: 'string', default: 'en' },
        theme: { type: 'string', default: 'chart' },
        build: { type: 'string', default: join(root, 'dist') },
        speaker: { type: 'boolean', default: false },
      },
    });
  } catch (error) {
    return fail(`${error.message}\n${usage}`);
  }
}

const { values, positionals: ids } = readArguments();
if (!/^(en|zh)$/.test(values.lang)) fail(`invalid --lang "${values.lang}"\n${usage}`);
if (!/^(chart|abyss)$/.test(values.theme)) fail(`invalid --theme "${values.theme}"\n${usage}`);
if (!existsSync(join(values.build, 'index.html')))
  fail(`${values.build} has no page: run npm run build`);

await import('./register-strip-types.mjs');
const { LessonFolder } = await import('../src/cli/lesson/folder.ts');
const { captureDemos, demoIdsIn } = await import('./screenshots/capture-demos.ts');
const lessons = new LessonFolder(join(root, 'lessons'));
const demos = demoIdsIn(lessons);
for (const id of ids) if (!demos.includes(id)) fail(`there is no demo "${id}"`);

ensureBrowser('chromium');
mkdirSync(values.out, { recursive: true });
const findings = await captureDemos(ids.length > 0 ? ids : demos, {
  read: lessons.read,
  executablePath: findBrowser('chromium'),
  build: resolve(values.build),
  folder: values.out,
  language: values.lang,
  theme: values.theme,
  hasSpeaker: values.speaker,
});
process.exitCode = findings > 0 ? 1 : 0;
