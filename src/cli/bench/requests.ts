/** Measures API requests per second, in a world and through the bridge, and watch fan-out. */
import http, { type Server } from 'node:http';
import net, { type AddressInfo, type Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import type { ApiRequest, ServerMessage } from '../../k8s/client/wire.ts';
import { timeResolution } from '../../kernel/index.ts';
import { World } from '../../world/index.ts';
import { createBridge } from '../bridge/bridge.ts';
import { adminCredential } from '../bridge/authenticator.ts';
import { defaultEpoch } from '../../world/definition.ts';
import { selectWorld } from '../open-world.ts';
import { PacedWorld } from '../paced-world.ts';
import { type Measurement, median } from './measure.ts';

const configMaps = '/api/v1/namespaces/default/configmaps';
const listed = 100;
const perRun = 2_000;
const runs = 5;

const configMap = (name: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { ...name, labels: { app: 'bench' } },
  data: { text: 'x'.repeat(400) },
});

type Verb = 'get' | 'list' | 'create';
const verbs: readonly Verb[] = ['get', 'list', 'create'];

const requests: Readonly<Record<Verb, ApiRequest>> = {
  get: { method: 'GET', path: `${configMaps}/a-1` },
  list: { method: 'GET', path: configMaps, query: { labelSelector: 'listed=yes' } },
  create: { method: 'POST', path: configMaps, body: configMap({ generateName: 'b-' }) },
};

/** A world with a client that sends requests without waiting for real time. */
class InProcessClient {
  readonly world: World;
  onMessage: (client: number, message: ServerMessage) => void = () => undefined;
  private lastId = 0;

  constructor() {
    const { definition } = selectWorld();
    const answer = (client: number, message: ServerMessage) => this.onMessage(client, message);
    this.world = new World({ definition, seed: 1, epoch: defaultEpoch, answer });
    this.world.runUntil(definition.openAt);
    for (let i = 0; i < listed; i += 1) {
      const { metadata, ...rest } = configMap({ name: `a-${i}` });
      const labels = { app: 'bench', listed: 'yes' };
      const body = { ...rest, metadata: { ...metadata, labels } };
      this.repeat({ method: 'POST', path: configMaps, body });
    }
  }

  /** Sends a request `times` times, each after the previous response. */
  repeat(request: ApiRequest, times = 1): void {
    let left = times;
    const next = () => this.send(1, request);
    this.onMessage = (_, message) => {
      if (message.type !== 'response') return;
      if (message.response.status >= 300) throw new Error(JSON.stringify(message.response.body));
      left -= 1;
      if (left > 0) next();
    };
    next();
    while (left > 0) this.world.runUntil(this.world.now + 1);
  }

  send(client: number, request: ApiRequest): void {
    const whole = { credential: adminCredential, ...request };
    const message = { type: 'request', id: (this.lastId += 1), request: whole };
    this.world.enter({
      at: this.world.now + timeResolution,
      input: { type: 'api', client, message },
    });
  }
}

/** Measures the API server alone, as the cluster's own programs reach it. */
export function requestsInside(bareMs: number): readonly Measurement[] {
  const inside = new InProcessClient();
  return verbs.map((verb) => {
    const times = Array.from({ length: runs + 1 }, () => {
      const start = performance.now();
      inside.repeat(requests[verb], perRun);
      return performance.now() - start;
    });
    return rate(`in-process requests, ${nameOf(verb)}`, median(times.slice(1)), bareMs);
  });
}

const nameOf = (verb: Verb): string => (verb === 'list' ? `list of ${listed}` : verb);

const rate = (name: string, ms: number, bareMs: number): Measurement => ({
  name,
  value: (perRun / ms) * 1_000,
  unit: 'req/s',
  bareSteps: ms / perRun / bareMs,
});

/** Measures requests over HTTP with keep-alive, compared with a server that only returns `{}`. */
export async function requestsThroughBridge(bareMs: number): Promise<readonly Measurement[]> {
  const inside = new InProcessClient();
  const paced = new PacedWorld(inside.world, 1);
  inside.onMessage = (client, message) => paced.answer(client, message);
  paced.start();
  const echo = http.createServer((message, out) => {
    message.resume().once('end', () => out.end('{}'));
  });
  const bridge = createBridge(paced);
  try {
    const figures: Measurement[] = [];
    const echoed = await throughHttp(await portOf(echo), requests.get);
    figures.push(rate('HTTP echo baseline', echoed, bareMs));
    const port = await portOf(bridge);
    for (const verb of verbs) {
      const ms = await throughHttp(port, requests[verb]);
      const figure = rate(`requests over HTTP, ${nameOf(verb)}`, ms, bareMs);
      figures.push({ ...figure, aim: `${(ms / echoed).toFixed(1)} echoes` });
    }
    return figures;
  } finally {
    paced.stop();
    for (const server of [echo, bridge]) {
      server.closeAllConnections();
      server.close();
    }
  }
}

async function portOf(server: Server): Promise<number> {
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  return (server.address() as AddressInfo).port;
}

const connections = 64;

