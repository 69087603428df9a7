import { expect, it } from 'vitest';
import { box, row, text } from '../../../lib/picture/items.ts';
import { layOutPicture } from '../../../lib/picture/layout.ts';
import { emptyModel } from '../../../scene/model.ts';
import type { Referent } from '../../state/referent.ts';
import { lineReferents } from './line-referents.ts';
import { matches } from './matches.ts';
import { matchingShapes, referentAt } from './shape-referents.ts';
import { allWords, termReferent } from './text-referents.ts';
import { yamlLines } from './yaml-lines.ts';

const model = emptyModel();
const web = { name: 'web', namespace: 'default' };
model.owners.set('d', { ...web, uid: 'd', kind: 'Deployment' } as never);
model.owners.set('r', {
  ...web,
  uid: 'r',
  kind: 'ReplicaSet',
  name: 'web-5d',
  owner: 'd',
} as never);
model.pods.set('p', {
  ...web,
  uid: 'p',
  name: 'web-5d-x7',
  owner: 'r',
  labels: { app: 'web' },
} as never);
model.services.set('s', { ...web, uid: 's', clusterIP: '10.96.0.7' } as never);

const field = (id: string, path: string) => ({ id, field: { path } });
const image = text('pair', 'nginx:1.27', field('image', 'spec.containers.0.image'));
const container = box('card', [image], { id: 'container', names: ['web', 'container'] });
const label = text('pair', 'app=web', field('label', 'metadata.labels.app'));
const wanted = text('number', '3', field('wanted', 'spec.replicas'));
const inService = [
  text('name', 'web', field('name', 'metadata.name')),
  text('caption', 'virtual', { id: 'caption' }),
  text('value', '10.96.0.7:80', field('port', 'spec.ports.0.port')),
  text('value', '80', field('target', 'spec.ports.0.targetPort')),
];
const root = row([
  box('card', [wanted], { id: 'deployment', key: 'd', names: ['web'] }),
  box('pod', [container, label], { id: 'pod', key: 'p', badge: 'created' }),
  box('virtual', inService, { id: 'service', key: 's', names: ['web'] }),
  box('outline', [], { id: 'Pod/default/cache', names: ['cache'] }),
]);
const moments = [{ id: 'created', at: 0, sentence: '', number: 1 }];
const { shapes } = layOutPicture(
  { title: '', moments, root, links: [] },
  { width: 900, height: 300 },
  {},
);

const manifest = `kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: web
        image: nginx:1.27
---
kind: Service
metadata:
  name: web
spec:
  ports:
    - port: 80
      targetPort: 80
---
kind: Deployment
metadata:
  name: other
spec:
  replicas: 1`;
const lines = lineReferents(manifest, model);

const shapesOf = (pointed: Referent): string =>
  [...matchingShapes(pointed, shapes, model)].join(' ');
const linesOf = (pointed: Referent): number[] =>
  [...lines].flatMap(([line, referent]) => (matches(pointed, referent) ? line : []));
const lastWord = (line: string): Referent => allWords({ line }, model).at(-1)!.referent;

it.each([
  ['the Deployment web', 'deployment', [1, 3]],
  ['the Service web', 'service', [15, 17]],
  ['the container web', 'container', [12]],
  ['the Secret web', '', []],
  ['the Pod cache', 'Pod/default/cache', []],
  ['curl http://10.96.0.7', 'service port', [15, 17]],
  ['curl web:80', 'port target', [20, 21]],
  ['app=web', 'label', [9]],
  ['get pods -l tier=x,app=web', 'label', [9]],
  ['app=debug', '', []],
  ['the image nginx', 'image', [13]],
  ['--image=nginx:1.27', 'image', [13]],
  ['nginx:1.28', '', []],
  ['replicas', 'wanted', [5, 27]],
  ['explain deployment.spec.replicas', 'wanted', [5, 27]],
  ['ports[0].targetPort', 'target', [21]],
  ['port', 'port', [20]],
])('the last word of "%s" and the shapes "%s" highlight each other', (line, ids, marked) => {
  const word = lastWord(line);
  expect([shapesOf(word), linesOf(word)]).toEqual([ids, marked]);
  for (const id of ids.split(' ').filter(Boolean))
    expect(matches(referentAt(id, shapes, model)!, word), id).toBe(true);
});

it.each([
  ['pod', 'pod Pod/default/cache'],
  ['label', 'label'],
  ['target-port', 'target'],
  ['kubelet', ''],
])('the term %s highlights "%s"', (id, ids) => expect(shapesOf(termReferent(id))).toBe(ids));

it.each([
  [1, 'deployment'],
  [5, 'wanted'],
  [6, 'image label'],
  [13, 'image'],
  [21, 'target'],
  [27, ''],
])('line %i highlights "%s"', (line, ids) => expect(shapesOf(lines.get(line)!)).toBe(ids));

it.each([
  ['wanted', 'wanted', [5]],
  ['image', 'image', [13]],
  ['target', 'target', [21]],
  ['name', 'service', [15, 17]],
  ['caption', 'service', [15, 17]],
  ['pod#created', 'pod pod#created', []],
])('the shape %s highlights "%s" and the lines %j', (id, ids, marked) => {
  const pointed = referentAt(id, shapes, model)!;
  expect([shapesOf(pointed), linesOf(pointed)]).toEqual([ids, marked]);
});

it("a shape in a moment's box highlights that moment's item", () => {
  const pointed = referentAt('image', shapes, model)!;
  expect([1, 2].map((number) => matches(pointed, { numbers: [number] }))).toEqual([true, false]);
});

it("a fragment matches the end of a field's path", () => {
  const fragment = lineReferents('  containers:\n    - image: x', model).get(2)!;
  expect([shapesOf(fragment), linesOf(fragment)]).toEqual(['image', [13]]);
  expect(matches(lines.get(13)!, fragment)).toBe(true);
});

it.each([
  ['a:\n- b: 1\n  c:\n  - x\n- b: 2\nd: 3', 'a a.0.b a.0.c a.0.c.0 a.1.b d'],
  ['a: |\n  b: 1\n  - c\nd: 1', 'a a a d'],
  ['# x\r\na:\r\n\r\n  ...\r\n  "b.io/c": 1', 'a a.b.io/c'],
  ['a:\n    b: 1\n   c: 2', 'a a.b a.c'],
  ['just text', ''],
])('the paths of %j are "%s"', (yaml, paths) => {
  expect(
    yamlLines(yaml)
      .map(({ path }) => path)
      .join(' '),
  ).toBe(paths);
});
