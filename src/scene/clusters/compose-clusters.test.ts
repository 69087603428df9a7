import { describe, expect, it } from 'vitest';
import type { CardView, MachineView, ViewUpdate } from '../../worker/protocol.ts';
import { cardArea } from '../cards/card-area.ts';
import { ENGLISH } from '../fixtures/english.ts';
import type { Frame } from '../frame.ts';
import { type Box, overlaps } from '../geometry.ts';
import { applyUpdate, emptyModel } from '../model.ts';
import { composeClusters } from './compose-clusters.ts';
import type { ClustersMessages } from './messages.ts';

const messages: ClustersMessages = {
  cluster: 'Cluster',
  currentContext: (name) => `current ${name}`.trim(),
  current: 'current',
  karmada: ['no nodes'],
  karmadaEmpty: ['empty'],
  noWorkloads: 'idle',
  member: (ready) => `Ready=${ready}`,
  notJoined: 'not joined',
  replicas: (count) => `${count} replicas`,
  evicting: 'evicting',
};

const machine = (name: string, role: MachineView['role'], cluster?: string): MachineView => ({
  ...{ name, role, cluster, ip: '', isOn: true, isCableCut: false, taints: [], components: [] },
});
const named = (kind: string, cluster: string, name = 'web') => ({
  ...{ uid: `${cluster}-${kind}-${name}`, kind, cluster, namespace: 'default', name },
  isTerminating: false,
});
const card = (kind: string, name: string, more: Partial<CardView>): CardView => ({
  ...named(kind, 'hub', name),
  note: '',
  ...more,
});
const labels = { app: 'web' };
const members = ['a', 'b'];

/** Each member has a Deployment, a Service and a Pod, with the same names and labels. */
function frameOf(
  width: number,
  height: number,
  cards?: readonly CardView[],
  images: readonly string[] = [],
): Frame {
  const update: ViewUpdate = {
    ...{ now: 0, reset: true, removed: [], flights: [], ticks: [], terminals: [] },
    machines: [
      { ...machine('laptop', 'workstation'), context: { name: 'prod', cluster: 'b' } },
      ...(cards ? [machine('karmada', 'control-plane', 'hub')] : []),
      ...members.flatMap((name) => [
        machine(`${name}-control-plane`, 'control-plane', name),
        machine(`${name}-worker`, 'worker', name),
      ]),
    ],
    owners: [
      ...[...members, ...(cards ? ['hub'] : [])].map((name) => ({
        ...named('Deployment', name),
        ...{ wanted: 1, actual: 1, ready: 1, selector: labels },
      })),
      ...images.map((note, index) => ({
        ...named('ReplicaSet', members[index]!),
        ...{ wanted: 1, actual: 1, ready: 1, selector: labels },
        ...{ note, owner: `${members[index]}-Deployment-web` },
      })),
    ],
    services: members.map((name) => ({
      ...named('Service', name),
      ...{ type: 'ClusterIP', clusterIP: '', ports: [], selector: labels, endpoints: [] },
    })),
    pods: members.map((name) => ({
      ...named('Pod', name),
      ...{ node: `${name}-worker`, look: 'ready', status: 'Running', ready: '1/1', labels },
      ...{ hostNetwork: false, containers: [], createdAt: 0 },
    })),
    cards: cards ?? [],
  };
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  const viewState = { expanded: new Set<string>(), messages: ENGLISH, cardArea };
  return composeClusters(applyUpdate(emptyModel(), update), viewport, viewState, messages);
}

const shapesOf = ({ clusters = [] }: Frame, key: string) =>
  clusters.find((figure) => figure.key === key)?.shapes ?? [];
const wordsOf = (frame: Frame, key: string) =>
  shapesOf(frame, key).flatMap(({ words }) => words ?? []);
const outlineOf = (frame: Frame, name: string) =>
  shapesOf(frame, `outline/${name}`)[0] as unknown as Box;
const contains = (outer: Box, { x, y, width, height }: Box): boolean =>
  x >= outer.x &&
  y >= outer.y &&
  x + width <= outer.x + outer.width &&
  y + height <= outer.y + outer.height;