/** Returns the median time of a batch of requests over parallel connections, in ms. */
async function throughHttp(port: number, request: ApiRequest): Promise<number> {
  const agent = new http.Agent({ keepAlive: true, maxSockets: connections });
  const query = new URLSearchParams(request.query as Record<string, string>).toString();
  const path = `${request.path}${query === '' ? '' : `?${query}`}`;
  const body = request.body === undefined ? undefined : JSON.stringify(request.body);
  const options = {
    port,
    path,
    agent,
    host: '127.0.0.1',
    method: request.method,
    headers: {
      'content-type': 'application/json',
      'content-length': Buffer.byteLength(body ?? ''),
    },
  };
  const one = () =>
    new Promise<void>((resolve, reject) => {
      http
        .request(options, (answer) => {
          if ((answer.statusCode ?? 500) >= 300)
            reject(new Error(`unexpected HTTP status ${answer.statusCode}`));
          answer.resume().once('end', resolve);
        })
        .on('error', reject)
        .end(body);
    });
  const times: number[] = [];
  for (let run = 0; run <= runs; run += 1) {
    let left = perRun;
    const worker = async () => {
      for (; left > 0;) {
        left -= 1;
        await one();
      }
    };
    const start = performance.now();
    await Promise.all(Array.from({ length: connections }, worker));
    times.push(performance.now() - start);
  }
  agent.destroy();
  return median(times.slice(1));
}

const writes = 21;

/** Measures the time from a write until its last watch event, inside the world. */
export function fanOutInside(bareMs: number, watchers = 5_000): Measurement {
  const inside = new InProcessClient();
  let received = 0;
  inside.onMessage = (_, message) => {
    if (message.type === 'event' || message.type === 'response') received += 1;
  };
  const { world } = inside;
  for (let client = 2; client < watchers + 2; client += 1) {
    const query = { watch: 'true', labelSelector: 'app=bench,listed!=yes' };
    inside.send(client, { method: 'GET', path: configMaps, query });
  }
  while (received < watchers) world.runUntil(world.now + 1);
  const times: number[] = [];
  for (let i = 0; i < writes; i += 1) {
    received = 0;
    const start = performance.now();
    inside.send(1, { method: 'POST', path: configMaps, body: configMap({ name: `fan-${i}` }) });
    while (received <= watchers) world.runUntil(world.now + 0.5);
    times.push(performance.now() - start);
  }
  return fanOut(`write to ${watchers} watchers`, median(times), watchers, bareMs);
}

const fanOut = (name: string, ms: number, watchers: number, bareMs: number): Measurement => ({
  name,
  value: ms,
  unit: 'ms',
  bareSteps: ms / watchers / bareMs,
});

/** Measures watch fan-out over HTTP, with one connection per watcher in this process. */
export async function fanOutThroughBridge(bareMs: number, watchers = 1_000): Promise<Measurement> {
  const inside = new InProcessClient();
  const paced = new PacedWorld(inside.world, 1);
  inside.onMessage = (client, message) => paced.answer(client, message);
  paced.start();
  const bridge = createBridge(paced);
  const port = await portOf(bridge);
  const clients: Awaited<ReturnType<typeof watchClient>>[] = [];
  // Connect in batches, so that the listen backlog does not overflow.
  while (clients.length < watchers) {
    const some = Math.min(100, watchers - clients.length);
    clients.push(...(await Promise.all(Array.from({ length: some }, () => watchClient(port)))));
  }
  const times: number[] = [];
  for (let i = 0; i < writes; i += 1) {
    const received = Promise.all(clients.map(({ next }) => next()));
    const start = performance.now();
    const body = JSON.stringify(configMap({ name: `fan-${i}` }));
    const headers = { 'content-type': 'application/json' };
    const url = `http://127.0.0.1:${port}${configMaps}`;
    const { status } = await fetch(url, { method: 'POST', headers, body });
    if (status !== 201) throw new Error(`unexpected HTTP status ${status}`);
    await received;
    times.push(performance.now() - start);
  }
  for (const { socket } of clients) socket.destroy();
  paced.stop();
  bridge.closeAllConnections();
  bridge.close();
  return fanOut(`write to ${watchers} HTTP watchers`, median(times), watchers, bareMs);
}

/** Opens a watch on a raw socket. `next` resolves when another chunk arrives. */
async function watchClient(port: number): Promise<{ socket: Socket; next: () => Promise<void> }> {
  const socket = net.connect(port, '127.0.0.1');
  let waiting: (() => void) | undefined;
  const next = () =>
    new Promise<void>((resolve, reject) => ([waiting, failed] = [resolve, reject]));
  let failed: ((problem: Error) => void) | undefined;
  socket.on('data', () => waiting?.());
  socket.on('error', (problem) => failed?.(problem));
  const opened = next();
  socket.write(
    `GET ${configMaps}?watch=true&labelSelector=app%3Dbench,listed!%3Dyes HTTP/1.1\r\n` +
      'host: 127.0.0.1\r\n\r\n',
  );
  await opened;
  return { socket, next };
}
