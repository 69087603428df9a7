/** Uses the library in another project, from the package that `npm pack` makes of the existing build. */
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ensureBuilt } from '../../bin/build.js';

const root = join(import.meta.dirname, '../..');
const project = mkdtempSync(join(tmpdir(), 'kubarium-package-'));
const bin = 'node_modules/kubarium/bin/kubarium.js';
const manual = readFileSync(join(root, 'docs/library.md'), 'utf8');
const examples = [...manual.matchAll(/^```js\r?\n([^]*?)^```/gm)].map(([, code]) => code);
const readJson = (file: string) => JSON.parse(readFileSync(join(project, file), 'utf8'));

function write(file: string, text: string): string {
  writeFileSync(join(project, file), text);
  return file;
}

/** Runs Node in the project. It must exit by itself, with nothing on stderr. */
function node(...args: string[]): string {
  const options = { cwd: project, encoding: 'utf8', timeout: 170_000 } as const;
  const { stdout, stderr, status } = spawnSync(process.execPath, args, options);
  expect({ stderr, status }, stdout).toEqual({ stderr: '', status: 0 });
  return stdout;
}

beforeAll(() => {
  ensureBuilt();
  const pack = `npm pack "${root}" --ignore-scripts --offline --loglevel error`;
  const tarball = execSync(pack, { cwd: project, encoding: 'utf8' }).trim().split('\n').at(-1);
  execFileSync('tar', ['-xzf', tarball], { cwd: project });
  const { dependencies } = readJson('package/package.json');
  for (const name of [...Object.keys(dependencies), '@kubernetes/client-node', '@types/node']) {
    const link = join(project, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), link, 'junction');
  }
  renameSync(join(project, 'package'), join(project, 'node_modules/kubarium'));
});
afterAll(() => rmSync(project, { recursive: true }));

test("the manual's examples print what their comments say, and the saved session replays", () => {
  expect(examples).toHaveLength(2);
  for (const code of examples)
    expect(node(write('example.mjs', code))).toBe(
      `${/console\.log.* \/\/ (.*)/.exec(code)?.[1]}\n`,
    );
  expect(node(bin, 'replay', 'exercise.json')).toContain(
    readJson('exercise.json').record.mark.hash,
  );
});

test.each(['one-node', 'one-node@1.33'])('%s prints what `kubarium run` prints', (world) => {
  const script = `set -e; kubectl version; kubectl get pods -A -o wide; kubectl explain pod.spec.nodeName
    npm install express; node -p 'typeof require("express") + Math.random()'`;
  const program = `import assert from 'node:assert/strict';
    const handlers = () => process.eventNames().map((name) => [name, process.listenerCount(name)]);
    const before = handlers();
    const library = await import('kubarium');
    const cluster = await library.createCluster({ world: '${world}', seed: 7 });
    const { stdout } = await cluster.run(${JSON.stringify(script)});
    assert.deepEqual(handlers(), before);
    assert.deepEqual(Object.keys(library), ['createCluster']);
    assert.ok(Object.values(cluster).every((member) => typeof member === 'function'));
    process.stdout.write(stdout);`;
  const printed = node(write('same.mjs', program));
  expect(printed).toMatch(/NodeName [^]*function0\./);
  expect(printed).toBe(node(bin, 'run', write('same.sh', script), '--world', world, '--seed', '7'));
});

test('CommonJS finds the library and its package.json', () => {
  const program = `require.resolve('kubarium/package.json');
    console.log(typeof require('kubarium').createCluster);`;
  expect(node('--no-warnings', write('paths.cjs', program))).toBe('function\n');
});

test('the types need no other package, accept the examples, and reject wrong uses', () => {
  const consumer = `import { type Cluster, createCluster } from 'kubarium';
    await using cluster: Cluster = await createCluster();
    const { code }: { code: number } = await cluster.run('cat', { stdin: '' });
    // @ts-expect-error
    await createCluster({ seed: '1' });
    // @ts-expect-error
    await cluster.fault({ do: 'partition', machine: 'worker-1' });
    // @ts-expect-error
    (await cluster.get('pod', 'web')).metadata;
    // @ts-expect-error
    cluster.world;`;
  const tsc = (files: string[], options: object): string => {
    const compilerOptions = {
      strict: true,
      noEmit: true,
      module: 'nodenext',
      lib: ['es2022'],
      ...options,
    };
    write('tsconfig.json', JSON.stringify({ files, compilerOptions }));
    return node(join(root, 'node_modules/@typescript/native/bin/tsc'));
  };
  expect(tsc([write('consumer.mts', consumer)], { types: [] })).toBe('');
  const files = examples.map((code, i) => write(`example-${i}.mts`, code));
  expect(tsc(files, { types: ['node'], skipLibCheck: true })).toBe('');
});
