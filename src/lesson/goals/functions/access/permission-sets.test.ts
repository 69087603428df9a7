import { expect, test } from 'vitest';
import type { ApiObject } from '../../../../api/object.ts';
import { SeededRandom } from '../../../../kernel/random.ts';
import { callerOf, objectOf } from './testing.ts';

const app = 'system:serviceaccount:shop:app';
const account = { kind: 'ServiceAccount', name: 'app', namespace: 'shop' };
const rule = (
  verbs: string,
  resources: string,
  groups = '',
  resourceNames: string[] = [],
): object => ({
  verbs: verbs.split(','),
  resources: resources.split(','),
  apiGroups: groups.split(','),
  resourceNames,
});

/** Returns a role and its binding, which are cluster-wide if the key has no namespace. */
function grant(key: string, rules: object[], subjects: object[] = [account]): ApiObject[] {
  const role = objectOf(key.includes('/') ? 'Role' : 'ClusterRole', key, { rules });
  const roleRef = { kind: role.kind, name: role.metadata.name };
  return [role, objectOf(`${role.kind}Binding`, key, { roleRef, subjects })];
}

const needed = grant('shop/needed', [
  rule('get,list', 'pods,deployments,pods/log', ',apps'),
  rule('get', 'secrets', '', ['key']),
]);
const list = ['get,list pods,deployments in shop', 'get pods/log,secrets:key in shop'];
const urls = { verbs: ['get'], nonResourceURLs: ['/healthz', '/metrics'] };

test.each([
  [
    'more kinds',
    'shop/r',
    rule('get', 'events,statefulsets', ',apps'),
    ['get events in shop', 'get statefulsets in shop'],
  ],
  ['another namespace', 'blog/r', rule('get', 'pods'), ['get pods in blog']],
  ['all namespaces', 'r', rule('get,list', 'pods'), ['get,list pods']],
  ['all names', 'shop/r', rule('get', 'secrets'), ['get secrets in shop']],
  ['another name', 'shop/r', rule('get', 'secrets', '', ['key', 'db']), ['get secrets:db in shop']],
  ['all verbs', 'shop/r', rule('*', 'pods'), ['* pods in shop']],
  ['all resources', 'shop/r', rule('get', '*', 'apps'), ['get *.apps in shop']],
  ['a subresource', 'shop/r', rule('get', 'pods/exec'), ['get pods/exec in shop']],
  ['impersonation', 'r', rule('impersonate', 'users'), ['impersonate users']],
  ['a custom resource', 'r', rule('get', 'sites,pods', 'example.com'), ['get sites.example.com']],
  ['URLs', 'r', urls, ['get /metrics']],
  ['rules without effect', 'shop/r', rule('get,read', 'pod,pods,pods/logs,nodes'), []],
])('extraPermissions with %s', (_, key, added, extra) => {
  const sites = objectOf('CustomResourceDefinition', 'sites', {
    spec: { group: 'example.com', names: { plural: 'sites' } },
  });
  const call = callerOf([sites], [...needed, ...grant(key, [added])]);
  expect(call('extraPermissions', app, list)).toEqual(extra);
  expect(call('missingPermissions', app, list)).toEqual([]);
});

test('a part of a permission is too little if it is wanted, and too much if it is forbidden', () => {
  const call = callerOf([], needed);
  expect(call('missingPermissions', app, ['get secrets in shop', 'get pods'])).toEqual([
    'get secrets in shop',
    'get pods',
  ]);
  expect(call('forbiddenPermissions', app, ['* secrets', 'delete *'])).toEqual([
    'get secrets:key in shop',
  ]);
});

test('a binding to a group counts for its members, and as a gain of others', () => {
  const call = callerOf(
    [],
    [...needed, ...grant('r', [rule('get', 'nodes')], [{ kind: 'Group', name: 'devs' }])],
  );
  expect(call('extraPermissions', 'jane,group:devs', [])).toEqual(['get nodes']);
  expect(call('gainedPermissionsExcept', [app])).toEqual(['group:devs: get nodes']);
});

test('a change of a shared role is a gain or a loss of its other subjects', () => {
  const start = grant('r', [rule('get,list', 'pods')], [account, { ...account, name: 'other' }]);
  const call = callerOf(start, [
    objectOf('ClusterRole', 'r', { rules: [rule('get,delete', 'pods')] }),
  ]);
  expect(call('gainedPermissionsExcept', [app])).toEqual(['shop/other: delete pods']);
  expect(call('lostPermissionsExcept', [app])).toEqual(['shop/other: list pods']);
});

test('the sets agree with the decisions on single requests, for random roles', () => {
  const random = new SeededRandom(1, 'roles');
  const requests = ['get', 'patch'].flatMap((verb) =>
    ['pods:a', 'pods:b', 'pods/status:a', 'deployments:a'].flatMap((resource) =>
      ['shop', 'blog'].map((namespace) => [verb, resource, namespace]),
    ),
  );
  for (let round = 0; round < 40; round++) {
    const roles = ['r', 'shop/r', 'blog/r'].flatMap((key) =>
      grant(
        key,
        [
          rule(
            random.pick(['get', 'patch', '*']),
            random.pick(['pods', 'pods,deployments', '*/status', '*']),
            random.pick(['', 'apps', '*']),
            random.pick([[], ['a']]),
          ),
        ],
        [
          random.pick([
            account,
            { kind: 'Group', name: 'system:serviceaccounts:shop' },
            { kind: 'User', name: 'app' },
          ]),
        ],
      ),
    );
    const call = callerOf([], roles);
    for (const [verb, resource, namespace] of requests) {
      const one = [`${verb} ${resource} in ${namespace}`];
      const isAllowed: unknown = call('can', app, verb, resource, namespace);
      expect(call('missingPermissions', app, one)).toEqual(isAllowed ? [] : one);
      expect(call('forbiddenPermissions', app, one)).toEqual(isAllowed ? one : []);
      if (isAllowed) expect(call('extraPermissions', app, [])).not.toHaveLength(0);
    }
  }
});
