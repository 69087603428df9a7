/** The geometry of cards and their lines, in crowded clusters. */
import { describe, expect, it } from 'vitest';
import type { CardView, ViewUpdate } from '../../worker/protocol.ts';
import { compose } from '../compose.ts';
import { owner, pod, threeMachines, update } from '../fixtures/cluster.ts';
import { ENGLISH } from '../fixtures/english.ts';
import type { Frame } from '../frame.ts';
import { type Box, inset, overlaps, pointAlong, routeOf } from '../geometry.ts';
import { applyUpdate, emptyModel } from '../model.ts';
import { cardArea } from './card-area.ts';

type Objects = Partial<Pick<ViewUpdate, 'pods' | 'owners' | 'services' | 'cards'>>;

const card = (kind: string, name: string, part: Partial<CardView> = {}): Objects => {
  const namespace = kind === 'PersistentVolume' ? '' : 'default';
  return { cards: [{ uid: name, kind, namespace, name, note: '', isTerminating: false, ...part }] };
};
const claim = (name: string): Objects[] => [
  card('PersistentVolume', `pv-${name}`),
  card('PersistentVolumeClaim', name, { leadsTo: [`PersistentVolume/pv-${name}`] }),
];
const nodeOf = (index: number): string => `worker-${(index % 2) + 1}`;

/** Returns a Deployment with two Pods, and its Service. */
function app(name: string, uses: readonly string[] = []): Objects {
  const selector = { app: name };
  const pods = [0, 1].map((i) =>
    pod(`${name}-${i}`, 'ready', { owner: `${name}-rs`, node: nodeOf(i), labels: selector, uses }),
  );
  const service = { uid: `${name}-svc`, namespace: 'default', name, type: 'ClusterIP', selector };
  return {
    pods,
    owners: [
      owner('Deployment', name, [2, 2, 2], { uid: name, selector, uses }),
      owner('ReplicaSet', name, [2, 2, 2], { uid: `${name}-rs`, owner: name, selector, uses }),
    ],
    services: [{ ...service, clusterIP: '10.96.0.9', ports: [], endpoints: [] }],
  };
}

/** Each state has its objects, and the pairs of keys that must be neighbours. */
const states: Record<string, readonly [Objects[], string[]]> = {
  'an autoscaler, an Ingress, and a claim of a Pod without an owner': [
    [
      app('other'),
      app('web'),
      {
        pods: [pod('keeper', 'ready', { node: 'worker-2', uses: ['PersistentVolumeClaim/data'] })],
      },
      card('HorizontalPodAutoscaler', 'hpa', { leadsTo: ['Deployment/web'] }),
      ...claim('data'),
      card('Ingress', 'site', { leadsTo: ['Service/web'] }),
    ],
    ['hpa web', 'site web-svc', 'data pv-data'],
  ],
  'two applications with their own configuration': [
    [
      app('web', ['ConfigMap/pages']),
      app('api', ['Secret/login', 'PersistentVolumeClaim/data']),
      card('ConfigMap', 'unused'),
      card('Secret', 'login'),
      card('ConfigMap', 'pages'),
      ...claim('data'),
      card('PodDisruptionBudget', 'budget', { selector: { app: 'web' } }),
      card('Ingress', 'site', { leadsTo: ['Service/web', 'Service/api'] }),
    ],
    ['pages web', 'budget web', 'login api', 'data api', 'data pv-data', 'site web-svc'],
  ],
  'a StatefulSet with a claim for each Pod': [
    [
      { owners: [owner('StatefulSet', 'db', [3, 3, 3], { uid: 'db' })] },
      ...[0, 1, 2].flatMap((i) => {
        const uses = [`PersistentVolumeClaim/data-${i}`];
        const pods = [pod(`db-${i}`, 'ready', { owner: 'db', node: nodeOf(i), uses })];
        return [{ pods }, ...claim(`data-${i}`)];
      }),
    ],
    [0, 1, 2].flatMap((i) => [`data-${i} db`, `data-${i} pv-data-${i}`]),
  ],
  'a ServiceAccount with its binding and role': [
    [
      app('web', ['ServiceAccount/robot']),
      card('Role', 'reader'),
      card('RoleBinding', 'grant', { leadsTo: ['Role/reader', 'ServiceAccount/robot'] }),
      card('ServiceAccount', 'robot'),
    ],
    ['robot web', 'grant robot', 'grant reader'],
  ],
};

