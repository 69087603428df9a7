import { expect, test } from 'vitest';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { parseVisit, resolveVisits } from './visit-targets.ts';

const objects = [
  ['Service', 'shop', 'web'],
  ['Service', 'shop', 'api'],
  ['Service', 'blog', 'api'],
  ['Ingress', 'shop', 'shop.example'],
].map(([kind, namespace, name]) => ({
  kind,
  metadata: { namespace, name },
  spec: { ports: [{ port: 80 }, { port: 81 }] },
}));
const cluster = {
  of: (kind: string) => new Map(objects.filter((each) => each.kind === kind).entries()),
} as unknown as ClusterState;
const resolve = (...texts: string[]) => resolveVisits(texts.map(parseVisit), cluster);

test('a target is found in its namespace, with its port and all its paths', () => {
  expect(resolve('web', 'svc/web/cart', 'api.blog:81/v1', 'ingress/shop.example')).toEqual([
    { kind: 'Service', namespace: 'shop', name: 'web', paths: ['/', '/cart'] },
    { kind: 'Service', namespace: 'blog', name: 'api', port: 81, paths: ['/v1'] },
    { kind: 'Ingress', namespace: 'shop', name: 'shop.example' },
  ]);
});

test.each([
  ['api', 'several namespaces have this Service; available: api.blog, api.shop'],
  ['wbe', 'there is no such Service; available: api.blog, api.shop, web.shop'],
  ['web:8080', "the Service's ports are 80, 81"],
  ['web:80 web:81', 'only one port'],
])('--visit %s is refused', (texts, message) => {
  expect(() => resolve(...texts.split(' '))).toThrow(message);
});
