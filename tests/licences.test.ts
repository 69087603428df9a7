/** Builds a small project with the plugin that writes `licences.txt`. */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { expect, it, onTestFinished } from 'vitest';
import { licences } from '../build/licences.ts';

type Files = Record<string, string>;

const packageWith = (name: string, file: string, text: string): Files => ({
  [`node_modules/${name}/package.json`]: JSON.stringify({ name, version: '1.0.0', license: 'MIT' }),
  [`node_modules/${name}/LICENSE`]: `© ${name}`,
  [`node_modules/${name}/${file}`]: text,
});

const project: Files = {
  NOTICE: '© our notice',
  LICENSE: '© our licence',
  'index.html': '<script type="module" src="./main.js"></script>',
  'main.js': `import 'library'; import './fonts.css';
    new Worker(new URL('./worker.js', import.meta.url), { type: 'module' });`,
  'worker.js': "import 'in-worker';",
  'fonts.css': "@font-face { src: url('@fonts/large/a.woff2'), url('@fonts/inlined/a.woff2') }",
  ...packageWith('library', 'index.js', 'console.log(1)'),
  'node_modules/library/ThirdPartyNotices.txt': '© vendored code',
  ...packageWith('in-worker', 'index.js', 'console.log(2)'),
  ...packageWith('unused', 'index.js', 'console.log(3)'),
  ...packageWith('@fonts/large', 'a.woff2', 'a'.repeat(10_000)),
  ...packageWith('@fonts/inlined', 'a.woff2', 'a'),
};

async function buildLicences(files: Files): Promise<string> {
  const root = realpathSync.native(mkdtempSync(join(tmpdir(), 'kubarium-licences-')));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const { main, worker } = licences();
  await build({ root, logLevel: 'silent', plugins: [main], worker: { plugins: () => [worker] } });
  return readFileSync(join(root, 'dist/licences.txt'), 'utf8');
}

it('lists exactly the packages that scripts, workers and styles bundle', async () => {
  expect((await buildLicences(project)).match(/(?<=© ).*/g)).toEqual([
    'our notice',
    'our licence',
    '@fonts/inlined',
    '@fonts/large',
    'in-worker',
    'library',
    'vendored code',
  ]);
});

it.each([
  ['text', { 'node_modules/in-worker/LICENSE': '' }],
  ['name', { 'node_modules/in-worker/package.json': '{"name": "in-worker"}' }],
])("fails the build if the %s of a package's licence is missing", async (_part, files) => {
  await expect(buildLicences({ ...project, ...files })).rejects.toThrow(
    'in-worker is bundled, but',
  );
});
