/** A shop with visitors in both views: its order, its colours, and the room for its marks. */
import { expect, it } from 'vitest';
import { messages } from '../../src/app/locales/en/application.ts';
import type { VisitorRequest, VisitorStream } from '../../src/lib/traffic/visitors.ts';
import { buildGraph } from '../../src/scene/application/build-graph.ts';
import { type ApplicationLayout, layOut } from '../../src/scene/application/layout.ts';
import { cardArea } from '../../src/scene/cards/card-area.ts';
import { crosses } from '../../src/scene/cards/route.ts';
import { compose } from '../../src/scene/compose.ts';
import { deployment, running } from '../../src/scene/fixtures/applications.ts';
import { owner, pod, threeMachines } from '../../src/scene/fixtures/cluster.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import { partOf } from '../../src/scene/frame.ts';
import { inset, overlaps } from '../../src/scene/geometry.ts';
import { placeInGrid } from '../../src/scene/machine-boxes.ts';
import { applyUpdate, emptyModel, type SceneModel } from '../../src/scene/model.ts';
import { boxAround, clearArrow, placeBadges } from '../../src/scene/traffic/clearance.ts';
import { flowsOf } from '../../src/scene/traffic/flows.ts';
import { applicationPicture } from '../../src/scene/traffic/pictures.ts';
import { withVersionColours } from '../../src/scene/traffic/version-colours.ts';
import { ServiceCalls } from '../../src/views/traffic/service-calls.ts';
import type { CardView } from '../../src/worker/protocol.ts';

const namespace = 'default';
const NAMES = ['web', 'cart', 'catalog', 'payments'];
const card = (kind: string, name: string, more: Partial<CardView> = {}): CardView => ({
  uid: name,
  kind,
  namespace,
  name,
  note: '',
  isTerminating: false,
  ...more,
});

function shop(): SceneModel {
  const tiers = NAMES.map((name) => deployment(name, name === 'web' ? 2 : 1)).map((tier) => ({
    ...tier,
    owners: tier.owners.map((each) => ({ ...each, uses: ['ConfigMap/settings'] })),
  }));
  const addOn = { namespace: 'ingress-nginx' };
  const others = {
    services: [],
    pods: [pod('debug', 'ready', { labels: {} }), pod('controller-0', 'ready', addOn)],
    owners: [
      owner('CronJob', 'backup', [0, 0, 0]),
      owner('Deployment', 'controller', [1, 1, 1], addOn),
    ],
    cards: [
      card('Ingress', 'shop', {
        leadsTo: ['Service/web'],
        backends: [{ namespace, name: 'web', rule: '/', port: '80' }],
      }),
      card('ResourceQuota', 'team'),
      ...['settings', 'banner', 'flags'].map((name) => card('ConfigMap', name)),
      ...NAMES.slice(1).map((app) => card('NetworkPolicy', `allow-${app}`, { selector: { app } })),
    ],
  };
  return applyUpdate(emptyModel(), running([...tiers, others]));
}

/** Returns a request that passed these Services in turn. */
const requestThrough = (names: readonly string[], stream = 'a'): VisitorRequest => ({
  stream,
  number: 1,
  path: '/',
  sentAt: 0,
  endedAt: 1,
  isServed: true,
  calls: names.map((name, index) => ({
    address: name,
    status: 200,
    service: { uid: `service-${name}`, namespace, name },
    pod: deployment(name, 1).pods[0]!,
    ...(index > 0 && { parent: index - 1 }),
  })),
});

function streamsAfter(chains: readonly string[]): VisitorStream[] {
  const calls = new ServiceCalls();
  for (const chain of chains) calls.add(requestThrough(chain.split('>')));
  return calls.addTo([{ id: 'a', url: '', machine: 'laptop', rate: 5 }]);
}

const CALLS = ['web>payments', 'web>cart', 'web>catalog'];
const layoutOf = (
  model: SceneModel,
  chains = CALLS,
  width = 900,
  height = 224,
): ApplicationLayout =>
  layOut(
    buildGraph(model, {
      diagnoses: [],
      allowsExtras: false,
      opened: new Set(),
      streams: streamsAfter(chains),
    }),
    { messages, fontSize: 11, isDetailed: false, width, height },
  );
const rowsOf = ({ glyphs }: ApplicationLayout): string[] =>
  glyphs
    .filter(({ shape }) => shape === 'service')
    .sort((a, b) => a.y - b.y)
    .map(({ key }) => key.replace('service-', ''));

