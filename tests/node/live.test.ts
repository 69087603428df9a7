/**
 * The app with a served simulation: all pages share the present, and each can rewind on its own.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { appServer } from '../../src/cli/bridge/app-server.ts';
import { LivePlayback } from '../../src/cli/live/live-playback.ts';
import { SharedWorld } from '../../src/cli/live/shared-world.ts';
import { PacedWorld } from '../../src/cli/paced-world.ts';
import type {
  DiagramView,
  StatechartData,
  Playback,
  ServedMessage,
  ViewUpdate,
} from '../../src/worker/protocol.ts';
import { worldByName } from '../../src/world/index.ts';

const dist = mkdtempSync(path.join(tmpdir(), 'kubarium-dist-'));
beforeAll(() => writeFileSync(path.join(dist, 'index.html'), '<title>the page</title>'));

const token = 's3cret';
const cookieFor = (address: string) => ({ cookie: `kubarium-${address.split(':')[1]}=${token}` });

let cleanups: (() => void)[] = [];
afterEach(() => {
  for (const end of cleanups) end();
  cleanups = [];
});

/** Serves a one-node cluster on a free port, at ten times real speed. */
async function served(): Promise<{ address: string; world: SharedWorld }> {
  const definition = worldByName('one-node');
  if (definition === undefined) throw new Error('no world');
  const nobody = { sink: () => undefined, answer: () => undefined };
  const opening = { definition, seed: 1, epoch: 1_767_268_680_000, ...nobody };
  const world = new SharedWorld(opening, undefined);
  const paced = new PacedWorld(world, 10);
  const live = new LivePlayback(world, paced, 10);
  const host = '127.0.0.1';
  const options = { host, port: 0, live, token };
  const server: Server = appServer(dist, options);
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  paced.start();
  cleanups.push(() => {
    live.stop();
    paced.stop();
    server.closeAllConnections();
    server.close();
  });
  return { world, address: `127.0.0.1:${(server.address() as AddressInfo).port}` };
}

/** A fake page that records its updates and sends calls. */
class Page {
  readonly pods = new Map<string, string>();
  text = '';
  now = 0;
  playback: Playback | undefined;
  closed: number | undefined;
  private readonly socket: WebSocket;
  private readonly asked = new Map<number, (message: ServedMessage) => void>();
  private lastId = 0;

  constructor(address: string, headers: Record<string, string> = {}) {
    this.socket = new WebSocket(`ws://${address}/live`, {
      headers: { ...cookieFor(address), ...headers },
    });
    this.socket.on('message', (data) => this.onMessage(JSON.parse(String(data)) as ServedMessage));
    this.socket.on('close', (code) => (this.closed = code));
    this.socket.on('error', () => (this.closed = 0));
    cleanups.push(() => this.socket.terminate());
  }

  async call(call: string, ...words: unknown[]): Promise<unknown> {
    this.lastId += 1;
    const id = this.lastId;
    const answered = new Promise<ServedMessage>((resolve) => this.asked.set(id, resolve));
    this.send(JSON.stringify({ id, call, with: words }));
    const message = await answered;
    if (!('id' in message)) throw new Error('no answer');
    if (message.failed !== undefined) throw new Error(message.failed);
    return message.value;
  }

  send(text: string): void {
    this.socket.send(text);
  }

  type(text: string): Promise<unknown> {
    return this.call('act', { type: 'line', terminal: 'console', text });
  }

  private onMessage(message: ServedMessage): void {
    if (!('update' in message)) return this.asked.get(message.id)?.(message);
    this.applyUpdate(message.update);
    this.playback = message.playback;
    this.send(JSON.stringify({ heard: message.count }));
  }

  private applyUpdate(update: ViewUpdate): void {
    if (update.reset) {
      this.pods.clear();
      this.text = '';
    }
    this.now = update.now;
    for (const { uid, name, status } of update.pods) this.pods.set(uid, `${name} ${status}`);
    for (const { uid, status } of update.podChanges ?? []) {
      if (status) this.pods.set(uid, `${this.pods.get(uid)?.split(' ')[0]} ${status}`);
    }
    for (const uid of update.removed) this.pods.delete(uid);
    for (const { text } of update.terminals) this.text = update.isJump ? text : this.text + text;
  }

  has(pod: RegExp): boolean {
    return [...this.pods.values()].some((line) => pod.test(line));
  }
}

async function until(what: () => boolean): Promise<void> {
  await expect.poll(what, { timeout: 30_000, interval: 20 }).toBe(true);
}

