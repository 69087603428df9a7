import { beforeAll, expect, it } from 'vitest';
import { messages } from '../../src/app/locales/en/application.ts';
import { buildGraph } from '../../src/scene/application/build-graph.ts';
import type { ApplicationGraph } from '../../src/scene/application/graph.ts';
import { type ApplicationLayout, layOut } from '../../src/scene/application/layout.ts';
import { outlineOf } from '../../src/scene/application/outline.ts';
import { overlaps } from '../../src/scene/geometry.ts';
import { ApplicationCluster } from './cluster.ts';

const TOOLBAR = 26;
const options = { messages, fontSize: 11, isDetailed: false };
const inPane = (
  graph: ApplicationGraph,
  width: number,
  height: number,
  previous?: ApplicationLayout,
) => layOut(graph, { ...options, width, height: height - TOOLBAR }, previous);
const podsOf = ({ glyphs }: ApplicationLayout) => glyphs.filter(({ shape }) => shape === 'pod');
const textsOf = ({ glyphs }: ApplicationLayout) =>
  glyphs.flatMap(({ spans }) => spans.map(({ text }) => text));

/** Returns the texts that leave their shape or the picture, or touch another text. */
function misplacedTexts(layout: ApplicationLayout): string[] {
  const texts = [...layout.sections, ...layout.glyphs].flatMap((glyph) =>
    glyph.spans.map((span) => ({
      ...span,
      x: glyph.x + span.x,
      y: glyph.y + span.y,
      height: 13,
      glyph,
    })),
  );
  return texts
    .filter((text) => {
      const { x, y, width, height } = text.glyph;
      const isOutside =
        text.x + text.width > Math.min(layout.width, x + width) ||
        text.y + text.height > Math.min(layout.height, y + height);
      return isOutside || texts.some((other) => other !== text && overlaps(text, other));
    })
    .map(({ text }) => text);
}

let cluster: ApplicationCluster;
const graphs = {} as Record<
  'small' | 'guestbook' | 'shop' | 'rollout' | 'twelve' | 'joined',
  ApplicationGraph
>;
const healing: ApplicationGraph[] = [];

beforeAll(() => {
  cluster = new ApplicationCluster();
  function after(...lines: string[]): ApplicationGraph {
    cluster.run(...lines);
    cluster.advance(45_000);
    return cluster.graph();
  }
  const apply = 'kubectl apply -f https://k8s.io/examples';
  const tier = (name: string) =>
    ['deployment', 'service'].map((kind) => `${apply}/application/guestbook/${name}-${kind}.yaml`);
  graphs.small = after(...tier('redis-leader'));
  graphs.guestbook = after(...tier('redis-follower'), ...tier('frontend'));
  graphs.shop = after(
    `${apply}/controllers/nginx-deployment.yaml`,
    'kubectl create ingress shop --rule=shop.test/=frontend:80',
    'kubectl create configmap conf --from-literal=A=1',
    'kubectl set env deployment/nginx-deployment --from=configmap/conf',
  );
  cluster.give({
    type: 'line',
    terminal: 'console',
    text: 'sleep 1; kubectl delete $(kubectl get pods -l tier=frontend -o name | head -1)',
  });
  for (let step = 0; step < 200; step++) {
    cluster.advance(step < 150 ? 10 : 500);
    healing.push(cluster.graph());
  }
  graphs.rollout = after('kubectl set image deployment/nginx-deployment nginx=nginx:nope');
  const names =
    'ad cart checkout currency email frontend payment productcatalog recommendation search shipping user'
      .split(' ')
      .map((name) => `${name}service`);
  graphs.twelve = after(
    'kubectl delete deployments,services,ingresses --all',
    ...names.map(
      (name) =>
        `kubectl create deployment ${name} --image=nginx --replicas=2; kubectl expose deployment ${name} --port=80`,
    ),
  );
  graphs.joined = after(
    `kubectl create ingress all ${names.map((name) => `--rule=/${name}=${name}:80`).join(' ')}`,
    'kubectl set env deployments --all --from=configmap/conf',
  );
});

