/** exec, logs and watches through the bridge to a full cluster. */
import http from 'node:http';
import type net from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { createCluster } from '../../src/library/index.ts';

const cluster = await createCluster();
/** The host, the port and the token's path. */
let address = '';

beforeAll(async () => {
  await cluster.run(
    'kubectl run box --image=busybox:1.36 -- sh -c "echo one; echo two; sleep 1000"',
  );
  await cluster.run('kubectl run gone --image=busybox:1.36 --restart=Never -- true');
  await cluster.run(
    'kubectl run echo --image=registry.k8s.io/e2e-test-images/agnhost:2.39 -- netexec',
  );
  await cluster.advance(20_000);
  address = (await cluster.serve({ http: true })).url.replace('http://', '');
});
afterAll(() => cluster.close());

const pod = '/api/v1/namespaces/default/pods/box';

interface ExecResult {
  readonly protocol: string;
  /** The text received on each channel. */
  readonly heard: Readonly<Record<number, string>>;
  readonly closeCode: number;
}

async function execOverWebSocket(
  query: string,
  protocols: string[],
  toSend: Buffer[] = [],
): Promise<ExecResult> {
  const socket = new WebSocket(`ws://${address}${pod}/exec?${query}`, protocols);
  const heard: Record<number, string> = {};
  socket.on('open', () => toSend.forEach((frame) => socket.send(frame)));
  socket.on('message', (frame: Buffer) => {
    const channel = frame[0] ?? -1;
    heard[channel] = (heard[channel] ?? '') + frame.subarray(1).toString();
  });
  const closeCode = await new Promise<number>((resolve, reject) => {
    socket.on('close', resolve);
    socket.on('error', reject);
  });
  return { protocol: socket.protocol, heard, closeCode };
}

const v5 = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];

test('exec uses separate channels for stdout, stderr and the exit status', async () => {
  const query =
    'stdout=true&stderr=true&command=sh&command=-c&command=echo+out;echo+err+>%262;exit+3';
  const { protocol, heard, closeCode } = await execOverWebSocket(query, v5);
  expect(protocol).toBe('v5.channel.k8s.io');
  expect(heard[1]).toBe('out\n');
  expect(heard[2]).toBe('err\n');
  expect(JSON.parse(heard[3] ?? '')).toMatchObject({
    status: 'Failure',
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: '3' }] },
  });
  expect(closeCode).toBe(1000);
});

