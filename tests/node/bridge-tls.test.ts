/** The API over TLS: authentication, and the kubeconfig and certificates written for clients. */
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import https from 'node:https';
import http from 'node:http';
import net from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import tls from 'node:tls';
import { WebSocket } from 'ws';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openAuthority } from '../../src/cli/bridge/certificates.ts';
import { type ServerAccess, readAccess, saveKubeconfig } from '../../src/cli/bridge/kubeconfig.ts';
import { hostInUrl, isLoopback } from '../../src/cli/bridge/host-names.ts';
import {
  type ApiOptions,
  validateApiOptions,
  type ServedApi,
  serveApi,
} from '../../src/cli/bridge/serve-api.ts';
import { readUser } from '../../src/cli/bridge/users.ts';
import { type PacedRig, startPaced } from './rig.ts';

let folder: string;
let world: PacedRig;
const served: ServedApi[] = [];

beforeAll(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'kubarium-test-'));
  world = startPaced({ apiserverArgs: ['--authorization-mode=RBAC'] });
  world.rig.create('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: 'kubeadm:cluster-admins' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [
      { apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'kubeadm:cluster-admins' },
    ],
  });
  world.paced.start();
});
afterAll(async () => {
  for (const api of served) api.stop();
  world.paced.stop();
  await rm(folder, { recursive: true, force: true });
});

const token = 'administrators-token';
/** The administrator's path, below which the world's own tokens count. */
const admitted = `/${token}`;

const defaultOptions: ApiOptions = {
  host: '127.0.0.1',
  port: 0,
  token,
  isHttp: false,
  certs: undefined,
  kubeconfig: undefined,
  users: [],
};

async function serve(options: Partial<ApiOptions> = {}): Promise<ServedApi> {
  const kubeconfig = path.join(folder, `config-${served.length}`);
  const api = await serveApi(
    { ...defaultOptions, kubeconfig, ...options },
    world.paced,
    (_, out, whose) => {
      if (out.req.url !== '/whose') return false;
      out.end(JSON.stringify(whose ?? null));
      return true;
    },
  );
  served.push(api);
  return api;
}

interface RequestOptions {
  readonly method?: string;
  readonly headers?: Record<string, string>;
  readonly body?: object;
}

type Credentials = Pick<ServerAccess, 'ca' | 'pair' | 'token'>;

/** Sends one request on a new connection. */
async function sendRequest(
  api: ServedApi,
  path: string,
  credentials: Credentials = {},
  requestOptions: RequestOptions = {},
) {
  const url = new URL(path, api.url);
  const { ca, pair, token } = credentials;
  const options = {
    method: requestOptions.method ?? 'GET',
    agent: false as const,
    rejectUnauthorized: ca !== undefined,
    ...(ca === undefined ? {} : { ca }),
    ...pair,
    headers: {
      'content-type': 'application/json',
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...requestOptions.headers,
    },
  };
  return await new Promise<{ status: number; body: any }>((resolve, reject) => {
    const library = url.protocol === 'https:' ? https : http;
    const request = library.request(url, options, async (answer) => {
      let text = '';
      for await (const chunk of answer.setEncoding('utf8')) text += String(chunk);
      const isJson = text.startsWith('{') || text === 'null';
      resolve({ status: answer.statusCode ?? 0, body: isJson ? JSON.parse(text) : text });
    });
    request.on('error', reject);
    request.end(
      requestOptions.body === undefined ? undefined : JSON.stringify(requestOptions.body),
    );
  });
}

