/** Tests the kubarium command as a child process. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { cachedSnapshot } from '../../src/cli/snapshot/cache.ts';
import { defaultEpoch } from '../../src/world/definition.ts';
import { latestRelease } from '../../src/lib/kubernetes/releases.ts';
import { defaultWorld, worldAt } from '../../src/lib/kubernetes/world-name.ts';
import { World, type WorldDefinition, worldByName } from '../../src/world/index.ts';

const root = path.resolve(import.meta.dirname, '../..');
const bin = path.join(root, 'bin/kubarium.js');
/** tests/e2e/installed.spec.ts uses the same startup snapshot. */
const cacheHome = path.join(root, 'node_modules/.kubarium/cache');
const folder = mkdtempSync(path.join(tmpdir(), 'kubarium-cli-'));
const inFolder = (name: string) => path.join(folder, name);

interface ProcessResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Windows has no /dev/fd, and `kill` ends a process there without running its handlers. */
const isWindows = process.platform === 'win32';

const start = (args: readonly string[]) =>
  spawn(process.execPath, [bin, ...args], {
    cwd: folder,
    env: { ...process.env, TMPDIR: folder, XDG_CACHE_HOME: cacheHome, NODE_OPTIONS: '' },
    stdio: ['pipe', 'pipe', 'pipe'],
  });

async function kubarium(args: readonly string[], stdin = ''): Promise<ProcessResult> {
  const child = start(args);
  child.stdin.end(stdin);
  const text = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream].setEncoding('utf8').on('data', (more: string) => (text[stream] += more));
  }
  const code = await new Promise<number | null>((resolve) => child.on('close', resolve));
  return { code, ...text };
}

// The first run builds the command.
beforeAll(async () => {
  expect((await kubarium(['--help'])).code).toBe(0);
}, 180_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const names = [
  'run',
  'try',
  'replay',
  'serve',
  'exec',
  'lesson',
  'site',
  'charts',
  'chaos',
  'bench',
];
test.each(names)('%s --help prints its usage', { timeout: 180_000 }, async (name) => {
  const { code, stdout } = await kubarium([name, '--help']);
  expect({ code, stdout }).toEqual({
    code: 0,
    stdout: expect.stringContaining(`kubarium ${name} `),
  });
});

test('charts --json prints each chart with its component', async () => {
  const charts = JSON.parse((await kubarium(['charts', '--json'])).stdout);
  expect(charts).toContainEqual({
    component: 'kube-scheduler',
    id: 'scheduler-pod',
    config: expect.objectContaining({ initial: 'unscheduled' }),
  });
});

test(
  'run --files copies a folder into the session, or the chosen chapters of a large one',
  { timeout: 180_000 },
  async () => {
    mkdirSync(inFolder('project/k8s'), { recursive: true });
    mkdirSync(inFolder('project/node_modules'));
    writeFileSync(inFolder('project/k8s/logo.png'), Buffer.from([0x89, 0x50, 0xff, 0]));
    writeFileSync(inFolder('project/hello.sh'), '#!/bin/sh\necho hello\n');
    expect(
      await kubarium(['run', '--files', 'project', '--save', 'files.json'], './hello.sh'),
    ).toEqual({
      code: 0,
      stdout: 'hello\n',
      stderr: 'kubarium: not copied: node_modules\n',
    });
    const replayed = await kubarium(['replay', 'files.json', '--then', 'base64 k8s/logo.png']);
    expect(replayed.stdout).toBe('iVD/AA==\n');

    writeFileSync(inFolder('project/large'), Buffer.alloc(5 * 2 ** 20));
    for (const name of ['project/a.yaml', 'project/k8s/b.yaml'])
      writeFileSync(inFolder(name), Buffer.alloc(11 * 2 ** 20, '#'));
    expect(await kubarium(['run', '--files', 'project'], 'ls')).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(
        '  .    2 files, 11.0 MB, without subfolders\n  k8s  1 file, 11.0 MB\n',
      ),
    });
    expect(await kubarium(['run', '--files', 'project', '--chapter', 'k8s'], 'echo k8s/*')).toEqual(
      {
        code: 0,
        stdout: 'k8s/b.yaml k8s/logo.png\n',
        stderr: expect.stringContaining('not copied: other chapters (3 files, 16.0 MB)'),
      },
    );
  },
);

