/** A learner's faulty program fails as it would in a real cluster, and harms nothing else. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { createCluster } from '../../src/library/index.ts';
import type { Cluster } from '../../src/library/kubarium.d.ts';

let cluster: Cluster;
const output = async (script: string): Promise<string> => (await cluster.run(script)).stdout.trim();

async function startPod(name: string, code: string, fields: object = {}): Promise<void> {
  const container = { name, image: 'node:22-alpine', command: ['node', '-e', code], ...fields };
  const spec = {
    nodeName: 'worker-1',
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    containers: [container],
  };
  await cluster.write(
    'pod.json',
    JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }),
  );
  await cluster.run('kubectl apply -f pod.json; sleep 15');
}

const reasonOf = async (name: string): Promise<string> =>
  await output(`kubectl get pod ${name} -o jsonpath='{..state.terminated.reason}'`);

async function runOnLaptop(code: string) {
  await cluster.write('main.js', code);
  return await cluster.run('node main.js', { timeoutMs: 20_000 });
}

describe('beside a healthy Pod', () => {
  let visits = 0;
  beforeAll(async () => {
    cluster = await createCluster();
    await startPod(
      'counter',
      'let n = 0; require("http").createServer((_, res) => res.end(`${++n}`)).listen(80)',
    );
  });
  afterEach(async () => {
    const answer = await output('kubectl exec counter -- wget -qO- 127.0.0.1');
    if (answer !== String((visits += 1))) throw new Error(`the healthy Pod answered "${answer}"`);
  });

  it.each([
    ['buffers', 'setInterval(() => kept.push(Buffer.alloc(4e6)), 100)', '64Mi'],
    ['objects', 'for (;;) kept.push({})', '40Mi'],
    ['caught', 'for (;;) try { kept.push(new Uint8Array(1e7)) } catch {}', '64Mi'],
    ['unlimited', 'kept.push(new Uint8Array(1e9))', undefined],
    ['slow', 'for (;;) kept.push({})', undefined],
  ])('a leak ends in OOMKilled: %s', async (name, code, memory) => {
    await startPod(name, `const kept = []; ${code}`, { resources: { limits: { memory } } });
    expect(await reasonOf(name)).toBe('OOMKilled');
  });

  it('garbage with cycles is no leak', async () => {
    const code = 'for (let i = 0; i < 400; i++) { const o = [new Uint8Array(1e6)]; o.push(o) }';
    await startPod('cycles', code, { resources: { limits: { memory: '64Mi' } } });
    expect(await reasonOf('cycles')).toBe('Completed');
  });

  it("the largest program is killed when a machine's programs need too much", async () => {
    const holding = (bytes: number) =>
      `const a = new Uint8Array(${bytes}); setTimeout(() => a, 25e3)`;
    await startPod('larger', holding(2.4e8));
    await startPod('smaller', holding(1.8e8));
    expect([await reasonOf('larger'), await reasonOf('smaller')]).toEqual(['OOMKilled', '']);
  });

  it('one replica too many does not kill those that run', async () => {
    await cluster.write(
      'hold.js',
      'const a = new Uint8Array(1.5e8); setTimeout(() => console.log(process.argv[2], a[0]), 5e3)',
    );
    expect(await output('for i in 1 2 3; do node hold.js $i & sleep 1; done; sleep 6')).toBe(
      '1 0\n2 0',
    );
  });

  it('an endless loop prints what came before it, and fails its probe', async () => {
    const code = 'require("http").createServer(() => { console.log("in"); for (;;); }).listen(80)';
    const livenessProbe = { httpGet: { port: 80 }, initialDelaySeconds: 2, periodSeconds: 2 };
    await startPod('endless', code, { livenessProbe });
    expect(await output('kubectl logs endless')).toBe('in');
    expect(await output('kubectl events --for pod/endless')).toMatch(
      /Liveness probe failed.*deadline/,
    );
    expect(await reasonOf('endless')).toBe('Error');
  });

  it.each([
    'Array(2 ** 32 - 1).indexOf(1)',
    'const a = new Uint8Array(5e7); for (;;) a.fill(1)',
    'const again = () => void Promise.resolve().then(again); again()',
  ])('endless work inside the engine leaves the world running: %s', async (code) => {
    expect((await runOnLaptop(code)).code).toBe(124);
  });

  it('endless writes to the API are slowed down', async () => {
    await cluster.write(
      'writer.mjs',
      `const url = 'http://127.0.0.1:8001/api/v1/namespaces/default/configmaps';
      const headers = { 'content-type': 'application/json' };
      const body = JSON.stringify({ metadata: { generateName: 'a' }, data: { a: 'x'.repeat(1e5) } });
      for (;;) console.log((await fetch(url, { method: 'POST', headers, body })).status);`,
    );
    const created = await output(
      'timeout 11 kubectl proxy >/dev/null & sleep 1; timeout 9 node writer.mjs | grep -c 201',
    );
    expect(created).toBe('35');
  });

  it('signals do not pile up', async () => {
    const { stdout } = await runOnLaptop(`process.on('SIGHUP', console.log);
      const flood = () => { for (let i = 0; i < 100; i++) process.kill(process.pid, 'SIGHUP') };
      flood(); setTimeout(flood, 100); setTimeout(() => {}, 200)`);
    expect(stdout).toBe('SIGHUP 1\n'.repeat(2));
  });

  it.each([
    ['maxHeaderSize', 'createServer({ maxHeaderSize: 9 })'],
    ['reusePort', 'createServer().listen({ port: 8080, reusePort: true })'],
  ])('an option without effect is refused: %s', async (name, call) => {
    expect((await runOnLaptop(`require('http').${call}`)).stderr).toContain(
      `${name} is not simulated`,
    );
  });

  it('a CPU limit slows the same work down', async () => {
    const code = `const start = Date.now(); for (let i = 0; i < 3e5; i++) Math.sqrt(i);
      setTimeout(() => console.log(Date.now() - start))`;
    await startPod('free', code);
    await startPod('throttled', code, { resources: { limits: { cpu: '100m' } } });
    const free = Number(await output('kubectl logs free'));
    const throttled = Number(await output('kubectl logs throttled'));
    expect(throttled / free).toBeGreaterThan(7);
    expect(throttled / free).toBeLessThan(13);
  });

  it('process.cpuUsage counts work, and not waiting', async () => {
    const { stdout } = await runOnLaptop(`const end = Date.now() + 300; while (Date.now() < end);
      setTimeout(() => console.log(process.cpuUsage().user / 1e6), 2000)`);
    expect(Number(stdout)).toBeCloseTo(0.3, 1);
  });

  it('a loop that waits for the clock ends on time', async () => {
    const before = await cluster.now();
    expect(
      (await runOnLaptop('const end = Date.now() + 15e3; while (Date.now() < end);')).code,
    ).toBe(0);
    expect(((await cluster.now()) - before) / 1000).toBeCloseTo(15, 0);
  });

  it.each([
    'function f() { f() } f()',
    'function f() { [1, 2].sort(f) } f()',
    'JSON.parse("[".repeat(1e5))',
  ])('deep recursion throws, and names the line: %s', async (code) => {
    const { stderr } = await runOnLaptop(`\n${code}`);
    expect(stderr).toMatch(/RangeError: Maximum call stack size exceeded[^]*main\.js:2/);
  });

  it('more programs than the engine has instances keep their own state', async () => {
    await cluster.write(
      'sum.js',
      `let sum = 0; const timer = setInterval(() => sum += +process.argv[2], 100);
      setTimeout(() => { clearInterval(timer); console.log(sum) }, 550)`,
    );
    const sums = await output('(for i in $(seq 30); do node sum.js $i & done; wait) | sort -n');
    expect(sums).toBe(Array.from({ length: 30 }, (_, index) => 5 * (index + 1)).join('\n'));
  });
});

it('a closed cluster frees the memory of its running programs', async () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc');
  const grow = vi.spyOn(WebAssembly.Memory.prototype, 'grow');
  cluster = await createCluster();
  await cluster.run(
    `docker run -d node:22-alpine -e 'a = new Uint8Array(5e7); setInterval(() => a, 1e3)'; sleep 2`,
  );
  const memory = new WeakRef(grow.mock.contexts.at(-1));
  grow.mockRestore();
  expect(memory.deref().buffer.byteLength).toBeGreaterThan(5e7);
  await cluster.close();
  await vi.waitFor(() => {
    collectGarbage();
    expect(memory.deref() === undefined).toBe(true);
  }, 60_000);
});