/** Returns all WebSocket messages, prefixed with `b:` for binary or `t:` for text. */
async function messagesOf(path: string, protocols: string[], toSend: (Buffer | string)[] = []) {
  const socket = new WebSocket(`ws://${address}${path}`, protocols);
  const messages: string[] = [];
  socket.on('open', () => toSend.forEach((message) => socket.send(message)));
  socket.on('message', (data, isBinary) =>
    messages.push(`${isBinary ? 'b' : 't'}:${String(data)}`),
  );
  await new Promise((resolve, reject) => socket.on('close', resolve).on('error', reject));
  return { protocol: socket.protocol, messages };
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

test('exec supports the protocols before v5', async () => {
  const failing = `${pod}/exec?stdout=true&stderr=true&command=sh&command=-c&command=echo+out;exit+3`;
  const problem = 'command terminated with non-zero exit code: ';
  for (const name of ['', 'channel.k8s.io']) {
    const heard = await messagesOf(failing, name === '' ? [] : [name]);
    expect(heard).toEqual({
      protocol: name,
      messages: ['b:\u0001', 'b:\u0001out\n', expect.stringContaining(`b:\u0003${problem}`)],
    });
  }
  // Headlamp's terminal offers all its protocols. The first supported one is chosen.
  const offered = ['v9.channel.k8s.io', 'v4.base64.channel.k8s.io', 'v4.channel.k8s.io'];
  const { protocol, messages } = await messagesOf(failing, offered);
  expect([protocol, ...messages.slice(0, 2)]).toEqual([
    'v4.base64.channel.k8s.io',
    't:1',
    `t:1${base64('out\n')}`,
  ]);
  const status = Buffer.from(messages.at(-1)?.slice(3) ?? '', 'base64').toString();
  expect(JSON.parse(status)).toMatchObject({ status: 'Failure', reason: 'NonZeroExitCode' });
  const reading = `${pod}/exec?stdin=true&stdout=true&command=head&command=-n1`;
  const echoed = await messagesOf(reading, ['base64.channel.k8s.io'], [`0${base64('héllo\n')}`]);
  expect(echoed.messages).toEqual(['t:1', `t:1${base64('héllo\n')}`]);
});

test('logs over WebSocket are sent as bytes or as base64', async () => {
  expect(await messagesOf(`${pod}/log`, [])).toEqual({
    protocol: '',
    messages: ['b:', 'b:one\ntwo\n'],
  });
  const gone = pod.replace('/box', '/gone');
  const followed = await messagesOf(`${gone}/log?follow=true`, ['base64.binary.k8s.io']);
  expect(followed).toEqual({ protocol: 'base64.binary.k8s.io', messages: ['t:'] });
});

test.each([[[]], [['base64.binary.k8s.io']]])(
  'a watch over WebSocket sends one message per event, with protocols %j',
  async (protocols: string[]) => {
    const url = `ws://${address}/api/v1/namespaces/default/pods?watch=true`;
    const socket = new WebSocket(`${url}&fieldSelector=metadata.name%3Dbox`, protocols);
    const event = await new Promise<string>((resolve, reject) =>
      socket.on('message', (data) => resolve(String(data))).on('error', reject),
    );
    expect(JSON.parse(event)).toMatchObject({ type: 'ADDED', object: { kind: 'Pod' } });
    expect(socket.protocol).toBe(protocols[0] ?? '');
    socket.terminate();
  },
);

test('exec without an upgrade is rejected before the command runs', async () => {
  const url = `http://${address}${pod}/exec?stdout=true&command=touch&command=/ran`;
  for (const method of ['GET', 'POST']) {
    const answer = await fetch(url, { method });
    expect([answer.status, await answer.json()]).toMatchObject([
      400,
      { reason: 'BadRequest', message: 'Upgrade request required' },
    ]);
  }
  const { heard } = await execOverWebSocket('stdout=true&stderr=true&command=ls&command=/ran', v5);
  expect(heard[1]).toBe('');
});

test('exec reads stdin that is split inside a character, until its channel closes', async () => {
  const text = Buffer.from('héllo\n');
  const toSend = [
    Buffer.concat([Buffer.from([0]), text.subarray(0, 2)]),
    Buffer.concat([Buffer.from([0]), text.subarray(2)]),
    Buffer.from([255, 0]),
  ];
  const { heard } = await execOverWebSocket('stdin=true&stdout=true&command=cat', v5, toSend);
  expect(heard[1]).toBe('héllo\n');
  expect(JSON.parse(heard[3] ?? '')).toMatchObject({ status: 'Success' });
});

test('exec passes binary data, and reports a container that is not running', async () => {
  const bytes = Buffer.from(Array.from({ length: 512 }, (_, i) => i & 255));
  const toSend = [Buffer.concat([Buffer.from([0]), bytes]), Buffer.from([255, 0])];
  const socket = new WebSocket(`ws://${address}${pod}/exec?stdin=true&stdout=true&command=cat`, v5);
  const pieces: Buffer[] = [];
  socket.on('open', () => toSend.forEach((frame) => socket.send(frame)));
  socket.on('message', (frame: Buffer) => frame[0] === 1 && pieces.push(frame.subarray(1)));
  await new Promise((resolve) => socket.on('close', resolve));
  expect(Buffer.concat(pieces).equals(bytes)).toBe(true);
  // A v5 client gets the error on its stream. Other clients get an HTTP error.
  const gone = pod.replace('/box', '/gone');
  const url = `${address}${gone}/exec?stdout=true&command=ls`;
  const execSocket = new WebSocket(`ws://${url}`, v5);
  const verdict = await new Promise<string>((resolve) =>
    execSocket.on(
      'message',
      (frame: Buffer) => frame[0] === 3 && resolve(frame.subarray(1).toString()),
    ),
  );
  expect(JSON.parse(verdict)).toMatchObject({
    code: 500,
    reason: 'InternalError',
    message: 'Internal error occurred: unable to upgrade connection: container not found ("gone")',
  });
  const { status, body } = await spdy(`${gone}/exec?stdout=true&command=ls`);
  expect([status, body]).toEqual([500, 'container not found ("gone")']);
});

test('exec closes the connection even if the client does not answer the close frame', async () => {
  const request = http.request(
    `http://${address}${pod}/exec?stdout=true&command=echo&command=bye`,
    {
      headers: {
        connection: 'Upgrade',
        upgrade: 'websocket',
        'sec-websocket-version': '13',
        'sec-websocket-key': Buffer.alloc(16).toString('base64'),
        'sec-websocket-protocol': 'v4.channel.k8s.io',
      },
    },
  );
  const pieces: Buffer[] = [];
  await new Promise<void>((resolve) => {
    request.on('upgrade', (_, socket, head) => {
      pieces.push(head);
      socket.on('data', (piece: Buffer) => pieces.push(piece)).on('end', resolve);
    });
    request.end();
  });
  const heard = Buffer.concat(pieces);
  expect(heard.includes('\x01bye\n')).toBe(true);
  expect(heard.subarray(-4).toString('hex')).toBe('880203e8');
});

test('exec sends large output completely, in 32 KiB messages as Go does', async () => {
  const url = `ws://${address}${pod}/exec?stdout=true&command=dd&command=if=/dev/zero&command=bs=1M&command=count=12`;
  const socket = new WebSocket(url, v5);
  let [sum, most] = [0, 0];
  socket.on('message', (frame: Buffer) => {
    if (frame[0] !== 1) return;
    sum += frame.length - 1;
    most = Math.max(most, frame.length - 1);
  });
  const code = await new Promise((resolve) => socket.on('close', resolve));
  expect([code, sum, most]).toEqual([1000, 12 * 1024 * 1024, 32 * 1024]);
});

/** Requests a SPDY upgrade, and returns the socket or the error response. */
const spdy = (path: string, protocol = 'v4.channel.k8s.io') =>
  new Promise<{ status: number | undefined; body: string; socket?: net.Socket }>((resolve) => {
    const request = http.request(`http://${address}${path}`, {
      method: 'POST',
      headers: {
        connection: 'Upgrade',
        upgrade: 'SPDY/3.1',
        'x-stream-protocol-version': protocol,
      },
    });
    request.on('upgrade', (answer, socket) =>
      resolve({ status: answer.statusCode, body: '', socket: socket as net.Socket }),
    );
    request.on('response', (answer) => {
      let body = '';
      answer.setEncoding('utf8').on('data', (more: string) => (body += more));
      answer.on('end', () => resolve({ status: answer.statusCode, body }));
    });
    request.end();
  });

test('SPDY rejects an unknown protocol, and an invalid frame closes only its connection', async () => {
  const path = `${pod}/exec?stdout=true&command=ls`;
  expect(await spdy(path, 'v9.channel.k8s.io')).toMatchObject({
    status: 403,
    body: 'unable to upgrade: unable to negotiate protocol: client supports [v9.channel.k8s.io], server accepts [v4.channel.k8s.io]',
  });
  const { status, socket } = await spdy(path);
  expect(status).toBe(101);
  const closed = new Promise((resolve) => socket?.on('close', resolve));
  socket?.resume().write(Buffer.from('80010001000000000000', 'hex'));
  await closed;
  const { heard } = await execOverWebSocket('stdout=true&command=echo&command=alive', v5);
  expect(heard[1]).toBe('alive\n');
});

test.each([
  ['', 'query parameter "port" is required'],
  ['ports=', 'query parameter "port" cannot be empty'],
  ['ports=80,x', 'unable to parse "x" as a port: strconv.ParseUint: parsing "x": invalid syntax'],
  ['ports=0', 'port "0" must be > 0'],
])('port-forward over WebSocket rejects the query ?%s', async (query, text) => {
  const body = await new Promise<string>((resolve) => {
    const socket = new WebSocket(`ws://${address}${pod}/portforward?${query}`, v5);
    socket.on('error', () => undefined);
    socket.on('unexpected-response', (_request, answer) => {
      let body = '';
      answer.setEncoding('utf8').on('data', (more: string) => (body += more));
      answer.on('end', () => resolve(body));
    });
  });
  expect(body).toBe(text);
});

test('exec in an unknown container is rejected with a Status', async () => {
  const query = 'stdout=true&container=nope&command=ls';
  const body = await new Promise<string>((resolve) => {
    const socket = new WebSocket(`ws://${address}${pod}/exec?${query}`, v5);
    socket.on('error', () => undefined);
    socket.on('unexpected-response', (_request, answer) => {
      let text = '';
      answer.setEncoding('utf8').on('data', (more: string) => (text += more));
      answer.on('end', () => resolve(text));
    });
  });
  expect(JSON.parse(body)).toMatchObject({
    kind: 'Status',
    code: 400,
    message: 'container nope is not valid for pod box',
  });
});

test('logs are returned as plain text', async () => {
  const answer = await fetch(`http://${address}${pod}/log`);
  expect(answer.headers.get('content-type')).toMatch(/^text\/plain/);
  expect(await answer.text()).toBe('one\ntwo\n');
});

test('followed logs are streamed', async () => {
  const gone = new AbortController();
  const answer = await fetch(`http://${address}${pod}/log?follow=true`, {
    signal: gone.signal,
  });
  const reader = answer.body?.getReader();
  const { value } = (await reader?.read()) ?? {};
  expect(new TextDecoder().decode(value)).toContain('one\n');
  gone.abort();
});

test('a watch whose client does not read is closed', { timeout: 60_000 }, async () => {
  const maps = '/api/v1/namespaces/default/configmaps';
  const request = http.get(`http://${address}${maps}?watch=true`);
  const answer = await new Promise<http.IncomingMessage>((resolve) =>
    request.on('response', resolve),
  );
  answer.pause();
  const ended = new Promise<void>((resolve) => answer.on('close', resolve));
  const data = { big: 'x'.repeat(900_000) };
  for (let i = 0; i < 14; i += 1) {
    const made = await fetch(`http://${address}${maps}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ metadata: { name: `big-${i}` }, data }),
    });
    expect(made.status).toBe(201);
  }
  // The stream ends between two events, so the data sent is complete.
  let text = '';
  answer.setEncoding('utf8').on('data', (more: string) => (text += more));
  answer.resume();
  await ended;
  const lines = text.split('\n');
  expect(lines.pop()).toBe('');
  const events = lines.map((line) => (JSON.parse(line) as { type: string }).type);
  expect(events.length).toBeGreaterThan(0);
  expect(events.length).toBeLessThan(14);
});

test('exec starts with an empty message, also in version 5', async () => {
  expect((await execOverWebSocket('stdout=true&command=true', v5)).heard[1]).toBe('');
});

test('a shell on a terminal completes paths in its container, and has a history', async () => {
  const query = 'stdin=true&stdout=true&tty=true&command=sh';
  const socket = new WebSocket(`ws://${address}${pod}/exec?${query}`, v5);
  const lines = ['cd /etc\r', 'cat hostn\t\r', '\x1b[A\r', 'exit\r'];
  let shown = '';
  socket.on('message', (frame: Buffer) => {
    if (frame[0] !== 1 || frame.length === 1) return;
    shown += frame.subarray(1).toString();
    if (shown.endsWith('# ')) socket.send(Buffer.from(`\0${lines.shift()}`));
  });
  await new Promise((resolve) => socket.on('close', resolve));
  expect(shown.match(/cat hostname \r\nbox\r\n/g)).toHaveLength(2);
});

test('a request that is proxied to a Pod keeps its headers', async () => {
  const headers = { cookie: 'a=1' };
  const answer = await fetch(
    `http://${address}${pod.replace('box', 'echo:8080')}/proxy/header?key=Cookie`,
    { headers },
  );
  expect(await answer.text()).toBe('a=1');
});