const script = [
  'kubectl create deployment web --image=nginx:1.16.1 --replicas=2',
  'kubectl rollout status deployment/web > /dev/null',
  'kubectl get deploy web --no-headers | cut -c1-10',
  'kubectl get deploy nope',
  // Field descriptions are loaded separately, and worker threads must get them too.
  'kubectl explain pod.spec.nodeName | tail -n +4 | wc -w',
  'exit 3',
].join('\n');

const recordedHash = (file: string): string =>
  JSON.parse(readFileSync(inFolder(file), 'utf8')).record.mark.hash;

describe('run', { timeout: 180_000 }, () => {
  test("prints the script's output and returns its exit code", async () => {
    writeFileSync(inFolder('script.sh'), script);
    const ended = await kubarium(['run', 'script.sh', '--save', 'session.json']);
    expect(ended).toEqual({
      code: 3,
      stdout: expect.stringMatching(/^deployment.apps\/web created\nweb   2\/2 \n[1-9]\d+\n$/),
      stderr: 'Error from server (NotFound): deployments.apps "nope" not found\n',
    });
  });

  test('reads standard input', async () => {
    expect(await kubarium(['run', '-'], 'echo $((6 * 7))')).toMatchObject({ stdout: '42\n' });
  });

  test.skipIf(isWindows)('reads a script from an inherited file descriptor', () => {
    writeFileSync(inFolder('hello.sh'), 'echo hello');
    const words = ['-c', '"$@" 5< hello.sh', 'sh', process.execPath, bin, 'run', '/dev/fd/5'];
    const env = { ...process.env, XDG_CACHE_HOME: cacheHome };
    expect(execFileSync('sh', words, { cwd: folder, env, timeout: 170_000 }).toString()).toBe(
      'hello\n',
    );
  });

  test('a saved session replays to the same hash with any number of threads', async () => {
    const hashes = [];
    for (const workers of [[], ['--workers', '1'], ['--workers', '3']]) {
      const { stdout, code } = await kubarium(['replay', 'session.json', ...workers]);
      expect(code).toBe(0);
      hashes.push(stdout.trimEnd().split('\n').at(-1));
    }
    expect(hashes[0]).toMatch(/^[0-9a-f]{16}$/);
    expect(new Set(hashes)).toEqual(new Set([recordedHash('session.json')]));
  });

  test('replay --console prints the console, and --then runs a command afterwards', async () => {
    const line = { type: 'line', terminal: 'console', text: 'echo "I was here" > notes.txt' };
    const session = JSON.parse(readFileSync(inFolder('session.json'), 'utf8'));
    const at = session.until + 1_000;
    session.inputs.push({ at, input: line });
    writeFileSync(inFolder('typed.json'), JSON.stringify({ ...session, until: at + 1_000 }));
    const then = 'cat notes.txt; kubectl get deploy web -o name; kubectl get deploy nope';
    expect(await kubarium(['replay', 'typed.json', '--console', '--then', then])).toEqual({
      code: 1,
      stdout: `learner@laptop:~$ ${line.text}\nlearner@laptop:~$ \nI was here\ndeployment.apps/web\n`,
      stderr: 'Error from server (NotFound): deployments.apps "nope" not found\n',
    });
  });

  test('an earlier session is offered a new cluster, and --new-cluster continues in one', async () => {
    const replay = ['replay', path.join(root, 'tests/sessions/b20d641b/terminals.json')];
    const then = ['--then', 'cat notes.txt; kubectl get deploy -o name; node -p 6*7'];
    const stayed = await kubarium([...replay, ...then]);
    expect(stayed.stdout).toMatch(/deployment.*\n42\n$/);
    expect(stayed.stderr).toMatch(/^kubarium: this session keeps .*--new-cluster.*\n$/);
    const moved = await kubarium([...replay, ...then, '--new-cluster']);
    expect(moved.stdout).toBe(stayed.stdout);
    expect(moved.stderr).toMatch(/^kubarium: this is a new cluster/);
    expect((await kubarium([...replay, '--new-cluster'])).stderr).toContain('needs --then');
  });

  test('a world without a version is the newest, with or without the snapshot', async () => {
    const commands = `set -e; kubectl create deployment web --image=nginx
      kubectl autoscale deployment web --cpu=50% --max=3; sleep 5; kubectl get pods -o kyaml`;
    const runs = [[], ['--world', 'three-nodes'], ['--world', 'three-nodes@latest', '--seed', '1']];
    const saved: string[] = [];
    for (const [i, flags] of runs.entries()) {
      const ended = await kubarium(['run', ...flags, '--save', `newest-${i}.json`], commands);
      expect(ended).toMatchObject({ code: 0, stderr: '' });
      saved.push(readFileSync(inFolder(`newest-${i}.json`), 'utf8'));
    }
    expect(new Set(saved).size).toBe(1);
    expect(JSON.parse(saved[0] ?? '').world).toBe(worldAt('three-nodes', latestRelease));
  });

  test('@1.33 runs that release, and its session replays the same', async () => {
    const args = ['run', '--world', 'three-nodes@1.33', '--save', 'base.json'];
    expect((await kubarium(args, 'kubectl version')).stdout).toContain('Server Version: v1.33.1');
    expect(readFileSync(inFolder('base.json'), 'utf8')).toContain('"world":"three-nodes@1.33.1"');
    expect(await kubarium(['replay', 'base.json'])).toMatchObject({
      stdout: expect.stringContaining(recordedHash('base.json')),
      stderr: '',
    });
  });

  test('a different seed gives a different history', async () => {
    await kubarium(['run', 'script.sh', '--seed', '2', '--save', 'other.json']);
    expect(recordedHash('other.json')).not.toBe(recordedHash('session.json'));
  });

  test('the startup snapshot contains the same history as a world that has just booted', () => {
    vi.stubEnv('XDG_CACHE_HOME', cacheHome);
    const snapshot = cachedSnapshot(path.join(root, 'dist-node/snapshot-entry.cjs')) ?? '';
    vi.unstubAllEnvs();
    const hash = execFileSync(process.execPath, ['--snapshot-blob', snapshot, bin]).toString();
    const definition = worldByName(defaultWorld) as WorldDefinition;
    const world = new World({ definition, seed: 1, epoch: defaultEpoch });
    world.runUntil(definition.openAt);
    expect(hash).toBe(`${world.hash}\n`);
  });

  test.skipIf(isWindows).each(['SIGTERM', 'SIGHUP', 'SIGKILL'] as const)(
    '%s ends the script, and no process keeps its output open',
    async (signal) => {
      const child = start(['run']);
      child.stdin.end('yes');
      await once(child.stdout, 'data');
      child.kill(signal);
      expect(await once(child, 'close')).toEqual([null, signal]);
    },
  );
});