const federation = [
  card('Cluster', 'a', { member: { ready: 'True', isEvicting: false } }),
  card('Cluster', 'b', { member: { ready: 'False', isEvicting: true } }),
  card('PropagationPolicy', 'web', { leadsTo: ['Deployment/web'] }),
  card('ResourceBinding', 'web-deployment', {
    leadsTo: ['Deployment/web'],
    targets: [
      { cluster: 'a', replicas: 3 },
      { cluster: 'b', isLeaving: true },
    ],
  }),
];

describe.each([
  ['a desktop', 1100, 480],
  ['a tablet', 740, 400],
  ['a low tablet', 1024, 310],
  ['a phone', 390, 700],
  ['a phone with the console open', 390, 270],
])('on %s', (_, width, height) => {
  it.each([
    ['two clusters', undefined],
    ['a federation', federation],
  ])('everything of %s lies in its own outline', (_world, cards) => {
    const frame = frameOf(width, height, cards);
    const drawn = [
      ...frame.machines.map(({ machine: view, box }) => ({ view, box })),
      ...frame.pods.map(({ pod: view, box }) => ({ view, box })),
      ...frame.owners.map(({ owner: view, box }) => ({ view, box })),
      ...frame.services.map(({ service: view, box }) => ({ view, box })),
      ...frame.cards.map(({ card: view, box }) => ({ view, box })),
    ];
    expect(drawn).toHaveLength(cards ? 15 : 11);
    const names = [...members, ...(cards ? ['hub'] : [])];
    for (const { view, box } of drawn) {
      const around = names.filter((name) => overlaps(outlineOf(frame, name), box));
      expect(around, view.name).toEqual(view.cluster === undefined ? [] : [view.cluster]);
      if (view.cluster) expect(contains(outlineOf(frame, view.cluster), box), view.name).toBe(true);
    }
    const [a, b] = [outlineOf(frame, 'a'), outlineOf(frame, 'b')];
    expect(width < height ? [a.x, a.y < b.y] : [a.y, a.x < b.x]).toEqual([
      width < height ? b.x : b.y,
      true,
    ]);
  });
});

it('draws a selector only to the Pods of its own cluster', () => {
  const lines = frameOf(1100, 480).lines.filter(({ kind }) => kind === 'selects');
  expect(lines.map(({ key }) => key)).toEqual([
    'a-Service-web>a-Pod-web',
    'b-Service-web>b-Pod-web',
  ]);
});

it('signs the cluster of the current context', () => {
  const frame = frameOf(1100, 480);
  expect(wordsOf(frame, 'labels/a')).toEqual(['Cluster a']);
  expect(wordsOf(frame, 'labels/b')).toEqual(['Cluster b', 'current prod']);
});

it('shows where a binding sends replicas, and which member is lost', () => {
  const frame = frameOf(1100, 480, federation);
  const binding = 'hub-ResourceBinding-web-deployment';
  expect(members.map((name) => wordsOf(frame, `share/${binding}>${name}`))).toEqual([
    ['3 replicas'],
    ['evicting'],
  ]);
  const copy = frame.places.get('a-Deployment-web')!;
  const end = shapesOf(frame, `${binding}>a`)[1];
  expect(end?.['cx']).toBeCloseTo(copy.x + copy.width / 2, 0);
  expect(wordsOf(frame, 'hub-Cluster-b')).toEqual(['Ready=False · NoExecute']);
  expect(members.map((name) => shapesOf(frame, `outline/${name}`)[0]?.['class'])).toEqual([
    'outline',
    'outline lost',
  ]);
});

it.each([
  ['1.27', '3 replicas'],
  ['1.28', '3 replicas · 1.28'],
])('names the image %s of a copy only if the copies differ', (image, expected) => {
  const frame = frameOf(1100, 480, federation, [image, '1.27']);
  expect(wordsOf(frame, 'share/hub-ResourceBinding-web-deployment>a')).toEqual([expected]);
});

it("fills the view's width when Karmada has many objects", () => {
  const more = ['c', 'd', 'e', 'f', 'g', 'h'].map((name) => card('OverridePolicy', name, {}));
  const { bounds } = frameOf(596, 338, [...federation, ...more]);
  expect(bounds.width / bounds.height).toBeCloseTo(596 / 338, 1);
});

it('draws no link to a cluster that has not joined', () => {
  const frame = frameOf(1100, 480, federation.slice(0, 1));
  expect(shapesOf(frame, 'member/b').map(({ tag, words }) => words ?? tag)).toEqual([
    'rect',
    'not joined',
  ]);
});
