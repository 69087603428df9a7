/**
 * Plays a scenario on a cluster that `kubarium serve` serves: with a client of its API, and at its page.
 * The session is the file that `--save` leaves.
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
import { Person } from './person.ts';
import type { Step, Scenario } from './scenario.ts';

/** Simulated ms per real ms. */
const speed = 5;

/** @param checkout whose `kubarium serve` it is; its page must be built. */
export async function playServed(
  { world, seed, steps }: Scenario,
  checkout: string,
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'kubarium-'));
  const file = join(folder, 'session.json');
  const words = ['--http', '--port=0', '--api-port=0', `--world=${world}`, `--seed=${seed}`];
  const places = [`--speed=${speed}`, `--save=${file}`, `--kubeconfig=${join(folder, 'config')}`];
  const program = join(checkout, 'bin/kubarium.js');
  const server = spawn(process.execPath, [program, 'serve', ...words, ...places], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise((resolve) => server.once('exit', resolve));
  try {
    const said = await begun(server);
    const page = new WebSocket(new URL('live', placeIn(said, 'app').replace('http', 'ws')));
    const person = await arrived(page);
    for (const step of steps) {
      if (isRequest(step)) await ask(placeIn(said, 'API'), step, person);
      else await person.do(step);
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

/** What the server says when it serves. */
async function begun(server: ChildProcess): Promise<string> {
  let said = '';
  for await (const piece of server.stdout ?? []) {
    said += String(piece);
    if (said.includes('Ctrl-C')) return said;
  }
  throw new Error(`it does not serve: ${said}`);
}

function placeIn(said: string, what: string): string {
  const [, place] = new RegExp(`^${what} +(http\\S+)`, 'm').exec(said) ?? [];
  if (place === undefined) throw new Error(`it serves no ${what}: ${said}`);
  return place;
}

/** Somebody at the served page, which speaks as the page does. */
async function arrived(socket: WebSocket): Promise<Person> {
  let calls = 0;
  const say = (message: PageMessage) => socket.send(JSON.stringify(message));
  const call = async (door: 'act' | 'seek', given: unknown) =>
    say({ id: (calls += 1), call: door, with: [given] });
  const person = new Person({
    director: { act: (input) => call('act', input), seek: (at) => call('seek', at) },
    pass: (ms) => setTimeout(ms / speed),
  });
  socket.on('message', (data) => {
    const message = JSON.parse(String(data)) as ServedMessage;
    if ('failed' in message) throw new Error(message.failed);
    if (!('update' in message)) return;
    person.see(message.update);
    say({ heard: message.count });
  });
  await new Promise((resolve, reject) => socket.once('open', resolve).once('error', reject));
  return person;
}

const request = /^(GET|POST|PUT|PATCH|DELETE) (\S+)(?: {2}# \^C after (\w+))?$/;

const isRequest = ({ line }: Step): boolean => /^[A-Z]+ \//.test(line);

async function ask(server: string, step: Step, person: Person): Promise<void> {
  const line = person.filled(step.line);
  const [, method = '', path = '', after] = request.exec(line) ?? [];
  const body = step.text === '' ? null : JSON.stringify(parse(person.filled(step.text)));
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const aborter = new AbortController();
  const answer = await fetch(`${server}${path}`, {
    method,
    signal: aborter.signal,
    headers: { 'content-type': type },
    body,
  });
  if (after === undefined) return person.look(`${line}\n${await answer.text()}`);
  await setTimeout(durationMs(after) / speed);
  aborter.abort();
}
