import { expect, it } from 'vitest';
import type { ApiObject } from '../../../api/object.ts';
import { helmReleaseTables } from './helm-release.ts';

const object = (kind: string, uid: string, metadata: object) =>
  ({ kind, metadata: { uid, namespace: 'shop', ...metadata } }) as ApiObject;

const revision = (version: string, status: string, namespace = 'shop') =>
  object('Secret', namespace + version, {
    namespace,
    labels: { owner: 'helm', name: 'web', version, status },
  });

it("lists the revisions of the release that a Pod's Deployment belongs to", () => {
  const annotations = {
    'meta.helm.sh/release-name': 'web',
    'meta.helm.sh/release-namespace': 'shop',
  };
  const pod = object('Pod', 'pod', { ownerReferences: [{ uid: 'set' }] });
  const all = [
    object('Deployment', 'web', { annotations }),
    object('ReplicaSet', 'set', { ownerReferences: [{ uid: 'web' }] }),
    revision('9', 'superseded'),
    revision('10', 'deployed'),
    revision('1', 'deployed', 'other'),
  ];
  const objects = new Map(all.map((one) => [one.metadata.uid, one]));
  expect(helmReleaseTables(pod, objects)[0]?.rows).toEqual([
    ['web', '10', 'deployed'],
    ['web', '9', 'superseded'],
  ]);
  expect(helmReleaseTables(object('Pod', 'alone', {}), objects)).toEqual([]);
});
