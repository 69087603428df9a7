/**
 * Takes the pictures of the manual and of the lesson pages from the built page. It continues after a
 * failure, and lists the failures at the end.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensureBrowser, findBrowser } from './browsers.mjs';
import { fail, root } from './set-up.mjs';

process.chdir(root);
await import('./register-strip-types.mjs');
const { lessonPictures } = await import('./screenshots/lesson-pictures.ts');
const { manualPictures } = await import('./screenshots/manual-pictures.ts');
const { takePictures } = await import('./screenshots/take-pictures.ts');

const usage = `usage: npm run screenshots [-- NAME...]
NAME is manual, lessons, missing (the pictures that have no file yet), a lesson's id, or one of:
${manualPictures.map(({ name }) => name).join(', ')}`;

const all = [...manualPictures, ...lessonPictures];
const groups = new Map([
  ['manual', manualPictures],
  ['lessons', lessonPictures],
  ['missing', all.filter(({ files }) => ![...files.values()].every(existsSync))],
]);
const names = process.argv.slice(2);
const named = names.flatMap(
  (name) =>
    groups.get(name) ??
    all.find((picture) => picture.name === name) ??
    fail(name === '--help' ? usage : `there is no picture "${name}"\n${usage}`),
);
if (!existsSync(join(process.env.E2E_BUILD ?? 'dist', 'index.html')))
  fail('the page is not built: run `npm run build` first');
ensureBrowser('chromium');

const pictures = all.filter((picture) => names.length === 0 || named.includes(picture));
const failed = await takePictures(pictures, findBrowser('chromium'));
console.log(`Took ${pictures.length - failed.length} of ${pictures.length} pictures.`);
if (failed.length > 0) fail(`To try the others again: npm run screenshots -- ${failed.join(' ')}`);