it('keeps the entry first and every box in place, whichever calls fail', () => {
  const model = shop();
  const healthy = layoutOf(model);
  expect(rowsOf(healthy)).toEqual(NAMES);
  expect(healthy.fits).toBe(true);
  expect(healthy.details.plan.style.pods).not.toBe('dot');
  for (const chains of [[], ['web>payments']])
    expect(layoutOf(model, chains).glyphs).toEqual(healthy.glyphs);
  for (const [uid, service] of model.services)
    model.services.set(uid, { ...service, selector: { app: 'typo' } });
  expect(rowsOf(layoutOf(model))).toEqual(NAMES);
});

it('draws callers first, also in a cycle and without an Ingress', () => {
  const model = shop();
  expect(rowsOf(layoutOf(model, ['web>payments>web']))[0]).toBe('web');
  model.cards.delete('shop');
  expect(rowsOf(layoutOf(model, ['web>payments>catalog>cart']))).toEqual([
    'web',
    'payments',
    'catalog',
    'cart',
  ]);
});

it.each([
  [390, 210],
  [600, 224],
  [900, 224],
  [1366, 560],
])('keeps calls off other lines, and badges off texts, at %ix%i', (width, height) => {
  const model = shop();
  const layout = layoutOf(model, CALLS, width, height);
  const picture = applicationPicture(layout, model);
  const web = picture.boxes.get('uid-web')!;
  expect(web.x + web.width).toBeLessThan(width);
  expect(web.y + web.height).toBeLessThan(height);
  const edges = layout.edges
    .filter(({ isRemote }) => !isRemote)
    .map(({ tail, tip }) => inset(boxAround([tail, tip]), -1));
  for (const name of NAMES.slice(1)) {
    const points = picture.lineBetween('uid-web', `service-${name}`)!;
    expect(crosses(points, [...edges, ...layout.glyphs])).toBe(false);
    expect(points.at(-1)!.x).toBeGreaterThan(points.at(-2)!.x);
  }
  const labels = layout.glyphs.flatMap(({ x, y, spans }) =>
    spans.map((span) => ({ x: x + span.x, y: y + span.y, width: span.width, height: 12 })),
  );
  const wanted = layout.glyphs
    .filter(({ shape }) => shape === 'pod')
    .map(({ key, x, y }) => ({ key, box: { x, y, width: 36, height: 12 } }));
  const boxes = placeBadges(wanted, labels, picture).map(({ box }) => box);
  expect(boxes).toHaveLength(wanted.length);
  for (const box of boxes)
    expect([...labels, ...boxes].filter((other) => overlaps(box, other))).toEqual([box]);
});

it('passes an arrow behind labels, and stops its head in front of one', () => {
  const labels = [20, 25, 90].map((x) => ({ x, y: -5, width: 20, height: 10 }));
  const { pieces, head } = clearArrow(
    [0, 100].map((x) => ({ x, y: 0 })),
    labels,
  );
  expect(pieces.flat().map(({ x }) => Math.round(x))).toEqual([0, 18, 47, 88]);
  expect(head[0]).toEqual({ x: 90, y: 0 });
});

it('counts all clients of a Service that has more than its visitors', () => {
  const model = shop();
  const context = {
    model,
    picture: applicationPicture(layoutOf(model), model),
    targets: new Map([['a', 'service-web']]),
  };
  const totalOf = (...streams: string[]): number | undefined =>
    flowsOf(
      streams.map((id) => requestThrough(['web'], id)),
      context,
    ).counts.get('service-web')?.reached;
  expect([totalOf('a'), totalOf('a', 'hey', 'hey')]).toEqual([undefined, 3]);
});

it('colours only the Pods behind the entry while a cause is hidden', () => {
  const model = shop();
  const { image } = deployment('web', 1).pods[0]!.containers[0]!;
  const { pods } = withVersionColours(model, {
    byImage: [[image, 'blue']],
    targets: [{ kind: 'Ingress', namespace, name: 'shop' }],
  });
  expect(
    [...pods.values()]
      .filter(({ versionColour }) => versionColour)
      .map(({ labels }) => labels['app']),
  ).toEqual(['web', 'web']);
});

it.each([
  [390, 180],
  [390, 236],
  [900, 250],
  [1366, 560],
])('names the Pods on their nodes and folds the add-on at %ix%i', (width, height) => {
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  const frame = compose(shop(), viewport, { expanded: new Set(), messages: ENGLISH, cardArea });
  expect(
    frame.pods.filter((each) => partOf(each, 'name')).map((each) => each.pod.namespace),
  ).toEqual(Array(6).fill(namespace));
  expect([frame.places.has('shop'), frame.places.has('uid-controller')]).toEqual([true, false]);
});

it('keeps the machines of a low grid apart', () => {
  const boxes = placeInGrid(threeMachines(), { x: 0, y: 0, width: 370, height: 84 }).map(
    ({ box }) => box,
  );
  for (const box of boxes) expect(boxes.filter((other) => overlaps(box, other))).toEqual([box]);
});
