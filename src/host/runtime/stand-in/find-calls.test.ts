import { describe, expect, it } from 'vitest';
import type { CallNeed } from '../../../lib/assumptions.ts';
import { type ContainerSettings, findAddresses } from './addresses.ts';
import { type CallingPod, correctCalls, findCalls, type PlannedCall } from './find-calls.ts';
import { type KnownService, serviceKey } from './services.ts';

const service = (name: string, tcpPorts: number[], more: Partial<KnownService> = {}) =>
  ({
    namespace: 'shop',
    name,
    clusterIp: '10.96.0.9',
    tcpPorts,
    udpPorts: [],
    selector: { app: name },
    isExposed: false,
    ...more,
  }) satisfies KnownService;

const services = new Map(
  [
    service('orders', [8080]),
    service('web', [80]),
    service('users', [80]),
    service('cart', [7070], { clusterIp: '10.96.0.7' }),
    service('postgres', [5432]),
    service('redis', [6379]),
    service('rabbitmq', [15672, 5672]),
    service('mongo', [27017], { clusterIp: undefined }),
    service('zk-1', [2181]),
    service('zk-2', [2181]),
    service('jaeger', [4317], { udpPorts: [6831] }),
    service('mail', [25], { namespace: 'office' }),
    service('bank', [443], { selector: {} }),
  ].map((one) => [serviceKey(one.namespace, one.name), one]),
);

const podOf = (app: string, importedFrom = {}): CallingPod => ({
  namespace: 'shop',
  labels: { app },
  importedFrom,
});

const callsOf = (settings: Partial<ContainerSettings>, pod = podOf('orders')) =>
  findCalls(findAddresses({ env: {}, args: [], files: {}, ...settings }), pod, services);

const format = (calls: readonly PlannedCall[]): string =>
  calls
    .map(
      ({ service: name, port, need }) => `${name}:${port}${need === 'required' ? '' : ` ${need}`}`,
    )
    .join(', ');

const envOf = (text: string): Record<string, string> =>
  Object.fromEntries(text.split(' & ').map((pair) => pair.split(/=(.*)/s, 2)));

describe('variables', () => {
  it.each([
    ['CART=cart:7070', 'cart:7070'],
    ['X=HTTP://Users/api?x=1', 'users:80'],
    ['CART_URL=http://cart', 'cart:80'],
    ['CART_URL=http://cart & CART_PORT=7070', 'cart:7070'],
    ['CART_ADDR=cart:7071', 'cart:7071'],
    ['X=dns:///cart:7070', 'cart:7070'],
    ['X=jdbc:postgresql://postgres:5432/db?user=redis', 'postgres:5432'],
    ['X=postgres://redis:p@s/s=w,d@postgres:5432/db', 'postgres:5432'],
    ['X=amqp://guest:guest@rabbitmq/', 'rabbitmq:5672'],
    ['X=redis://:secret@redis', 'redis:6379'],
    ['X=root:pw@tcp(postgres:5432)/db', 'postgres:5432'],
    ['X=Server=postgres;Database=redis;User Id=web', 'postgres:5432'],
    ['X=host=postgres port=5432 user=redis', 'postgres:5432'],
    ['X={"cache":{"host":"redis","users":3}}', 'redis:6379'],
    ['JAVA_OPTS=-Xmx1g -Dspring.redis.host=redis', 'redis:6379'],
    ['DB_HOST=postgres & DB_PORT=5433', 'postgres:5433'],
    ['DB_SERVICE=postgres', 'postgres:5432'],
    ['PGHOST=postgres & PORT=8080', 'postgres:5432'],
    ['HOST=redis & PORT=8080', 'redis:6379'],
    ['REDIS_HOST=redis & REDIS_PORT=tcp://10.96.0.9:6379', 'redis:6379'],
    ['queueHostname=rabbitmq & queuePort=15672', 'rabbitmq:15672'],
    ['X=cart.shop.svc.cluster.local.', 'cart:7070'],
    ['SMTP_HOST=mail.office', 'mail:25'],
    ['DB_HOST=mongo-0.mongo.shop.svc', 'mongo:27017'],
    ['CART_HOST=10.96.0.7', 'cart:7070'],
    ['BACKEND_URLS=http://users, http://web', 'users:80, web:80'],
    ['A_URL=http://users/a & B_URL=http://users.shop/b', 'users:80'],
    ['OTEL_EXPORTER_OTLP_ENDPOINT=http://users', 'users:80 optional'],
    ['AGENT=jaeger:4317', 'jaeger:4317 optional'],
    ['METRICS_URL=http://users & USERS_URL=http://users', 'users:80'],
  ])('%s calls %s', (text, expected) => {
    expect(format(callsOf({ env: envOf(text) }))).toBe(expected);
  });

  it.each([
    'POSTGRES_USER=postgres',
    'DB_PASS=postgres & DB_PASSWORD=postgres',
    'OTEL_SERVICE_NAME=cart & DD_SERVICE=cart & SERVICE=cart',
    'APP_NAME=web & CACHE_BACKEND=redis & DB_TYPE=postgres',
    'HOSTNAME=cart',
    'HELPER=redis:7',
    'SELF_URL=http://orders:8080',
    'CART_SERVICE_HOST=10.96.0.7 & CART_PORT=tcp://10.96.0.7:7070 & CART_PORT_7070_TCP_ADDR=10.96.0.7',
    'SITE_URL=https://cart.example.com',
    'CORS_ORIGINS=http://web & PUBLIC_URL=http://web & NO_PROXY=cart:7070,cart.shop.svc',
    'SMTP_HOST=mail',
    'X=http://absent',
    'X=http://a.cart:7070',
    'X=http://example.com/cart:7070',
    'X=unix:///redis',
    'BANK_URL=https://bank',
    'JAEGER_AGENT_HOST=jaeger & JAEGER_AGENT_PORT=6831',
    'X=http://cart:99999',
  ])('%s is no call', (text) => {
    expect(callsOf({ env: envOf(text) })).toEqual([]);
  });

  it.each([
    ['mongodb://u:p@mongo-0.mongo:27017,mongo-1.mongo/db', ['mongo-0.mongo', 'mongo-1.mongo']],
    ['zk-1:2181,zk-2:2181', ['zk-1', 'zk-2']],
  ])('%s is one call with several hosts', (value, hosts) => {
    expect(callsOf({ env: { X: value } })).toMatchObject([{ hosts }]);
  });
});