describe('errors have a readable message and no stack trace', { timeout: 180_000 }, () => {
  beforeAll(() => {
    writeFileSync(inFolder('damaged.json'), '{"format":');
    const whole = {
      format: 'kubarium-session',
      version: 1,
      seed: 1,
      epoch: 0,
      inputs: [],
      until: 1,
    };
    writeFileSync(inFolder('newer.json'), JSON.stringify({ ...whole, version: 9 }));
    writeFileSync(inFolder('true.sh'), 'true\n');
    writeFileSync(inFolder('elsewhere.json'), JSON.stringify({ ...whole, world: 'moon' }));
  });
  test.each([
    [['frobnicate'], 2, 'kubarium: unknown command "frobnicate"'],
    [['run', '--frob'], 2, 'kubarium: unknown flag --frob'],
    [['run', 'nowhere.sh'], 1, 'kubarium: cannot read nowhere.sh: no such file'],
    [['run', '-', '--world', 'moon'], 2, 'kubarium: unknown world "moon"'],
    [
      ['run', '-', '--world', 'ha@1.32.0'],
      2,
      'kubarium: unknown world "ha@1.32.0": Kubarium does not simulate Kubernetes 1.32.0',
    ],
    [['run', '-', '--seed', 'x'], 2, 'kubarium: --seed must be a number, not "x"'],
    [['run', 'true.sh', '--save', 'true.sh/s.json'], 1, 'kubarium: cannot write true.sh/s.json: '],
    [['replay', 'damaged.json'], 1, 'kubarium: damaged.json is damaged: invalid JSON'],
    [['replay', 'newer.json'], 1, 'kubarium: newer.json has an unsupported version'],
    [['replay', 'elsewhere.json'], 1, 'kubarium: elsewhere.json uses the unknown world "moon"'],
    [['replay', 'elsewhere.json', '--until'], 2, 'kubarium: --until needs a value'],
    [['serve', 'damaged.json'], 1, 'kubarium: damaged.json is damaged: invalid JSON'],
    [
      ['serve', 'damaged.json', '--seed', '2'],
      2,
      'kubarium: --seed cannot be used with a session file',
    ],
    [['exec', '--', 'ls'], 2, 'kubarium: usage: kubarium exec'],
  ])('%j', async (args, code, message) => {
    const ended = await kubarium(args);
    expect(ended.code).toBe(code);
    expect(ended.stderr.startsWith(message), ended.stderr).toBe(true);
    expect(ended.stderr).not.toContain('    at ');
  });

  test('exec reports a server that is not listening', async () => {
    const gone = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => gone.once('listening', resolve));
    const address = `http://127.0.0.1:${(gone.address() as AddressInfo).port}`;
    await new Promise((resolve) => gone.close(resolve));
    const { code, stderr } = await kubarium(['exec', '--server', address, '--', 'ls']);
    expect(code).toBe(1);
    expect(stderr).toBe(`kubarium: cannot reach ${address}: connection refused\n`);
  });

  test('serve reports a port that is in use', async () => {
    const blocker = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => blocker.once('listening', resolve));
    const { port } = blocker.address() as AddressInfo;
    const { code, stderr } = await kubarium(['serve', '--rig', '--api-port', String(port)]);
    blocker.close();
    expect(code).toBe(1);
    expect(stderr).toContain(`cannot listen on port ${port}: address already in use`);
  });
});

