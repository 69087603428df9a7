/** The official client's streams: exec, attach, logs, port-forward, copies, metrics. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import net, { type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import {
  Attach,
  CoreV1Api,
  Cp,
  Exec,
  Log,
  Metrics,
  PortForward,
  topNodes,
  type V1Status,
} from '@kubernetes/client-node';
import { afterAll, expect, test, vi } from 'vitest';
import { OutputCollector, serveCluster, until } from './rig.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });
const world = await serveCluster(`
    kubectl run box --image=busybox:1.36 -- sh -c 'while true; do echo tick; sleep 1; done'
    kubectl run web --image=nginx:1.27
    kubectl wait --for=condition=Ready pod --all --timeout=120s`);
afterAll(() => world.cluster.close());

interface ExecResult {
  readonly stdout: Buffer;
  readonly stderr: string;
  readonly status: V1Status;
}

async function exec(command: string[], input?: Buffer, isTty = false): Promise<ExecResult> {
  const [stdout, stderr] = [new OutputCollector(), new OutputCollector()];
  const stdin = input === undefined ? null : new PassThrough();
  const status = await new Promise<V1Status>((resolve, reject) => {
    new Exec(world.config)
      .exec('default', 'box', 'box', command, stdout, isTty ? null : stderr, stdin, isTty, resolve)
      .then(() => stdin?.end(input), reject);
  });
  return { stdout: stdout.bytes, stderr: stderr.text, status };
}

test('exec returns stdout, stderr and the exit code as a Status', async () => {
  const { stdout, stderr, status } = await exec(['sh', '-c', 'echo out; echo err >&2; exit 7']);
  expect([stdout.toString(), stderr]).toEqual(['out\n', 'err\n']);
  expect(status).toMatchObject({
    status: 'Failure',
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: '7' }] },
  });
});

test('exec reports an executable that is not found', async () => {
  const { status } = await exec(['nothing']);
  expect(status).toMatchObject({ status: 'Failure', reason: 'InternalError', code: 500 });
  expect(status.message).toContain('exec: "nothing": executable file not found in $PATH');
});

test('exec passes binary data unchanged in both directions', async () => {
  const bytes = Buffer.from(Array.from({ length: 100_000 }, (_, i) => (i * 31 + (i >> 7)) & 255));
  const { stdout, status } = await exec(['cat'], bytes);
  expect(status.status).toBe('Success');
  expect(stdout.equals(bytes)).toBe(true);
});

test('exec with a TTY echoes input, handles backspace and ends lines with CRLF', async () => {
  const typed = Buffer.from('stty sizx\x7fe\rexit 3\r');
  const { stdout, status } = await exec(['sh'], typed, true);
  expect(stdout.toString()).toContain('stty sizx\b \be\r\n');
  expect(stdout.toString()).toContain('24 80\r\n');
  expect(status.details?.causes?.[0]?.message).toBe('3');
});

test("attach streams a container's new output", async () => {
  const out = new OutputCollector();
  const socket = await new Attach(world.config).attach(
    'default',
    'box',
    'box',
    out,
    null,
    null,
    false,
  );
  await until(() => out.text.includes('tick\n'));
  socket.close();
  expect(out.text).toMatch(/^(tick\n)+$/);
});

test('following a log streams new lines', async () => {
  const out = new OutputCollector();
  const gone = await new Log(world.config).log('default', 'box', 'box', out, {
    follow: true,
    tailLines: 1,
  });
  await until(() => out.text.split('\n').length > 2);
  gone.abort();
  expect(out.text).toMatch(/^(tick\n)+$/);
});

test('port-forward serves a page on a local port, and reports a closed Pod port', async () => {
  const forward = new PortForward(world.config);
  const errors = new OutputCollector();
  const server = net.createServer((socket) => {
    void forward.portForward('default', 'web', [80], socket, errors, socket);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const answer = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  expect(await answer.text()).toContain('Welcome to nginx!');
  server.close();
  await forward.portForward(
    'default',
    'web',
    [81],
    new OutputCollector(),
    errors,
    new PassThrough(),
  );
  await until(() => errors.text !== '');
  expect(errors.text).toContain('dial tcp4 127.0.0.1:81: connect: connection refused');
});

test('cp copies a binary file into a Pod', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'kubarium-'));
  const bytes = Buffer.from(Array.from({ length: 5_000 }, (_, i) => (i * 7) & 255));
  await writeFile(path.join(folder, 'bytes'), bytes);
  await new Cp(world.config).cpToPod('default', 'box', 'box', folder, '/tmp');
  let copied: Buffer = Buffer.alloc(0);
  while (copied.length < bytes.length) copied = (await exec(['cat', '/tmp/bytes'])).stdout;
  await rm(folder, { recursive: true });
  expect(copied.equals(bytes)).toBe(true);
});

test('topNodes lists all Nodes, and the metrics API returns one item per Node or an error', async () => {
  const nodes = await topNodes(world.config.makeApiClient(CoreV1Api));
  expect(nodes.map(({ Node }) => Node.metadata?.name)).toEqual([
    'control-plane',
    'worker-1',
    'worker-2',
  ]);
  const metrics = await new Metrics(world.config).getNodeMetrics().then(
    ({ items }) => items.length,
    (problem: { code?: number }) => problem.code,
  );
  // The 404 page of an unserved API group is not JSON, which this client reports as a 500.
  expect([3, 500]).toContain(metrics);
});