const review = {
  method: 'POST',
  body: { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' },
};
const reviews = '/apis/authentication.k8s.io/v1/selfsubjectreviews';

/** Returns the credentials of another context in the kubeconfig. */
async function as(api: ServedApi, name: string): Promise<ServerAccess> {
  const text = await readFile(api.kubeconfig, 'utf8');
  const other = path.join(folder, `as-${name}`);
  await writeFile(other, text.replace(/current-context: .*/, `current-context: ${name}@kubarium`));
  return await readAccess(other);
}

describe('on loopback', () => {
  let api: ServedApi;
  beforeAll(async () => {
    api = await serve({ users: [readUser('jane:class,guests'), readUser('kim')] });
  });

  test("the kubeconfig's first user is kubeadm's administrator, and trusts the server", async () => {
    const access = await readAccess(api.kubeconfig);
    expect(access.server).toBe(api.url);
    const { status, body } = await sendRequest(api, reviews, access, review);
    expect(status).toBe(201);
    expect(body.status.userInfo).toMatchObject({
      username: 'kubernetes-admin',
      groups: ['kubeadm:cluster-admins', 'system:authenticated'],
    });
    expect((await sendRequest(api, '/api/v1/secrets', access)).status).toBe(200);
  });

  test('a large request is read although the large response before it has not drained', async () => {
    const access = await readAccess(api.kubeconfig);
    const { ca, pair } = access;
    const socket = tls.connect({
      host: '127.0.0.1',
      port: Number(new URL(api.url).port),
      ca,
      ...pair,
    });
    const create = (index: number) => {
      const body = JSON.stringify({
        metadata: { name: `large-${index}` },
        data: { a: 'x'.repeat(100_000) },
      });
      const head = `host: localhost\r\ncontent-type: application/json\r\ncontent-length: ${body.length}`;
      socket.write(`POST /api/v1/namespaces/default/configmaps HTTP/1.1\r\n${head}\r\n\r\n${body}`);
    };
    // The client reads nothing until it has sent all requests.
    for (let index = 0; index < 20; index++) create(index);
    const statuses: string[] = [];
    for await (const chunk of socket) {
      statuses.push(...(String(chunk).match(/(?<=HTTP\/1.1 )\d+/g) ?? []));
      if (statuses.length >= 20) break;
    }
    expect(statuses).toEqual(Array(20).fill('201'));
  });

  test('a token in a WebSocket subprotocol authenticates, and is not echoed', async () => {
    const access = await readAccess(api.kubeconfig);
    const post = async (to: string, body: object) =>
      await sendRequest(api, to, access, { method: 'POST', body });
    const accounts = '/api/v1/namespaces/default/serviceaccounts';
    await post(accounts, { metadata: { name: 'viewer' } });
    const { token } = (await post(`${accounts}/viewer/token`, { spec: {} })).body.status;
    await post('/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings', {
      metadata: { name: 'viewer' },
      roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name: 'viewer', namespace: 'default' }],
    });
    const watch = async (namespace: string, protocols: string[]) =>
      await new Promise((resolve) => {
        const url = `${api.url}${admitted}/api/v1/namespaces/${namespace}/pods?watch=true`;
        const socket = new WebSocket(url, protocols, { ca: access.ca });
        socket.on('open', () => (resolve(socket.protocol), socket.terminate()));
        socket.on('error', ({ message }) => resolve(Number(message.slice(-3))));
      });
    const bearer = (text: string) =>
      `base64url.bearer.authorization.k8s.io.${Buffer.from(text).toString('base64url')}`;
    expect({
      allowed: await watch('default', [bearer(token), 'binary']),
      forbidden: await watch('kube-system', [bearer(token), 'binary']),
      wrong: await watch('default', [bearer('wrong'), 'binary']),
      alone: await watch('default', [bearer(token)]),
      twice: await watch('default', [bearer(token), bearer('other'), 'binary']),
    }).toEqual({ allowed: 'binary', forbidden: 403, wrong: 401, alone: 401, twice: 401 });
  });

  test('another user is identified by their certificate and limited by RBAC', async () => {
    const jane = await as(api, 'jane');
    const { body } = await sendRequest(api, reviews, jane, review);
    expect(body.status.userInfo).toMatchObject({
      username: 'jane',
      groups: ['class', 'guests', 'system:authenticated'],
    });
    expect(await sendRequest(api, '/api/v1/namespaces/default/secrets', jane)).toMatchObject({
      status: 403,
      body: {
        reason: 'Forbidden',
        message:
          'secrets is forbidden: User "jane" cannot list resource "secrets" in API group "" ' +
          'in the namespace "default"',
      },
    });
    const { body: kim } = await sendRequest(api, reviews, await as(api, 'kim'), review);
    expect(kim.status.userInfo).toMatchObject({
      username: 'kim',
      groups: ['system:authenticated'],
    });
  });

  test("below the administrator's path, the simulated API server checks bearer tokens", async () => {
    const tokens = '/api/v1/namespaces/default/serviceaccounts/default/token';
    const admin = await readAccess(api.kubeconfig);
    const request = { method: 'POST', body: { spec: {} } };
    const { body } = await sendRequest(api, tokens, admin, request);
    const mine = await sendRequest(api, admitted + reviews, { token: body.status.token }, review);
    expect(mine.body.status.userInfo.username).toBe('system:serviceaccount:default:default');
    expect(await sendRequest(api, `${admitted}/api/v1/pods`, { token: 'invented' })).toMatchObject({
      status: 401,
      body: { reason: 'Unauthorized', message: 'Unauthorized' },
    });
    // A certificate takes precedence over a token, as upstream.
    const both = await sendRequest(api, reviews, { ...admin, token: 'invented' }, review);
    expect(both.body.status.userInfo.username).toBe('kubernetes-admin');
  });

  test('a certificate from another CA gets 401', async () => {
    const stranger = await openAuthority(undefined);
    const pair = await stranger.client({
      commonName: 'kubernetes-admin',
      organizations: ['system:masters'],
    });
    expect(await sendRequest(api, '/version', { pair })).toMatchObject({ status: 401 });
  });

  test("an HTTP request to the HTTPS port gets Go's error message", async () => {
    const socket = net.connect(Number(new URL(api.url).port), '127.0.0.1');
    socket.write('GET /api HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n');
    let received = '';
    for await (const chunk of socket) received += String(chunk);
    expect(received).toBe(
      'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n',
    );
  });

  test('requests with a foreign Host or Origin get 403', async () => {
    const admin = await readAccess(api.kubeconfig);
    const from = async (headers: Record<string, string>) =>
      (await sendRequest(api, '/version', { pair: admin.pair! }, { headers })).status;
    expect(await from({ host: 'evil.test:6443' })).toBe(403);
    expect(await from({ origin: 'https://evil.test' })).toBe(403);
    expect(await from({ origin: 'http://127.0.0.1:8080' })).toBe(200);
    expect(await from({ host: 'kubernetes.default.svc' })).toBe(200);
  });
});