it.each([
  ['guestbook', 596, 338, 6],
  ['shop', 1006, 338, 9],
  ['twelve', 1366, 564, 24],
  ['joined', 1366, 564, 24],
] as const)(
  'shows all of %s at %ix%i, with names, statuses and labels',
  (name, width, height, count) => {
    const layout = inPane(graphs[name], width, height);
    expect(layout.width * layout.scale).toBeLessThan(width + 1);
    expect(layout.height * layout.scale).toBeLessThan(height - TOOLBAR + 1);
    expect(layout.scale).toBeGreaterThanOrEqual(1);
    expect(podsOf(layout)).toHaveLength(count);
    for (const { spans } of podsOf(layout))
      expect(spans.map(({ text }) => text).join(' ')).toMatch(/…\w{5} Ready/);
    expect(textsOf(layout).join()).toMatch(/role=leader|app=cartservice/);
  },
);

it('enlarges a small application, and keeps the font size of a projector', () => {
  expect(inPane(graphs.small, 1006, 338).scale).toBeGreaterThan(1.4);
  const projected = layOut(graphs.shop, { ...options, width: 1920, height: 740, fontSize: 24 });
  expect(projected.scale).toBeGreaterThanOrEqual(24 / 11);
  expect(projected.fits).toBe(true);
});

it('keeps texts apart and at full size in every pane, and the guestbook whole', () => {
  for (const [name, graph] of Object.entries(graphs))
    for (let width = 390; width <= 1920; width += 255)
      for (const height of [270, 338, 564]) {
        const layout = inPane(graph, width, height);
        const where = `${name} at ${width}x${height}`;
        expect(misplacedTexts(layout), where).toEqual([]);
        expect(layout.scale, where).toBeGreaterThanOrEqual(1);
        if (name !== 'joined' || width > 700)
          expect(layout.width * layout.scale, where).toBeLessThan(width + 1);
        if (name === 'guestbook') expect(layout.fits, where).toBe(true);
      }
});

it("moves nothing while a Pod is replaced, and gives the new Pod the old one's place", () => {
  const first = inPane(graphs.shop, 1006, 338);
  const places = new Map(first.glyphs.map(({ key, x, y }) => [key, `${x},${y}`]));
  let layout = first;
  const counts = new Set<number>();
  for (const graph of healing) {
    layout = inPane(graph, 1006, 338, layout);
    counts.add(podsOf(layout).length);
    expect(layout.scale).toBe(first.scale);
    expect(
      layout.glyphs.filter(({ key, x, y }) => places.has(key) && places.get(key) !== `${x},${y}`),
    ).toEqual([]);
    expect(misplacedTexts(layout)).toEqual([]);
  }
  expect(counts).toContain(10);
  expect(podsOf(layout).filter(({ key }) => !places.has(key))).toHaveLength(1);
  expect(new Set(layout.glyphs.map(({ x, y }) => `${x},${y}`))).toEqual(new Set(places.values()));
});

it('shows both ReplicaSets during a rollout', () => {
  const layout = inPane(graphs.rollout, 1006, 338);
  expect(layout.fits).toBe(true);
  expect(textsOf(layout)).toEqual(expect.arrayContaining(['nginx:1.14.2', 'nginx:nope']));
});

it('summarizes 1,000 Pods, and lists the failing one', () => {
  const pods = new Map(cluster.model.pods);
  const pod = [...pods.values()].find(({ namespace }) => namespace === 'default')!;
  for (let index = 0; index < 997; index++) pods.set(`u${index}`, { ...pod, uid: `u${index}` });
  pods.set('bad', { ...pod, uid: 'bad', look: 'backoff', status: 'CrashLoopBackOff' });
  const graph = buildGraph(
    { ...cluster.model, pods },
    { diagnoses: [], allowsExtras: true, opened: new Set() },
  );
  const layout = inPane(graph, 1366, 564);
  expect(textsOf(layout)).toContain('1 CrashLoopBackOff · 999 Ready');
  expect(layout.glyphs.length).toBeLessThan(100);
  expect(outlineOf(graph, messages).map(({ key }) => key)).toContain('bad');
});

it('orders a column so that lines do not cross', () => {
  cluster.run(
    'kubectl set selector service adservice app=userservice',
    'kubectl set selector service userservice app=adservice',
  );
  const { glyphs, edges } = inPane(cluster.graph(), 1366, 564);
  const glyphOf = (key: string) => glyphs.find((glyph) => glyph.key === key)!;
  const ends = edges
    .filter(({ from }) => glyphOf(from).shape === 'service')
    .sort((a, b) => glyphOf(a.from).y - glyphOf(b.from).y)
    .map(({ to }) => glyphOf(to).y);
  expect(new Set(ends).size).toBe(12);
  expect(ends).toEqual(ends.toSorted((a, b) => a - b));
});