function frameOf(objects: Objects[], width: number, height: number, ...expanded: string[]): Frame {
  const model = applyUpdate(emptyModel(), update(0, { machines: threeMachines() }));
  for (const each of objects) applyUpdate(model, update(0, { ...each, reset: false }));
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  return compose(model, viewport, { expanded: new Set(expanded), messages: ENGLISH, cardArea });
}

const glyphsOf = ({ cards, owners, services, pods, components }: Frame) => [
  ...cards,
  ...owners,
  ...services,
  ...pods,
  ...components,
];

function expectNoCollisions(frame: Frame): void {
  const glyphs = glyphsOf(frame);
  const keysAt = (box: Box): string[] =>
    glyphs.filter((each) => overlaps(inset(each.box, 0.5), box)).map(({ key }) => key);
  for (const { key, box } of frame.cards) {
    expect(keysAt(box)).toEqual([key]);
    expect(frame.machines.filter((each) => overlaps(each.box, box))).toEqual([]);
    expect(Math.min(box.x, box.y, frame.bounds.width - box.x - box.width)).toBeGreaterThan(0);
  }
  for (const { key, points } of frame.lines) {
    if (points === undefined) continue;
    const route = routeOf(points);
    const crossed = Array.from({ length: 200 }, (_, step) =>
      keysAt({ ...pointAlong(route, step / 200), width: 0, height: 0 }),
    );
    expect(crossed.flat(), key).toEqual([]);
  }
}

describe.each(Object.entries(states))('%s', (_, [objects, pairs]) => {
  it.each([
    [1440, 560],
    [1088, 560],
    [1024, 330],
  ])('has each card near its object, and a line to it, at %i x %i', (width, height) => {
    const frame = frameOf(objects, width, height);
    expect(frame.cards).toHaveLength(objects.flatMap(({ cards = [] }) => cards).length);
    expectNoCollisions(frame);
    for (const pair of pairs) {
      const [from = '', to = ''] = pair.split(' ');
      const [a, b] = [frame.places.get(from)!, frame.places.get(to)!];
      const gap = Math.max(a.x - b.x - b.width, b.x - a.x - a.width);
      // Only where cards compete for the same cells may one cell lie between the two.
      expect(gap, pair).toBeLessThan(/^(hpa|site|budget)/.test(from) ? 13 : 230);
      expect(Math.abs(a.y - b.y), pair).toBeLessThan(110);
      expect(frame.lines.map(({ key }) => key.split('>')[0])).toContain(from);
    }
  });

  it('shows every card on a phone once the cards are expanded', () => {
    expectNoCollisions(frameOf(objects, 390, 600));
    const frame = frameOf(objects, 390, 600, 'floats');
    expect(frame.cards).toHaveLength(objects.flatMap(({ cards = [] }) => cards).length);
    expectNoCollisions(frame);
  });
});

it('a claim has a line to its own Pod, also when that is below another Pod', () => {
  const [objects] = states['a StatefulSet with a claim for each Pod']!;
  const keys = frameOf(objects, 1088, 560).lines.map(({ key }) => key);
  expect(keys).toEqual(expect.arrayContaining([0, 1, 2].map((i) => `data-${i}>uid-db-${i}`)));
});

it('cards without room are counted in a note', () => {
  const many = Array.from({ length: 60 }, (_, index) => card('ConfigMap', `map-${index}`));
  const frame = frameOf(many, 1088, 560);
  expectNoCollisions(frame);
  const note = frame.notes.find(({ folds }) => folds === 'floats');
  expect(note?.text).toBe(`+${60 - frame.cards.length}`);
  expect(frameOf(many, 1088, 560, 'floats').cards).toHaveLength(60);
});