/** Starts `serve` and waits until it is ready. */
async function serve(...args: string[]) {
  const served = start(['serve', '--api-port', '0', '--port', '0', ...args]);
  let printed = '';
  await new Promise<void>((resolve, reject) => {
    served.once('close', () => reject(new Error(printed)));
    served.stdout.setEncoding('utf8').on('data', (text: string) => {
      printed += text;
      if (printed.includes('Ctrl-C')) resolve();
    });
  });
  return { served, printed, config: /^kubeconfig +(\S+)$/m.exec(printed)?.[1] ?? '' };
}

/** Sends SIGINT and waits for the process to exit. */
async function stop(served: ChildProcess): Promise<void> {
  served.removeAllListeners('close');
  const ended = new Promise((resolve) => served.once('close', resolve));
  served.kill('SIGINT');
  await ended;
}

describe.skipIf(isWindows)('serve and exec', { timeout: 180_000 }, () => {
  let served: ChildProcess;
  let config = '';
  let printed = '';
  beforeAll(async () => {
    ({ served, config, printed } = await serve('--save', 'served.json'));
  }, 180_000);
  // Needed when the test that stops it is skipped.
  afterAll(() => void served.kill('SIGINT'));

  const exec = (...args: string[]) => kubarium(['exec', '--kubeconfig', config, ...args]);

  test('serve writes a kubeconfig with its address', () => {
    const server = /^API +(https:\S+)$/m.exec(printed)?.[1];
    expect(readFileSync(config, 'utf8')).toContain(`server: ${server}`);
  });

  test('serve names the release that it runs', () => {
    expect(printed).toContain(`${worldAt('three-nodes', latestRelease)}, seed 1`);
  });

  test('the simulated clock matches the real time', async () => {
    const { stdout } = await exec('--', 'date', '-u', '+%s');
    expect(Math.abs(Number(stdout) - Date.now() / 1_000)).toBeLessThan(20);
  });

  test('exec keeps several arguments intact, and runs a single one as a shell command', async () => {
    expect(await exec('--', 'echo', 'a  b', "it's")).toMatchObject({ stdout: "a  b it's\n" });
    expect(await exec('--', 'echo out; echo err >&2; exit 7')).toEqual({
      code: 7,
      stdout: 'out\n',
      stderr: 'err\n',
    });
  });

  test('exec -i forwards standard input', async () => {
    const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: from-stdin}\n';
    const args = ['exec', '--kubeconfig', config, '-i', '--', 'kubectl', 'apply', '-f', '-'];
    expect(await kubarium(args, manifest)).toMatchObject({
      stdout: 'configmap/from-stdin created\n',
    });
    const { stdout } = await exec('--', 'kubectl get configmap from-stdin -o name');
    expect(stdout).toBe('configmap/from-stdin\n');
  });

  test('the served history replays', async () => {
    await stop(served);
    const { code, stdout } = await kubarium(['replay', 'served.json', '--workers', '2']);
    expect(code).toBe(0);
    const inline = await kubarium(['replay', 'served.json']);
    expect(inline.stdout).toBe(stdout);
  });

  test(
    'serve continues a session that an earlier release saved',
    { timeout: 180_000 },
    async () => {
      const saved = path.resolve(import.meta.dirname, '../sessions/37c7164/served.json');
      const again = await serve(saved, '--save', 'again.json');
      config = again.config;
      expect(again.printed).toContain('@1.33.1, seed');
      const { stdout } = await exec('--', 'kubectl delete pod $(cat notes.txt)');
      expect(stdout).toMatch(/^pod "api-[\w-]+" deleted/);
      await stop(again.served);
      const look = 'kubectl get pods -o name | wc -l; kubectl get pod $(cat notes.txt)';
      const later = await kubarium(['replay', 'again.json', '--then', look]);
      expect(later).toMatchObject({ code: 1, stdout: '3\n' });
      expect(later.stderr).toContain('not found');
    },
  );

  test('a session is saved elsewhere if the --save path is not writable', async () => {
    const { served } = await serve('--rig', '--save', 'served.json/in.json');
    let stderr = '';
    served.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    await stop(served);
    const [, file = ''] =
      /^kubarium: cannot write served.json\/in.json: .*; saved to (.*) instead$/m.exec(stderr) ??
      [];
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({
      world: worldAt('rig', latestRelease),
    });
  });
});

