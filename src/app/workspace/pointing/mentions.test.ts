import { describe, expect, it } from 'vitest';
import { emptyModel } from '../../../scene/model.ts';
import { findMentions } from './mentions.ts';

const model = emptyModel();
model.machines.set('worker-1', {} as never).set('laptop', {} as never);
for (const [map, uids] of [
  [model.pods, ['Pod web', 'Pod web-5d-x7', 'Pod web shop', 'Pod db a', 'Pod db b']],
  [model.owners, ['Deployment web', 'Deployment web shop', 'ReplicaSet web-5d']],
  [model.owners, ['Deployment api default east', 'Deployment api default west']],
  [model.services, ['Service web', 'Service web shop']],
  [model.cards, ['ConfigMap web', 'Gateway web']],
] as const) {
  for (const uid of uids) {
    const [kind, name, namespace = 'default', cluster] = uid.split(' ');
    const labels = { app: 'web', 'example.com/tier': 'front' };
    map.set(uid, { uid, kind, name, namespace, cluster, labels } as never);
  }
}

/** Returns the keys in a text's last line. `$` stands for the prompt. */
function keysIn(text: string): string[] {
  const above = text.replaceAll('$', () => 'learner@laptop:~$').split('\n');
  const line = above.pop() ?? '';
  return findMentions({ line, above }, model).map(({ key }) => key);
}

describe('names', () => {
  it.each([
    ['service/web exposed', 'Service web'],
    ['pod "web" deleted', 'Pod web'],
    ['Controlled By:  ReplicaSet/web-5d', 'ReplicaSet web-5d'],
    ['$ kubectl get svc -n shop web', 'Service web shop'],
    ['$ kubectl logs web | head -n 3', 'Pod web'],
    ['$ kubectl run web --image=web', 'Pod web'],
    ['$ kubectl get gateways web', 'Gateway web'],
    ['$ kubectl --context west get deploy api', 'Deployment api default west'],
    ['$ kubectl exec web -- curl web', 'Pod web', 'Service web'],
    ['$ kubectl exec -n a db -- curl web.shop.svc.cluster.local', 'Pod db a', 'Service web shop'],
    ['$ kubectl get po -n shop\n$ kubectl get svc\nNAME   TYPE\nweb    NodePort', 'Service web'],
    ['$ kubectl get deploy -A\nNAMESPACE   NAME\nshop        web', 'Deployment web shop'],
    [
      '$ kubectl get po\nNAME        NODE\nweb-5d-x7   worker-1',
      'Pod web-5d-x7',
      'machine/worker-1',
    ],
    [
      '$ kubectl get deploy\nNAME   CONTAINERS   IMAGES\nweb    web          web:1',
      'Deployment web',
    ],
    ['$ kubectl get po,svc\nNAME          AGE\nservice/web   1s', 'Service web'],
    ['$ kubectl describe cm\nName:   web', 'ConfigMap web'],
    ['$ cat pod.yaml\nkind: Service\nmetadata:\n  name: web', 'Service web'],
    ['kind: Pod\n  - configMapRef:\n      name: web', 'ConfigMap web'],
    ['The Deployment web is behind the web Service.', 'Deployment web', 'Service web'],
    ['Delete the Pod db in the namespace b.', 'Pod db b'],
    ['访问 web 这个 Service。', 'Service web'],
    ['Scale web.', 'Deployment web'],
  ])('%j means %s', (text, ...keys) => expect(keysIn(text)).toEqual(keys));

  it.each([
    'secrets "web" not found',
    '$ kubectl get pod web -n other',
    '$ kubectl get pods -n web',
    '$ cat web.yaml my-web',
    'Delete the Pod db.',
    'constructor: x',
  ])('%j means nothing', (text) => expect(keysIn(text)).toEqual([]));

  it('a mention includes the kind before the slash', () => {
    expect(findMentions({ line: 'a deployment.apps/web b' }, model)).toEqual([
      { start: 2, end: 21, key: 'Deployment web' },
    ]);
  });
});

describe('labels', () => {
  const both = 'app=web,example.com/tier=front';
  it.each([
    ['    app: web', 'app=web'],
    ['{"app":"web"}', 'app=web'],
    ['Labels: app=web', 'app=web'],
    ['app: web-5d', 'app=web-5d'],
    [`NAME   LABELS\nx      ${both}`, ...both.split(',')],
    [`NAME   SELECTOR\nx      ${both}`, both],
    [`$ kubectl get pods --selector=${both}`, both],
    ['$ kubectl get pods -l typo=x,app=web', 'typo=x,app=web'],
  ])('%j means %s', (text, ...pairs) => {
    expect(keysIn(text)).toEqual(pairs.map((pair) => `label/${pair}`));
  });
});
