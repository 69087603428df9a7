/** The working tree as an installed package. An install from git takes its tools from npm's cache. */
import { execFileSync, spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { consoleText } from './page.ts';
import { scriptIn } from './static-host.ts';

const root = process.cwd();
const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const { dependencies } = readJson('package.json');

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
  const options = { prefer_offline: 'true', audit: 'false', fund: 'false' };
  // Through the environment, they also apply to the npm that prepares a git dependency.
  const settings = Object.entries(options).map(([key, value]) => [`npm_config_${key}`, value]);
  // tests/node/cli.test.ts uses the same startup snapshot.
  const cacheHome = { XDG_CACHE_HOME: join(root, 'node_modules/.kubarium/cache') };
  const env = { ...process.env, ...cacheHome, ...Object.fromEntries(settings) };
  // On Windows, npm is a batch file.
  const shell = process.platform === 'win32';
  const words = shell ? args.map((word) => `"${word}"`) : args;
  return execFileSync('npm', words, { cwd, env, shell, encoding: 'utf8', stdio: 'pipe' });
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

/** Returns the URL of a new repository with the working tree's source, which npm has to build. */
function commit(): string {
  const repository = join(folder, 'repository');
  execFileSync('git', ['init', repository], { stdio: 'pipe' });
  const settings = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'];
  const options = [
    `--git-dir=${join(repository, '.git')}`,
    `--work-tree=${root}`,
    ...settings.flatMap((setting) => ['-c', setting]),
  ];
  execFileSync('git', [...options, 'add', '.']);
  execFileSync('git', [...options, 'commit', '--quiet', '-m', 'test']);
  return `git+${pathToFileURL(repository).href}`;
}

for (const [name, source] of [
  ['a packed package', pack],
  ['a git address', commit],
] as const) {
  test(`the command runs in another project when installed from ${name} @release`, async ({
    page,
  }) => {
    test.slow();
    const cwd = createProject();
    npm(cwd, ['install', source()]);
    const readInstalled = (file: string): string =>
      readFileSync(join(cwd, 'node_modules/kubarium', file), 'utf8');
    for (const file of ['LICENSE', 'NOTICE'])
      expect(readInstalled(file)).toBe(readFileSync(file, 'utf8'));
    expect(readInstalled('dist-node/licences.txt')).toMatch(/^xstate \S+ \(MIT\)$/m);
    expect(() =>
      readInstalled(`dist/${scriptIn(join(cwd, 'node_modules/kubarium/dist'))}.br`),
    ).toThrow('ENOENT');
    writeFileSync(join(cwd, 'script.sh'), 'kubectl get nodes -o name');
    const run = ['exec', '--', 'kubarium', 'run', 'script.sh', '--save', 'saved.json'];
    expect(npm(cwd, run)).toContain('node/worker-2\n');

    // From here on, run it directly: npm is slow to start, and would not forward a signal.
    const program = join(cwd, 'node_modules/kubarium/bin/kubarium.js');
    const replay = [program, 'replay', 'saved.json'];
    const replayed = execFileSync(process.execPath, replay, { cwd, encoding: 'utf8' });
    expect(replayed).toMatch(/\n[0-9a-f]{16}\n$/);

    const library = `import { createCluster } from 'kubarium';
      const cluster = await createCluster({ world: 'bare' });
      process.stdout.write((await cluster.run('hostname')).stdout);`;
    const evaluate = ['--input-type=module', '-e', library];
    expect(execFileSync(process.execPath, evaluate, { cwd, encoding: 'utf8' })).toBe('laptop\n');

    if (source === pack) {
      const site = [program, 'site', 'www', '--url', 'https://example.org/k'];
      execFileSync(process.execPath, site, { cwd });
      expect(readFileSync(join(cwd, 'www/sitemap.xml'), 'utf8')).toContain('/k/learn/zh/ingress/');
    }

    const args = [program, 'serve', '--http', '--port', '0', '--api-port', '0'];
    const serving = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      let printed = '';
      serving.stdout.on('data', (data: Buffer) => (printed += data.toString()));
      await expect.poll(() => printed).toContain('Ctrl-C');
      await page.goto(/^app +(.*)$/m.exec(printed)?.[1] ?? '');
      await expect.poll(() => consoleText(page)).toContain('$');
      await page.goto(new URL('licences.txt', page.url()).href);
      await expect(page.locator('body')).toContainText('SIL OPEN FONT LICENSE');
    } finally {
      serving.kill('SIGINT');
    }
  });
}
