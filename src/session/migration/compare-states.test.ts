import { expect, test } from 'vitest';
import { isUnchanged } from './compare-states.ts';

const corefile = (plugin) => ({ data: { Corefile: `    ${plugin}forward . 1.1.1.1` } });
const hosts = (name) => `hosts {\n       192.168.49.1 ${name}\n       fallthrough\n    }\n    `;
const spec = (fields) => ({ spec: fields });
const labels = (app) => ({ metadata: { labels: { app } } });

test.each([
  ['a new default', true, spec({ replicas: 2 }), spec({ replicas: 2, paused: false })],
  ['an added list item', true, spec({ env: [{ name: 'A' }] }), spec({ env: [{}, { name: 'A' }] })],
  [
    'another generated name',
    true,
    spec({ volume: 'token-x2k9p' }),
    spec({ volume: 'token-bq7zz' }),
  ],
  ["minikube's own host record", true, corefile(''), corefile(hosts('host.minikube.internal'))],
  ["the learner's host record", false, corefile(hosts('shop.test')), corefile('')],
  ['other replicas', false, spec({ replicas: 3 }), spec({ replicas: 2 })],
  ['another image', false, spec({ image: 'nginx:1.30' }), spec({ image: 'nginx:1.27' })],
  ['another dated tag', false, spec({ image: 'shop:20260101' }), spec({ image: 'shop:20260202' })],
  ['another request', false, spec({ cpu: '100m' }), spec({ cpu: '200m' })],
  ['another port', false, spec({ ports: [{ port: 8080 }] }), spec({ ports: [{ port: 9090 }] })],
  ['a lost selector', false, spec({ selector: { app: 'web' } }), spec({})],
  ['another label', false, labels('web'), labels('api')],
])('an object with %s counts as unchanged: %s', (_, expected, saved, replayed) => {
  expect(isUnchanged({ metadata: {}, ...saved }, { metadata: {}, ...replayed })).toBe(expected);
});