describe('plain HTTP', () => {
  test("each user's address has their token, since kubectl sends none over plain HTTP", async () => {
    const api = await serve({ isHttp: true, users: [readUser('jane:class')] });
    expect(api.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/administrators-token$/);
    expect((await readAccess(api.kubeconfig)).server).toBe(api.url);
    expect((await sendRequest(api, `${api.url}/whose`)).body).toMatchObject({
      commonName: 'kubernetes-admin',
    });
    const { server } = await as(api, 'jane');
    const { body } = await sendRequest(api, server + reviews, {}, review);
    expect(body.status.userInfo).toMatchObject({
      username: 'jane',
      groups: ['class', 'system:authenticated'],
    });
    // She could forge a ServiceAccount's token.
    expect((await sendRequest(api, `${server}/whose`, { token: 'forged' })).status).toBe(401);
  });

  test('a request whose upgrade is ignored keeps its token', async () => {
    const api = await serve({ isHttp: true });
    const headers = { connection: 'upgrade', upgrade: 'h2c' };
    expect((await sendRequest(api, `${api.url}/version`, {}, { headers })).status).toBe(200);
  });

  test('is allowed only on loopback addresses', () => {
    expect(() => validateApiOptions({ ...defaultOptions, isHttp: true, host: '0.0.0.0' })).toThrow(
      '0.0.0.0 requires TLS',
    );
    expect(() =>
      validateApiOptions({ ...defaultOptions, isHttp: true, host: '127.0.0.2' }),
    ).not.toThrow();
    expect(() => validateApiOptions({ ...defaultOptions, host: '0.0.0.0' })).not.toThrow();
  });
});

