/**
 * Invalid and unusual requests get the real server's response, and the simulation keeps running.
 */
import net, { type Socket } from 'node:net';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { type BridgeRig, startBridge } from './rig.ts';

let rig: BridgeRig;
beforeAll(async () => {
  rig = await startBridge({ limits: { headMs: 300, requestMs: 600 } });
});
afterAll(async () => {
  await rig.close();
});
afterEach(async () => {
  expect((await fetch(`${rig.url}/readyz`)).status).toBe(200);
});

const configMaps = '/api/v1/namespaces/default/configmaps';

/** Sends raw bytes, and returns everything received until the server closes the connection. */
async function raw(text: string | readonly Buffer[], keepsOpen = false): Promise<string> {
  const socket = net.connect({ port: rig.port, allowHalfOpen: true });
  return await new Promise((resolve) => {
    let received = '';
    socket.on('data', (chunk) => (received += String(chunk)));
    socket.on('error', () => resolve(received));
    socket.on('close', () => resolve(received));
    socket.on('end', () => socket.end());
    for (const part of typeof text === 'string' ? [text] : text) socket.write(part);
    if (!keepsOpen) socket.end();
  });
}

const get = (path: string, more = ''): string =>
  `GET ${path} HTTP/1.1\r\nhost: 127.0.0.1\r\n${more}\r\n`;

const post = (body: string, more = ''): string =>
  `POST ${configMaps} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-type: application/json\r\n` +
  `content-length: ${Buffer.byteLength(body)}\r\n${more}\r\n${body}`;

const sendRequest = async (
  method: string,
  path: string,
  headers: Record<string, string> = {},
  body?: string,
) => {
  const answer = await fetch(rig.url + path, {
    method,
    headers,
    ...(body === undefined ? {} : { body }),
  });
  const text = await answer.text();
  return { status: answer.status, headers: answer.headers, text };
};

const statusOf = ({ text }: { text: string }) => JSON.parse(text) as Record<string, any>;

describe('invalid HTTP', () => {
  test.each([
    ['a malformed request line', 'hello\r\n\r\n', '400 Bad Request'],
    [
      'a non-numeric Content-Length',
      post('{}').replace('length: 2', 'length: x'),
      '400 Bad Request',
    ],
    ['a duplicate Content-Length', post('{}', 'content-length: 3\r\n'), '400 Bad Request'],
    [
      'Content-Length with chunked encoding',
      post('{}', 'transfer-encoding: chunked\r\n'),
      '400 Bad Request',
    ],
    [
      'a chunk without a length',
      post('', 'transfer-encoding: chunked\r\n').replace('content-length: 0\r\n', '') + 'zz\r\n',
      '400 Bad Request',
    ],
    ['a missing Host header', 'GET / HTTP/1.1\r\n\r\n', '400 Bad Request'],
    [
      'an oversized header',
      get('/', `x-a: ${'a'.repeat(200_000)}\r\n`),
      '431 Request Header Fields Too Large',
    ],
  ])('%s gets an error, and the connection is closed', async (_, text, expected) => {
    expect(await raw(text, true)).toContain(`HTTP/1.1 ${expected}`);
  });

  test('a TLS handshake on the plain port gets 400', async () => {
    expect(await raw([Buffer.from([22, 3, 1, 0, 5, 1, 0, 0, 1, 0])])).toContain('400 Bad Request');
  });
});

describe('unusual but valid requests', () => {
  test('an absolute URL is accepted as the request target', async () => {
    const received = await raw(get(`http://127.0.0.1:${rig.port}/readyz`, 'connection: close\r\n'));
    expect(received).toMatch(/200 OK[^]*\r\n\r\nok$/);
  });

  test('media types are case-insensitive, and an h2c upgrade is answered with HTTP/1.1', async () => {
    const body = '{"metadata": {"name": "offered"}}';
    const offer = 'connection: Upgrade, HTTP2-Settings\r\nupgrade: h2c\r\nhttp2-settings: AA\r\n';
    const text = post(body, offer).replace('application/json', 'Application/JSON');
    const received = await raw(text + get('/readyz', 'connection: close\r\n'));
    expect(received).toMatch(/^HTTP\/1\.1 201 Created[^]*\r\n\r\nok$/);
  });
});