describe.skipIf(isWindows)('--save', { timeout: 180_000 }, () => {
  const has = async (file: string, text: string) =>
    await expect
      .poll(() => existsSync(inFolder(file)) && readFileSync(inFolder(file), 'utf8'), {
        timeout: 120_000,
      })
      .toContain(text);
  const kill = async (child: ChildProcess, signal: NodeJS.Signals) => {
    child.removeAllListeners('close');
    child.kill(signal);
    return await once(child, 'close');
  };

  test('serve keeps the work of a closed terminal and of a kill, and continues it', async () => {
    const args = ['--world', 'one-node', '--save', 'days.json'];
    const create = (config: string, name: string) =>
      kubarium(['exec', '--kubeconfig', config, '--', `kubectl create configmap ${name}`]);
    const first = await serve(...args);
    await create(first.config, 'monday');
    await kill(first.served, 'SIGHUP');
    expect(statSync(inFolder('days.json')).mode & 0o077).toBe(0);
    const second = await serve(...args);
    await create(second.config, 'tuesday');
    await has('days.json', '"name":"tuesday"');
    await kill(second.served, 'SIGKILL');
    expect(
      await kubarium(['replay', 'days.json', '--then', 'kubectl get cm monday tuesday -o name']),
    ).toEqual({
      code: 0,
      stdout: 'configmap/monday\nconfigmap/tuesday\n',
      stderr: '',
    });
    expect(readdirSync(folder).filter((name) => /^days\.\d/.test(name))).toEqual([]);
    const other = await kubarium(['serve', '--world', 'ha', '--save', 'days.json']);
    expect(other.code).toBe(2);
    expect(other.stderr).toContain('days.json has a session of one-node');
  });

  test('run saves an ignored file only if the script needs it', async () => {
    mkdirSync(inFolder('shop'));
    const files = {
      '.gitignore': '*.local',
      'a.local': 'unread-value',
      'b.local': 'read-value',
      'task.yaml': 'for-learners',
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(inFolder(`shop/${name}`), text);
    const { stderr } = await kubarium(
      ['run', '--files', 'shop', '--save', 'shop.json'],
      'kubectl create configmap b --from-file=b.local',
    );
    expect(stderr).toMatch(/not saved: a.local\n.*needs them: b.local\n$/);
    expect(readFileSync(inFolder('shop.json'), 'utf8')).not.toContain('unread-value');
    const look = 'cat task.yaml; kubectl get configmap b -o jsonpath={.data.*}';
    expect(await kubarium(['replay', 'shop.json', '--then', look])).toEqual({
      code: 0,
      stdout: 'for-learnersread-value',
      stderr: '',
    });
  });

  test('run saves while its script runs, and when its terminal closes', async () => {
    const running = start(['run', '--save', 'endless.json']);
    running.stdin.end('kubectl create configmap early; while true; do sleep 1; done');
    await has('endless.json', '"name":"early"');
    const untilOf = () => JSON.parse(readFileSync(inFolder('endless.json'), 'utf8')).until;
    const before = untilOf();
    await setTimeout(300);
    expect(await kill(running, 'SIGHUP')).toEqual([null, 'SIGHUP']);
    expect(untilOf()).toBeGreaterThan(before);
  });
});

test.each(['--version', '-v', 'version'])(
  '%s prints the release that the help names',
  async (word) => {
    const { stdout } = await kubarium([word]);
    expect(stdout).toMatch(/^kubarium \d+\.\d+\.\d+(\+[\da-f]{7})?\n$/);
    expect((await kubarium(['--help'])).stdout).toContain(stdout.slice('kubarium '.length, -1));
  },
);
