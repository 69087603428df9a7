/**
 * Records the README's animation from the built page: a first visitor deletes a Pod, and the cluster
 * replaces it. Needs ffmpeg.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ensureBrowser, findBrowser } from './browsers.mjs';
import { fail, root } from './set-up.mjs';

const [file = join(root, 'docs/self-healing.gif'), ...others] = process.argv.slice(2);
if (!file.endsWith('.gif') || others.length > 0)
  fail('usage: node tools/record-animation.mjs [FILE.gif]');
if (!existsSync(dirname(file))) fail(`there is no folder ${dirname(file)}`);
const built = join(root, 'dist');
if (!existsSync(join(built, 'index.html')))
  fail('the page is not built: run `npm run build` first');
if (spawnSync('ffmpeg', ['-version']).status !== 0)
  fail(
    'ffmpeg is missing: install it, for example with `apt install ffmpeg` or `brew install ffmpeg`',
  );
ensureBrowser('chromium');

await import('./register-strip-types.mjs');
const { frameMs, recordSelfHealing } = await import('./screenshots/self-healing.ts');
const frames = await recordSelfHealing(built, findBrowser('chromium')).catch(({ message }) =>
  fail(`the recording failed: ${message}`),
);

// With one palette and no dithering, a frame stores only the pixels that have changed.
const filter = 'split[a][b];[a]palettegen[palette];[b][palette]paletteuse=dither=none';
const input = ['-f', 'image2pipe', '-framerate', `1000/${frameMs}`, '-i', '-'];
const output = ['-filter_complex', filter, '-loop', '0', '-y', resolve(file)];
const { status, stderr } = spawnSync('ffmpeg', ['-v', 'error', ...input, ...output], {
  input: Buffer.concat(frames),
  encoding: 'utf8',
});
if (status !== 0) fail(`ffmpeg failed: ${stderr}`);
const kilobytes = Math.round(statSync(file).size / 1_000);
console.log(`${file}: ${(frames.length * frameMs) / 1_000} s, ${kilobytes} kB`);