describe.each([{}, { isHttp: true }, { host: '0.0.0.0' }])('with the options %j', (options) => {
  let api: ServedApi;
  beforeAll(async () => {
    api = await serve(options);
  });

  test('every request needs a certificate or the access token', async () => {
    const access = await readAccess(api.kubeconfig);
    const here = { ...api, url: api.url.replace(/\/\/.*:/, '//127.0.0.1:') };
    for (const path of [
      '/',
      '/livez',
      '/version',
      '/api/v1/pods',
      '/whose',
      `${admitted}x/whose`,
    ]) {
      expect(await sendRequest(here, path)).toMatchObject({
        status: 401,
        body: { reason: 'Unauthorized' },
      });
    }
    expect((await sendRequest(here, `${access.server}/whose`, access)).body).toMatchObject({
      commonName: 'kubernetes-admin',
    });
    expect((await sendRequest(here, '/whose', { token })).status).toBe(200);
    expect((await sendRequest(here, '/version', { token: `${token}x` })).status).toBe(401);
  });

  test('simulated ServiceAccount tokens are rejected, because their keys are not secret', async () => {
    const tokens = '/api/v1/namespaces/default/serviceaccounts/default/token';
    const { status } = world.rig.create<any>(tokens, { spec: {} });
    expect((await sendRequest(api, '/version', { token: status.token })).status).toBe(401);
  });

  test('the address in the kubeconfig works with its credentials', async () => {
    const access = await readAccess(api.kubeconfig);
    expect((await sendRequest(api, `${access.server}/version`, access)).status).toBe(200);
  });
});

// Windows has no file modes.
describe.skipIf(process.platform === 'win32')('saved files', () => {
  test('a saved CA is reused, and only its owner can read the key', async () => {
    const certs = path.join(folder, 'certs');
    const first = await openAuthority(certs);
    const again = await openAuthority(certs);
    expect(again.cert).toBe(first.cert);
    expect((await stat(path.join(certs, 'ca.key'))).mode & 0o077).toBe(0);
    await writeFile(path.join(certs, 'ca.key'), 'no key');
    await expect(openAuthority(certs)).rejects.toThrow('were not created by kubarium');
    await rm(path.join(certs, 'ca.key'));
    await expect(openAuthority(certs)).rejects.toThrow('only one of');
  });

  test('only a kubeconfig that kubarium wrote is overwritten, and only its owner can read it', async () => {
    const foreign = path.join(folder, 'theirs');
    await writeFile(foreign, 'apiVersion: v1\nkind: Config\n');
    await expect(saveKubeconfig(foreign, { clusters: [], users: [] })).rejects.toThrow(
      'was not written by kubarium',
    );
    expect(await readFile(foreign, 'utf8')).toBe('apiVersion: v1\nkind: Config\n');
    const ours = path.join(folder, 'ours');
    const users = [{ name: 'a: "b"', token: 't' }];
    await writeFile(ours, '', { mode: 0o644 });
    await saveKubeconfig(ours, { clusters: [{ server: 'http://a' }], users });
    await saveKubeconfig(ours, { clusters: [{ server: 'http://b' }], users });
    expect(await readAccess(ours)).toEqual({ server: 'http://b/t' });
    expect((await stat(ours)).mode & 0o077).toBe(0);
  });
});

test.each([
  ['127.0.0.1', true],
  ['127.9.9.9', true],
  ['::1', true],
  ['localhost', true],
  ['0.0.0.0', false],
  ['192.168.1.5', false],
  ['127.0.0.1.evil.test', false],
  ['example.org', false],
])('%s is loopback: %s', (host, is) => {
  expect(isLoopback(host)).toBe(is);
});

test('an IPv6 address is bracketed in a URL', () => {
  expect(hostInUrl('::1')).toBe('[::1]');
  expect(hostInUrl('0.0.0.0')).not.toBe('0.0.0.0');
});

test.each([
  ['jane', 'jane', []],
  ['jane:class', 'jane', ['class']],
  ['jane:system:masters,b', 'jane', ['system:masters', 'b']],
])('--user %s is parsed into a name and groups', (text, commonName, organizations) => {
  expect(readUser(text)).toEqual({ commonName, organizations });
});
