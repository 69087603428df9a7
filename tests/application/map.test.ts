/** The map of a large application, and the arrows of assumed calls in both forms. */
import { beforeAll, describe, expect, it } from 'vitest';
import { messages } from '../../src/app/locales/en/application.ts';
import { buildGraph } from '../../src/scene/application/build-graph.ts';
import { isAssumed } from '../../src/scene/application/draw-edge.ts';
import type { ApplicationGraph } from '../../src/scene/application/graph.ts';
import { type ApplicationLayout, layOut } from '../../src/scene/application/layout.ts';
import { outlineOf } from '../../src/scene/application/outline.ts';
import { cardArea } from '../../src/scene/cards/card-area.ts';
import { crosses } from '../../src/scene/cards/route.ts';
import { compose } from '../../src/scene/compose.ts';
import { deployment, running } from '../../src/scene/fixtures/applications.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import { overlaps } from '../../src/scene/geometry.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import { flowsOf } from '../../src/scene/traffic/flows.ts';
import { applicationPicture } from '../../src/scene/traffic/pictures.ts';
import { ApplicationCluster } from './cluster.ts';
import { makeBannersOptional, TICKET_CALLS, ticketShop } from './twelve-services.ts';

/** The pane in a window of 1366x650, above the console and the visitors' chart. */
const PANE = { width: 1006, height: 254 };
const options = { messages, fontSize: 11, isDetailed: false, ...PANE };
const graphOptions = { diagnoses: [], allowsExtras: true, opened: new Set<string>() };

const tilesOf = ({ glyphs }: ApplicationLayout) =>
  new Map(
    glyphs
      .filter(({ shape }) => shape === 'workload')
      .map(({ key, spans, x, y, width, height }) => [
        spans.find(({ style }) => style === 'name')!.text,
        { key, x, y, width, height },
      ]),
  );

/** Checks that the map fits, that no tile covers another, and that no arrow crosses one. */
function expectClear(layout: ApplicationLayout, count: number): void {
  const tiles = [...tilesOf(layout).values()];
  expect([layout.map !== undefined, layout.fits, tiles.length]).toEqual([true, true, count]);
  expect(layout.scale).toBeGreaterThanOrEqual(1);
  for (const tile of tiles) expect(tiles.filter((other) => overlaps(tile, other))).toEqual([tile]);
  expect(layout.edges.filter(({ points }) => crosses(points!, tiles))).toEqual([]);
}

describe('twelve services in a namespace of their own', () => {
  let cluster: ApplicationCluster;
  let graph: ApplicationGraph;
  beforeAll(() => {
    cluster = new ApplicationCluster();
    cluster.run(
      'standin --auto; kubectl create namespace tickets',
      `echo '${ticketShop}' | kubectl -n tickets apply -f -`,
      makeBannersOptional,
      'kubectl -n tickets wait deploy --all --for=condition=Available --timeout=200s',
    );
    graph = cluster.graph();
  });

  it('fit the pane with whole names, callers first and every stand-in marked', () => {
    const layout = layOut(graph, options);
    expectClear(layout, 12);
    const tiles = tilesOf(layout);
    for (const [name, calls] of Object.entries(TICKET_CALLS))
      for (const called of calls) expect(tiles.get(name)!.x).toBeLessThan(tiles.get(called)!.x);
    expect(layout.edges.map(({ type }) => type).sort()).toEqual([
      'optional',
      ...Array(14).fill('required'),
    ]);
    expect(layout.standIns).toHaveLength(12);
    expect(JSON.stringify(layout.glyphs)).not.toContain('ServiceAccount');
  });

  it('keep their calls and marks in the details, and need no sideways scrolling on a phone', () => {
    const details = layOut(graph, { ...options, isDetailed: true });
    expect([details.edges.filter(isAssumed).length, details.standIns.length]).toEqual([15, 12]);
    const phone = layOut(graph, { ...options, width: 390, height: 240 });
    expect(phone.width * phone.scale).toBeLessThanOrEqual(390);
    expect(phone.standIns).toHaveLength(12);
  });

  it('are listed as text with the source of each call', () => {
    const rows = outlineOf(graph, messages);
    expect(rows.find(({ title }) => title.includes('storefront to banners'))).toMatchObject({
      title: 'Assumed call from storefront to banners:8080',
      facts: 'optional · found in the variable BANNERS_URL',
      image: 'tickets/storefront:1',
    });
  });

  it('have one card each above the nodes, until the others are unfolded', () => {
    const size = { width: 1006, height: 338 };
    const viewport = { ...size, scale: 1, view: { x: 0, y: 0, ...size } };
    const countsWith = (...expanded: string[]): number[] => {
      const viewState = { expanded: new Set(expanded), messages: ENGLISH, cardArea };
      const { owners, services, cards } = compose(cluster.model, viewport, viewState);
      return [owners.length, services.length, cards.length];
    };
    expect(countsWith()).toEqual([12, 1, 0]);
    expect(countsWith('floats')).toEqual([24, 11, 13]);
  });

  it('stay in place at zero replicas, also in a new window, and show where visitors fail', () => {
    const before = layOut(graph, options);
    cluster.run(
      'kubectl -n tickets scale deploy basket banners --replicas=0',
      'kubectl -n tickets scale deploy mailer --replicas=6; sleep 8',
    );
    const to = { kind: 'Service', namespace: 'tickets', name: 'storefront' } as const;
    cluster.give({ type: 'visitors', to, rate: 2 });
    cluster.advance(2_000);
    const update = cluster.engine.observer.update(cluster.engine.now, true);
    const model = applyUpdate(emptyModel(), update);
    const layout = layOut(buildGraph(model, graphOptions), options);
    expect(tilesOf(layout)).toEqual(tilesOf(before));
    expect(layout.edges).toEqual(before.edges);
    expect(layout.standIns).toEqual(before.standIns);

    const { streams, requests } = update.traffic!;
    const { hops, broken } = flowsOf(requests, {
      model,
      picture: applicationPicture(layout, model),
      targets: new Map([[streams![0]!.id, cluster.keyOf('Service/storefront')]]),
    });
    const nameOf = (key: string) => (model.services.get(key) ?? model.owners.get(key))!.name;
    const failed = hops.filter(({ isFailed }) => isFailed);
    expect(failed.map(({ from, to: end }) => `${nameOf(from)}>${nameOf(end)}`).sort()).toEqual([
      'booking>basket',
      'storefront>banners',
      'storefront>basket',
      'storefront>booking',
    ]);
    expect([...broken].map(nameOf).sort()).toEqual(['banners', 'basket']);
  });
});