describe('slow and half-closed clients', () => {
  test('the connection is closed when the headers time out', async () => {
    expect(await raw('GET / HTTP/1.1\r\nhost: 127.0.0.1\r\n', true)).toBe('');
  });

  test('the connection is closed when the body times out', async () => {
    expect(await raw(post('{}').slice(0, -1), true)).toBe('');
  });

  test('a half-closed client still receives the response', async () => {
    expect(await raw(get('/readyz', 'connection: close\r\n'))).toMatch(/200 OK[^]*\r\n\r\nok$/);
    expect(await raw(get('/readyz'))).toMatch(/200 OK[^]*\r\n\r\nok$/);
  });

  test('a watch ends when its client half-closes', async () => {
    const received = await raw(get(`${configMaps}?watch=true&resourceVersion=0`));
    expect(received).toMatch(/^HTTP\/1\.1 200 OK/);
    expect(received).toMatch(/0\r\n\r\n$/);
  });

  test('a truncated body creates nothing', async () => {
    expect(await raw(post('{"metadata": {"name": "half"}}').slice(0, -5))).not.toContain('201');
    expect((await sendRequest('GET', `${configMaps}/half`)).status).toBe(404);
  });
});

test('pipelined requests are answered in order', async () => {
  const names = Array.from({ length: 20 }, (_, i) => `row-${i}`);
  const bodies = names.map((name) => post(JSON.stringify({ metadata: { name } })));
  const received = await raw(`${bodies.join('')}${get('/version', 'connection: close\r\n')}`, true);
  const made = [...received.matchAll(/"name":"(row-\d+)"/g)].map(([, name]) => name);
  expect(made).toEqual(names);
  expect(received).toContain('"gitVersion"');
});

test('a chunked body is accepted', async () => {
  const body = '{"metadata": {"name": "chunked"}}';
  const chunks = `${body.length.toString(16)}\r\n${body}\r\n0\r\n\r\n`;
  const received = await raw(
    `POST ${configMaps} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-type: application/json\r\n` +
      `connection: close\r\ntransfer-encoding: chunked\r\n\r\n${chunks}`,
    true,
  );
  expect(received).toContain('201 Created');
});

test('a 100 MB body is rejected before it has been sent', async () => {
  const socket = net.connect(rig.port);
  let sent = 0;
  const received = await new Promise<string>((resolve) => {
    let text = '';
    socket.on('data', (chunk) => (text += String(chunk)));
    socket.on('error', () => resolve(text));
    socket.on('close', () => resolve(text));
    socket.write(
      `POST ${configMaps} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-length: 100000000\r\n\r\n`,
    );
    const more = (): void => {
      while (!socket.destroyed && sent < 100_000_000) {
        sent += 65_536;
        if (!socket.write('x'.repeat(65_536))) return void socket.once('drain', more);
      }
    };
    more();
  });
  expect(received).toContain('413 Payload Too Large');
  expect(received).toContain('Request entity too large: limit is 3145728');
  expect(sent).toBeLessThan(50_000_000);
});

test('a chunked body is rejected when it exceeds the size limit', async () => {
  const chunk = `10000\r\n${'x'.repeat(65_536)}\r\n`;
  const received = await raw(
    `POST ${configMaps} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-type: application/json\r\n` +
      `transfer-encoding: chunked\r\n\r\n${chunk.repeat(60)}`,
    true,
  );
  expect(received).toContain('413 Payload Too Large');
});