describe('a served simulation', () => {
  it('is shared by all pages, and each page can rewind on its own', async () => {
    const { address, world } = await served();
    const [anne, bob] = [new Page(address), new Page(address)];
    await until(() => anne.has(/^etcd-/) && bob.has(/^etcd-/));
    const before = world.now;
    await anne.type('kubectl create namespace seen; kubectl run web --image=nginx:1.27');
    await until(() => bob.has(/^web /) && bob.text.includes('pod/web created'));
    expect(anne.playback).toMatchObject({ isServed: true, canUndo: false, branches: [] });

    await anne.call('seek', before);
    await until(() => anne.now <= before && !anne.has(/^web /));
    expect(bob.has(/^web /)).toBe(true);
    expect(anne.playback?.isPlaying).toBe(false);
    expect(anne.playback?.until).toBeGreaterThan(before);

    await anne.call('scrub', world.now);
    await until(() => anne.has(/^web /));
    await anne.call('scrub', before);
    await until(() => !anne.has(/^web /) && anne.playback?.isSeeking === false);

    // Seeking to the end that the page knows returns to the present, which has moved on.
    const end = anne.playback?.until ?? 0;
    await until(() => world.now > end + 1_000);
    await anne.call('seek', end);
    await until(() => anne.has(/^web /) && anne.now > end + 1_000);
    await anne.call('step', -1);

    // A command typed while rewound runs in the present.
    await anne.type('kubectl delete pod web --now');
    await until(() => anne.text.includes('pod "web" deleted') && anne.now > before);
  });

  it('exports its history, pauses for all pages and rejects invalid calls', async () => {
    const { address } = await served();
    const [anne, bob] = [new Page(address), new Page(address)];
    await until(() => anne.pods.size > 0 && bob.pods.size > 0);
    await anne.type('echo hello');
    await anne.call('pause');
    await until(() => bob.playback?.isPlaying === false);
    expect(await bob.call('export')).toMatchObject({
      format: 'kubarium-session',
      world: 'one-node',
      inputs: [{ input: { type: 'line', terminal: 'console', text: 'echo hello' } }],
    });
    await expect(anne.call('setPace', -1)).rejects.toThrow(
      'the speed must be above 0 and at most 1000',
    );
    await expect(anne.call('undo')).rejects.toThrow('undo is not available');
    await expect(anne.call('act', { type: 'api', client: 1 })).rejects.toThrow('invalid input');
    await expect(anne.call('act', 'nonsense')).rejects.toThrow('invalid input');
  });

  it('pauses on an armed state of a statechart, and rejects a malformed breakpoint', async () => {
    const { address } = await served();
    const anne = new Page(address);
    await until(() => anne.pods.size > 0);
    const request = { selected: 'component/kube-scheduler', preferred: 'statechart' };
    const chart = async () =>
      ((await anne.call('diagram', request)) as DiagramView).data as StatechartData;
    const { scope, owner } = await chart();
    await expect(anne.call('setBreakpoints', [{ scope: { ...scope, keys: 1 } }])).rejects.toThrow(
      'invalid breakpoint',
    );
    await anne.call('setBreakpoints', [{ scope, owner, state: 'binding' }]);
    await anne.type(
      `kubectl run web --image=nginx --overrides='{"spec":{"tolerations":[{"operator":"Exists"}]}}'`,
    );
    await until(() => anne.playback?.isPlaying === false);
    expect(anne.playback?.stateHit?.instance.name).toBe('default/web');
    expect((await chart()).counts).toEqual({ binding: 1 });
    await anne.call('play');
    await until(() => anne.has(/^web Running/) && anne.playback?.stateHit === undefined);
  });

  it.each(['nonsense', '{"id":1,"call":"constructor","with":[]}', '[]', '{"id":1}'])(
    'disconnects a page that sends %s, and keeps running',
    async (text) => {
      const { address, world } = await served();
      const [bad, good] = [new Page(address), new Page(address)];
      await until(() => bad.pods.size > 0 && good.pods.size > 0);
      bad.send(text);
      await until(() => bad.closed === 1007);
      const { now } = world;
      await until(() => good.now > now);
    },
  );

  it('rejects WebSockets from other origins, and serves its own page', async () => {
    const { address } = await served();
    const stranger = new Page(address, { origin: 'https://elsewhere.example' });
    await until(() => stranger.closed !== undefined);
    const headers = cookieFor(address);
    const rebound = await fetch(`http://${address}/`, { headers, redirect: 'manual' });
    expect(rebound.headers.get('location')).toBe('/?served');
    expect(await (await fetch(`http://${address}/?served`, { headers })).text()).toContain(
      'the page',
    );
  });

  it.each(['//', '///?served', '/%zz', '//[', '/live/..//'])(
    'keeps running after a request for %s',
    async (typed) => {
      const { address, world } = await served();
      const headers = cookieFor(address);
      expect((await fetch(`http://${address}${typed}`, { headers })).status).toBeLessThan(500);
      const { now } = world;
      await until(() => world.now > now);
    },
  );

  it('requires the token, also on loopback', async () => {
    const { address } = await served();
    expect((await fetch(`http://${address}/?served`)).status).toBe(403);
    expect((await fetch(`http://${address}/?token=wrong`)).status).toBe(403);
    const moved = await fetch(`http://${address}/?token=s3cret&lang=zh`, { redirect: 'manual' });
    expect(moved.headers.get('location')).toBe('/?served&lang=zh');
    // The link must also work when it is clicked on another site.
    expect(moved.headers.get('set-cookie')).toContain('SameSite=Lax');
    const cookie = (moved.headers.get('set-cookie') ?? '').split(';')[0] ?? '';
    const page = new Page(address, { cookie });
    await until(() => page.pods.size > 0);
    const nobody = new Page(address, { cookie: '' });
    await until(() => nobody.closed !== undefined);
    expect(nobody.pods.size).toBe(0);
    // An earlier site's service worker must be able to remove itself.
    expect(await (await fetch(`http://${address}/sw.js`)).text()).toContain('unregister');
  });
});
