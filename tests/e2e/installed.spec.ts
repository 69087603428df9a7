/** The working tree as an installed package. It uses the build under test, and no network. */
import { execFileSync, spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { commandV8Options } from '../../build/test-v8-options.ts';
import { consoleText } from './page.ts';

const root = process.cwd();
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const { dependencies, ...manifest } = readJson('package.json');

let folder = '';
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  // This rebuilds dist-node if it is out of date.
  execFileSync(process.execPath, ['bin/kubarium.js', 'lesson', 'check', '--help']);
});
test.afterEach(() => rmSync(folder, { recursive: true, force: true }));

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function npm(cwd: string, args: readonly string[]): string {
  const options = { offline: 'true', audit: 'false', fund: 'false', cache: join(folder, 'cache') };
  // Through the environment, they also apply to the npm that prepares a git dependency.
  const settings = Object.entries(options).map(([key, value]) => [`npm_config_${key}`, value]);
  // tests/node/cli.test.ts uses the same startup snapshot.
  const cacheHome = { XDG_CACHE_HOME: join(root, 'node_modules/.kubarium/cache') };
  const env = { ...process.env, ...cacheHome, ...Object.fromEntries(settings) };
  return execFileSync('npm', args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
}

/** Returns a new project that already has the run-time dependencies, copied from this checkout. */
function createProject(): string {
  const project = join(folder, 'project');
  write(join(project, 'package.json'), JSON.stringify({ private: true, dependencies }));
  const { packages } = readJson('package-lock.json');
  for (const [path, { dev, optional }] of Object.entries<Record<string, unknown>>(packages)) {
    if (path !== '' && !dev && !optional) cpSync(path, join(project, path), { recursive: true });
  }
  return project;
}

/** Returns the tarball that `npm pack` makes of the build. */
function pack(): string {
  const args = ['pack', root, '--ignore-scripts', '--loglevel', 'error'];
  return join(folder, npm(folder, args).trim().split('\n').at(-1) ?? '');
}

/**
 * Returns the URL of a repository without a build, so that npm has to run `prepare`. Its only
 * dependency is a fake Vite that copies the existing build.
 */
function commit(): string {
  const repository = join(folder, 'repository');
  for (const path of ['.gitignore', 'bin', 'lessons', 'tools']) {
    cpSync(path, join(repository, path), { recursive: true });
  }
  const devDependencies = { vite: 'file:vite' };
  write(join(repository, 'package.json'), JSON.stringify({ ...manifest, devDependencies }));
  write(join(repository, 'vite/package.json'), '{"name": "vite", "version": "0.0.0"}');
  write(
    join(repository, 'vite/bin/vite.js'),
    `const out = process.argv.includes('vite.node.config.ts') ? 'dist-node' : 'dist';
    require('node:fs').cpSync(${JSON.stringify(`${root}/`)} + out, out, { recursive: true });`,
  );
  const settings = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'];
  for (const args of [['init'], ['add', '.'], ['commit', '-m', 'test']]) {
    const all = [...settings.flatMap((setting) => ['-c', setting]), ...args];
    execFileSync('git', all, { cwd: repository, stdio: 'pipe' });
  }
  return `git+${pathToFileURL(repository).href}`;
}

for (const [name, source] of [
  ['a packed package', pack],
  ['a git address', commit],
] as const) {
  test(`the command runs in another project when installed from ${name}`, async ({ page }) => {
    const cwd = createProject();
    npm(cwd, ['install', source()]);
    writeFileSync(join(cwd, 'script.sh'), 'kubectl get nodes -o name');
    const run = ['exec', '--', 'kubarium', 'run', 'script.sh', '--save', 'saved.json'];
    expect(npm(cwd, run)).toContain('node/worker-2\n');

    // From here on, run it directly: npm is slow to start, and would not forward a signal.
    const program = [...commandV8Options(), join(cwd, 'node_modules/.bin/kubarium')];
    const replay = [...program, 'replay', 'saved.json'];
    const replayed = execFileSync(process.execPath, replay, { cwd, encoding: 'utf8' });
    expect(replayed).toMatch(/\n[0-9a-f]{16}\n$/);

    const args = [...program, 'serve', '--http', '--port', '0', '--api-port', '0'];
    const serving = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      let printed = '';
      serving.stdout.on('data', (data: Buffer) => (printed += data.toString()));
      await expect.poll(() => printed).toContain('Ctrl-C');
      await page.goto(/^app +(.*)$/m.exec(printed)?.[1] ?? '');
      await expect.poll(() => consoleText(page)).toContain('$');
    } finally {
      serving.kill('SIGINT');
    }
  });
}