describe('valid HTTP that the API server rejects', () => {
  test.each([
    ['GET', '/nothing', 404, '404 page not found\n'],
    ['GET', '/api/v1/nothing', 404, 'the server could not find the requested resource'],
    ['GET', '/apis/nothing.io/v1/things', 404, '404 page not found\n'],
    ['PUT', configMaps, 405, 'the server does not allow this method on the requested resource'],
    ['OPTIONS', configMaps, 405, 'the server does not allow this method on the requested resource'],
    ['GET', `${configMaps}?limit=x`, 400, 'strconv.ParseInt: parsing "x": invalid syntax'],
    [
      'GET',
      `${configMaps}?watch=true&timeoutSeconds=x`,
      400,
      'strconv.ParseInt: parsing "x": invalid syntax',
    ],
    [
      'GET',
      `${configMaps}?labelSelector=a%3D%3D%3Db`,
      400,
      "unable to parse requirement: found '=', expected: identifier",
    ],
    ['HEAD', configMaps, 405, ''],
    ['HEAD', '/readyz', 200, ''],
  ])('%s %s returns %i', async (method, path, status, message) => {
    const answer = await sendRequest(method, path);
    const said = answer.text.startsWith('{') ? statusOf(answer)['message'] : answer.text;
    expect({ status: answer.status, said }).toEqual({ status, said: message });
  });

  test('a path with an invalid escape returns 400 or 404', async () => {
    expect(
      (await raw(get('/api/v1/namespaces/%zz', 'connection: close\r\n'), true)).slice(0, 12),
    ).toMatch(/40[04]/);
  });

  test('a query with an invalid escape returns 200 or 400', async () => {
    expect(await raw(get(`${configMaps}?limit=%zz&a=b`, 'connection: close\r\n'), true)).toMatch(
      /^HTTP\/1\.1 (200|400)/,
    );
  });

  test('an unsupported Accept header returns 406 and creates nothing', async () => {
    const answer = await sendRequest('GET', `${configMaps}/a`, { accept: 'application/xml' });
    expect(answer.status).toBe(406);
    expect(statusOf(answer)).toMatchObject({
      reason: 'NotAcceptable',
      message:
        '406: Not Acceptable\n\nAvailable representations: ' +
        'application/json, application/yaml, application/vnd.kubernetes.protobuf',
    });
    const made = await sendRequest(
      'POST',
      configMaps,
      { accept: 'text/html', 'content-type': 'application/json' },
      '{"metadata":{"name":"unseen"}}',
    );
    expect(made.status).toBe(406);
    expect((await sendRequest('GET', `${configMaps}/unseen`)).status).toBe(404);
  });

  test.each(['application/xml', 'text/plain', 'application/x-www-form-urlencoded'])(
    'a body of type %s returns 415',
    async (type) => {
      const answer = await sendRequest('POST', configMaps, { 'content-type': type }, 'a=b');
      expect(answer.status).toBe(415);
      expect(statusOf(answer)['message']).toBe(
        'the body of the request was in an unknown format - accepted media types include: ' +
          'application/json, application/yaml, application/vnd.kubernetes.protobuf',
      );
    },
  );

  test.each([
    ['application/json', '[1]', 400],
    ['application/json', '"text"', 400],
    ['application/json', 'null', 400],
    ['application/json', `${'['.repeat(100_000)}`, 400],
    ['application/json', `${'{"a":'.repeat(50_000)}1${'}'.repeat(50_000)}`, 400],
    ['application/yaml', '{unclosed: [', 400],
    ['application/yaml', '\t- a\n b', 400],
    ['application/yaml', 'data: &a {x: *a}', 400],
    ['application/yaml', `data: ${'['.repeat(20_000)}`, 400],
    ['application/vnd.kubernetes.protobuf', 'no protobuf', 400],
    ['application/vnd.kubernetes.protobuf', 'k8s\0\u00ff\u00ff\u00ff', 400],
  ])('%s %.20s is a bad request', async (type, body, status) => {
    const answer = await sendRequest('POST', configMaps, { 'content-type': type }, body);
    expect(answer.status).toBe(status);
    expect(statusOf(answer)).toMatchObject({ kind: 'Status', reason: 'BadRequest', code: 400 });
  });
});

describe('duplicate fields and YAML', () => {
  const make = (type: string, body: string, query = '') =>
    sendRequest('POST', `${configMaps}?dryRun=All${query}`, { 'content-type': type }, body);

  test.each([
    [
      'application/json',
      '{"metadata":{"name":"d"},"data":{"k":"1","k":"2"}}',
      'duplicate field "data.k"',
    ],
    [
      'application/yaml',
      'metadata: {name: d}\ndata:\n  k: a\n  k: b\n',
      'yaml: unmarshal errors:\n  line 4: key "k" already set in map',
    ],
  ])(
    'a duplicate field in %s is a warning, or an error with strict validation',
    async (type, body, problem) => {
      const strict = await make(type, body, '&fieldValidation=Strict');
      expect(strict.status).toBe(400);
      expect(statusOf(strict)['message']).toBe(
        `ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: ${problem}`,
      );
      const usual = await make(type, body);
      expect(usual.status).toBe(201);
      expect(usual.headers.get('warning')).toContain('k');
      expect((await make(type, body, '&fieldValidation=Ignore')).headers.get('warning')).toBeNull();
    },
  );

  test('YAML dates and times stay strings, and a syntax error names its line', async () => {
    const day = await make(
      'application/yaml',
      'metadata: {name: d}\ndata: {a: 2031-12-31, b: 22:22}',
    );
    expect(statusOf(day)['data']).toEqual({ a: '2031-12-31', b: '22:22' });
    expect(statusOf(await make('application/yaml', 'a: b\nc: "d" e\n'))['message']).toBe(
      'the object provided is unrecognized (must be of type ConfigMap): ' +
        'yaml: line 1: did not find expected key (613a20620a633a2022642220650a)',
    );
  });
});

