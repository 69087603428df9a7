import { expect, test } from 'vitest';
import { gatewayGroup } from '../../../../addons/gateway/api/schema.ts';
import type { Ingress } from '../../../../api/types.gen.ts';
import { SeededRandom } from '../../../../kernel/random.ts';
import { findLocation, nginxServersOf } from '../../ingress-match.ts';
import { callerOf, objectOf } from './testing.ts';

const services = ['web', 'api'].map((name) =>
  objectOf('Service', `shop/${name}`, { spec: { ports: [{ name: 'http', port: 80 }] } }),
);
const backend = (name: string, port: object = { number: 80 }): object => ({
  service: { name, port },
});
const rule = (path: string, to: object, pathType = 'Prefix', host = 'a.io'): object => ({
  host,
  http: { paths: [{ path, pathType, backend: to }] },
});
const ingress = (spec: object): Ingress =>
  objectOf('Ingress', 'shop/site', { spec: { ingressClassName: 'nginx', ...spec } }) as Ingress;
const [web, api] = [backend('web'), backend('api')];
const [root, below] = [rule('/', web), rule('/api', api)];
const list = ['a.io/*=web:80', 'a.io/api*=api:80'];

test.each([
  ['a default backend', { defaultBackend: web, rules: [below] }, [], []],
  ['a final slash', { rules: [root, rule('/api/', api)] }, [], []],
  [
    'a named port',
    { rules: [root, rule('/api', backend('api', { name: 'http' }), 'ImplementationSpecific')] },
    [],
    [],
  ],
  ['an exact root', { rules: [rule('/', web, 'Exact'), below] }, [], ['a.io/* → 404']],
  ['another host', { rules: [root, below, rule('/', web, 'Prefix', '')] }, ['*/* → web:80'], []],
  [
    'a wrong port',
    { rules: [root, rule('/api', backend('api', { number: 81 }))] },
    ['a.io/api → api:81'],
    ['a.io/api → api:81'],
  ],
])('an Ingress with %s', (_, spec, extra, missing) => {
  const call = callerOf(services, [ingress(spec)]);
  for (const router of ['ingress/site in shop', 'ingressclass/nginx']) {
    expect(call('extraRoutes', router, list)).toEqual(extra);
    expect(call('missingRoutes', router, list)).toEqual(missing);
  }
});

const path = { type: 'PathPrefix', value: '/api/' };
const shares = 'api:80 80% + web:80 20%';

test.each([
  ['the host on the listener', 'a.io', { path }, 4, [], []],
  ['no host', undefined, { path }, 4, [`*/api → ${shares}`], []],
  [
    'an exact path',
    'a.io',
    { path: { type: 'Exact', value: '/api' } },
    4,
    [],
    ['a.io/api/* → 404'],
  ],
  ['one method', 'a.io', { path, method: 'GET' }, 4, [], [`a.io/api → ${shares} | 404`]],
  ['other weights', 'a.io', { path }, 0, [], ['a.io/api → web:80']],
])('an HTTPRoute with %s', (_, hostname, match, weight, extra, missing) => {
  const listeners = [
    {
      name: 'http',
      port: 80,
      protocol: 'HTTP',
      hostname,
      allowedRoutes: { namespaces: { from: 'Same' } },
    },
  ];
  const service = { group: '', kind: 'Service', port: 80 };
  const backendRefs = [
    { ...service, name: 'web', weight: 1 },
    { ...service, name: 'api', weight },
  ];
  const parentRefs = [{ group: gatewayGroup, kind: 'Gateway', name: 'edge' }];
  const call = callerOf(services, [
    objectOf('GatewayClass', 'nginx', { spec: { controllerName: 'nginx' } }),
    objectOf('Gateway', 'shop/edge', { spec: { gatewayClassName: 'nginx', listeners } }),
    objectOf('HTTPRoute', 'shop/site', {
      spec: { parentRefs, rules: [{ matches: [match], backendRefs }] },
    }),
  ]);
  expect(call('extraRoutes', 'gateway/edge in shop', ['a.io/api*'])).toEqual(extra);
  expect(call('missingRoutes', 'httproute/site in shop', [`a.io/api*=${shares}`])).toEqual(missing);
});

test('missingRoutes agrees with the locations of nginx, for random Ingresses', () => {
  const random = new SeededRandom(1, 'ingresses');
  const paths = ['/', '/api', '/api/v1', '/apis'];
  const requests = paths.flatMap((one) => [one, `${one}/`, `${one}/x`, `${one}x`]);
  const verdicts = new Set<boolean>();
  for (let round = 0; round < 200; round++) {
    const rules = [root, below, root].map((usual) =>
      random.pick([
        usual,
        rule(
          random.pick(paths),
          random.pick([web, api]),
          random.pick(['Exact', 'Prefix']),
          random.pick(['a.io', '*.io', '']),
        ),
      ]),
    );
    const site = ingress({ rules });
    const servers = nginxServersOf([site]);
    const isRight = requests.every(
      (one) =>
        findLocation(servers, { host: 'a.io', path: one })?.serviceName ===
        (/^\/api(\/|$)/.test(one) ? 'api' : 'web'),
    );
    expect(
      callerOf(services, [site])('missingRoutes', 'ingress/site in shop', list).length === 0,
      JSON.stringify(rules),
    ).toBe(isRight);
    verdicts.add(isRight);
  }
  expect(verdicts.size).toBe(2);
});