/** Returns the graph of `count` workloads. `callsOf` returns the numbers of those that one calls. */
function generated(
  count: number,
  callsOf: (index: number) => number[],
  namespaceOf = (_: number) => 'default',
): ApplicationGraph {
  const nameOf = (index: number): string => `service-${index}`;
  const applications = Array.from({ length: count }, (_, index) => {
    const { pods, owners, services } = deployment(nameOf(index), 1);
    const calls = callsOf(index).map((called) => ({
      namespace: namespaceOf(called),
      service: nameOf(called),
      port: 80,
      need: 'required',
      source: { in: 'env', name: 'URL' },
    }));
    const placed = (each: object) => ({ ...each, namespace: namespaceOf(index) });
    const assumptions = [{ container: 'app', image: nameOf(index), calls }];
    return {
      pods: pods.map((pod) => ({ ...placed(pod), assumptions })),
      owners: owners.map(placed),
      services: services.map(placed),
    };
  });
  return buildGraph(applyUpdate(emptyModel(), running(applications as never)), graphOptions);
}

const ALL = Array.from({ length: 12 }, (_, index) => index);

it.each([
  ['no calls', () => [], 0],
  ['one caller of all', (index: number) => (index === 0 ? ALL.slice(1) : []), 11],
  ['one that all call', (index: number) => (index === 0 ? [] : [0]), 11],
  ['a chain', (index: number) => (index < 11 ? [index + 1] : []), 11],
  ['a ring', (index: number) => [(index + 1) % 12], 12],
  ['calls of each to all', () => ALL, 132],
])('fits twelve services with %s', (_, callsOf, arrows) => {
  const layout = layOut(generated(12, callsOf), options);
  expectClear(layout, 12);
  expect(layout.edges).toHaveLength(arrows);
  const tiles = new Map([...tilesOf(layout).values()].map((tile) => [tile.key, tile]));
  const touches = ({ x, y }: { x: number; y: number }, key: string): boolean =>
    overlaps({ x: x - 1, y, width: 2, height: 0 }, tiles.get(layout.map!.tileKeys.get(key)!)!);
  for (const { from, to, tail, tip } of layout.edges)
    expect([touches(tail, from), touches(tip, to)]).toEqual([true, true]);
});

it('draws calls between namespaces, and names the namespace of each workload', () => {
  const callsOf = (index: number): number[] => (index < 4 ? [index + 4] : []);
  const layout = layOut(
    generated(8, callsOf, (index) => (index < 4 ? 'web' : 'data')),
    options,
  );
  expectClear(layout, 8);
  const tiles = tilesOf(layout);
  expect(tiles.get('web/service-0')!.x).toBeLessThan(tiles.get('data/service-4')!.x);
});

it('keeps the details of a small application, with its calls and a Service that is missing', () => {
  const layout = layOut(
    generated(2, (index) => (index === 1 ? [0, 7] : [])),
    options,
  );
  expect([layout.map, layout.edges.filter(isAssumed).length]).toEqual([undefined, 2]);
  expect(tilesOf(layout).get('service-1')!.y).toBeLessThan(tilesOf(layout).get('service-0')!.y);
  expect(layout.glyphs.filter(({ shape }) => shape === 'missing')).toHaveLength(1);
});