describe('response formats', () => {
  test('kind comes first, and list items have no kind', async () => {
    await sendRequest(
      'POST',
      configMaps,
      { 'content-type': 'application/json' },
      '{"metadata":{"name":"shape"},"data":{"a":"<b>&"}}',
    );
    const one = await sendRequest('GET', `${configMaps}/shape`);
    expect(one.text).toMatch(/^\{"kind":"ConfigMap","apiVersion":"v1","metadata":\{/);
    expect(one.text).toMatch(/\}\n$/);
    expect(one.text).toContain('"\\u003cb\\u003e\\u0026"');
    const list = await sendRequest('GET', configMaps);
    expect(list.text).toMatch(/^\{"kind":"ConfigMapList","apiVersion":"v1","metadata":\{/);
    const { items } = JSON.parse(list.text) as { items: Record<string, unknown>[] };
    expect(items.length).toBeGreaterThan(0);
    for (const item of items) expect(Object.keys(item)).not.toContain('kind');
    const partial = await sendRequest('GET', configMaps, {
      accept: 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io',
    });
    expect(JSON.parse(partial.text).items[0]).toMatchObject({ kind: 'PartialObjectMetadata' });
  });

  test('JSON is indented for curl and ?pretty, and YAML is returned on request', async () => {
    const curl = await sendRequest('GET', `${configMaps}/shape`, { 'user-agent': 'curl/8.0' });
    expect(curl.text).toMatch(/^\{\n {2}"kind": "ConfigMap",\n {2}"apiVersion": "v1",\n/);
    expect(curl.text).toMatch(/\n\}$/);
    expect((await sendRequest('GET', `${configMaps}/shape?pretty=true`)).text).toBe(curl.text);
    const yaml = await sendRequest('GET', `${configMaps}/shape`, { accept: 'application/yaml' });
    expect(yaml.headers.get('content-type')).toBe('application/yaml');
    expect(yaml.text).toMatch(/^apiVersion: v1\ndata:\n {2}a: <b>&\nkind: ConfigMap\n/);
  });

  test('large responses are gzipped if the client accepts it', async () => {
    const data = { a: 'x'.repeat(200_000) };
    await sendRequest(
      'POST',
      configMaps,
      { 'content-type': 'application/json' },
      JSON.stringify({ metadata: { name: 'long' }, data }),
    );
    const request = (more: string) =>
      rawBytes(get(`${configMaps}/long`, `connection: close\r\n${more}`));
    const plain = await request('');
    const packed = await request('accept-encoding: deflate, gzip\r\n');
    expect(plain.head).not.toContain('content-encoding');
    expect(packed.head).toMatch(/content-encoding: gzip/);
    expect(packed.head).toMatch(/vary: Accept-Encoding/);
    expect(packed.body.length).toBeLessThan(plain.body.length / 10);
    expect(gunzipSync(packed.body).equals(plain.body)).toBe(true);
    const short = await rawBytes(get('/version', 'connection: close\r\naccept-encoding: gzip\r\n'));
    expect(short.head).not.toContain('content-encoding');
  });

  test('every response has an Audit-ID, which the client can set', async () => {
    const { headers } = await sendRequest('GET', '/version');
    expect(headers.get('audit-id')).toMatch(/^[0-9a-f-]{36}$/);
    const given = await sendRequest('GET', '/nothing', { 'audit-id': 'mine' });
    expect(given.headers.get('audit-id')).toBe('mine');
    expect(given.headers.get('cache-control')).toBe('no-cache, private');
  });

  test('responses have no CORS header', async () => {
    const { headers } = await sendRequest('GET', '/version', { origin: rig.url });
    expect(headers.get('access-control-allow-origin')).toBeNull();
  });
});

/** Sends a request and returns the response's headers and body bytes. */
async function rawBytes(text: string): Promise<{ head: string; body: Buffer }> {
  const socket: Socket = net.connect(rig.port);
  const chunks: Buffer[] = [];
  socket.write(text);
  for await (const chunk of socket) chunks.push(chunk as Buffer);
  const all = Buffer.concat(chunks);
  const end = all.indexOf('\r\n\r\n');
  return { head: all.subarray(0, end).toString(), body: all.subarray(end + 4) };
}