describe('arguments and files', () => {
  it.each([
    [['--cart=cart:7070'], 'cart:7070', '--cart'],
    [['--redis-host', 'redis', '--name', 'web'], 'redis:6379', '--redis-host'],
    [['sh', '-c', '# was http://web\nserve secret http://users'], 'users:80', 'args'],
  ])('%j calls %s', (args, expected, name) => {
    const calls = callsOf({ args });
    expect([format(calls), calls[0]?.source]).toEqual([expected, { in: 'args', name }]);
  });

  it.each([
    [
      'app.yaml',
      'name: web\r\nredis:\r\n  host: redis # or http://web\r\nmq:\r\n  host: "rabbitmq"\r\n  port: 15672\r\n',
      'redis:6379, rabbitmq:15672',
    ],
    ['app.yaml', 'servers:\n- users\n- cart\nroles:\n- web\n', 'users:80, cart:7070'],
    ['app.yaml', 'tracing:\n  url: http://users\ncors:\n  urls: [http://web]', 'users:80 optional'],
    [
      'app.properties',
      '#a=http://web\n!b=http://web\ndb.url=jdbc:postgresql://postgres/x',
      'postgres:5432',
    ],
    ['app.json', '{\n  "cart": {\n    "host": "cart",\n    "user": "web"\n  }\n}', 'cart:7070'],
    [
      'app.ini',
      '[metrics]\nhost = users\n; host = web\n[db]\nhost = postgres',
      'users:80 optional, postgres:5432',
    ],
    ['app.xml', '<!--\n<url>http://web</url>\n-->\n<url>http://users</url>', 'users:80'],
    [
      'nginx.conf',
      'upstream web {\n  server cart:7070;\n}\nserver {\n  server_name redis;\n  location / { proxy_pass http://web; }\n  location /u {\n    proxy_pass http://users/;\n  }\n}',
      'cart:7070, users:80',
    ],
    ['db-host', 'postgres\n', 'postgres:5432'],
    ['username', 'postgres\n', ''],
  ])('%s: %j calls %s', (name, text, expected) => {
    expect(format(callsOf({ files: { [`/etc/${name}`]: text } }))).toBe(expected);
  });
});

describe('a ConfigMap that lists every Service', () => {
  const env = envOf(
    'WEB_URL=http://web & ORDERS=orders:8080 & USERS_URL=http://users & DB_HOST=postgres & CACHE_HOST=redis',
  );
  const listed = (name: string) => Object.fromEntries(Object.keys(env).map((key) => [key, name]));

  it.each([
    ['web', 'all', 'orders:8080, users:80, postgres:5432, redis:6379'],
    ['orders', 'all', 'web:80 none, users:80 none, postgres:5432, redis:6379'],
    ['orders', 'orders-config', 'web:80, users:80, postgres:5432, redis:6379'],
    ['postgres', 'all', 'web:80 none, orders:8080 none, users:80 none, redis:6379 none'],
  ])('in %s, with the name %s, gives %s', (app, name, expected) => {
    expect(format(callsOf({ env }, podOf(app, listed(name))))).toBe(expected);
  });
});

describe('a description', () => {
  it.each<[Record<string, CallNeed>, string]>([
    [{ cart: 'optional' }, 'cart:7070 optional'],
    [{ 'cart:7070': 'none', 'cart.shop': 'optional' }, 'cart:7070 none'],
    [{ 'cart:9': 'optional' }, 'cart:7070, cart:9 optional'],
    [{ 'mail.office': 'required', absent: 'required' }, 'cart:7070, mail:25, absent:80'],
    [{ orders: 'required' }, 'cart:7070'],
  ])('with %j gives %s', (described, expected) => {
    const found = callsOf({ env: { CART: 'cart:7070' } });
    expect(format(correctCalls(found, described, podOf('orders'), services))).toBe(expected);
  });
});

it('reads a long line quickly', () => {
  for (const unit of ['a', 'a.', 'a://', ' ', '@', 'host '])
    expect(callsOf({ files: { '/x': `x ${unit.repeat(200_000 / unit.length)}!` } })).toEqual([]);
}, 20_000);
