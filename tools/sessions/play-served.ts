/**
 * Plays a scenario against `kubarium serve`, through its API and its page. Returns the session that
 * `--save` writes.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { parse } from 'yaml';
import { durationMs } from '../../src/session/player.ts';
import type { PageMessage, ServedMessage } from '../../src/worker/protocol.ts';
import { ScenarioPlayer } from './scenario-player.ts';
import type { Step, Scenario } from './scenario.ts';

/** Simulated ms per real ms. */
const speed = 5;

/** @param checkout the checkout whose `kubarium serve` is used. Its page must be built. */
export async function playServed(
  { world, seed, steps }: Scenario,
  checkout: string,
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const file = join(folder, 'session.json');
  const args = ['--http', '--port=0', '--api-port=0', `--world=${world}`, `--seed=${seed}`];
  const places = [`--speed=${speed}`, `--save=${file}`, `--kubeconfig=${join(folder, 'config')}`];
  const program = join(checkout, 'bin/kubarium.js');
  const server = spawn(process.execPath, [program, 'serve', ...args, ...places], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise((resolve) => server.once('exit', resolve));
  try {
    const output = await waitUntilServing(server);
    const app = urlIn(output, 'app');
    const cookies = (await fetch(app, { redirect: 'manual' })).headers.getSetCookie();
    const headers = { cookie: cookies.map((cookie) => cookie.split(';')[0]).join('; ') };
    const page = new WebSocket(new URL('live', app.replace('http', 'ws')), { headers });
    const user = await connectUser(page);
    for (const step of steps) {
      if (isRequest(step)) await sendRequest(urlIn(output, 'API'), step, user);
      else await user.do(step);
    }
    page.close();
    server.kill('SIGINT');
    await ended;
    return readFileSync(file, 'utf8');
  } finally {
    server.kill();
    rmSync(folder, { recursive: true });
  }
}

/** Waits until the server is ready, and returns its output. */
async function waitUntilServing(server: ChildProcess): Promise<string> {
  let output = '';
  for await (const piece of server.stdout ?? []) {
    output += String(piece);
    if (output.includes('Ctrl-C')) return output;
  }
  throw new Error(`it does not serve: ${output}`);
}

function urlIn(output: string, what: string): string {
  const [, place] = new RegExp(`^${what} +(http\\S+)`, 'm').exec(output) ?? [];
  if (place === undefined) throw new Error(`it serves no ${what}: ${output}`);
  return place;
}

/** Returns a simulated user who sends the page's messages over the socket. */
async function connectUser(socket: WebSocket): Promise<ScenarioPlayer> {
  let calls = 0;
  const send = (message: PageMessage) => socket.send(JSON.stringify(message));
  const call = async (method: 'act' | 'seek', given: unknown) =>
    send({ id: (calls += 1), call: method, with: [given] });
  const user = new ScenarioPlayer({
    director: { act: (input) => call('act', input), seek: (at) => call('seek', at) },
    pass: (ms) => setTimeout(ms / speed),
  });
  socket.on('message', (data) => {
    const message = JSON.parse(String(data)) as ServedMessage;
    if ('failed' in message) throw new Error(message.failed);
    if (!('update' in message)) return;
    user.handleUpdate(message.update);
    send({ heard: message.count });
  });
  await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject));
  return user;
}

const request = /^(GET|POST|PUT|PATCH|DELETE) (\S+)(?: {2}# \^C after (\w+))?$/;

const isRequest = ({ line }: Step): boolean => /^[A-Z]+ \//.test(line);

async function sendRequest(server: string, step: Step, user: ScenarioPlayer): Promise<void> {
  const line = user.fillPatterns(step.line);
  const [, method = '', path = '', after] = request.exec(line) ?? [];
  const body = step.text === '' ? null : JSON.stringify(parse(user.fillPatterns(step.text)));
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const aborter = new AbortController();
  const answer = await fetch(`${server}${path}`, {
    method,
    signal: aborter.signal,
    headers: { 'content-type': type },
    body,
  });
  if (after === undefined) return user.addOutput(`${line}\n${await answer.text()}`);
  await setTimeout(durationMs(after) / speed);
  aborter.abort();
}
