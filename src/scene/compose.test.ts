/** The layout of the cluster view, without a browser. tests/browser checks what is drawn. */
import { describe, expect, it } from 'vitest';
import type { ViewUpdate } from '../worker/protocol.ts';
import { cardArea } from './cards/card-area.ts';
import { compose } from './compose.ts';
import { deployment, guestbook, nginx, running } from './fixtures/applications.ts';
import { machine, pod, threeMachines } from './fixtures/cluster.ts';
import { ENGLISH } from './fixtures/english.ts';
import { manyPods, justOpened, midRollout, nodeLost } from './fixtures/sample-states.ts';
import { type Frame, partOf, type ViewState } from './frame.ts';
import { boundingBox, inset, overlaps } from './geometry.ts';
import { applyUpdate, emptyModel } from './model.ts';
import { wrapWords } from './text.ts';

type Size = readonly [width: number, height: number];

const DESKTOP: Size = [1088, 560];
const TABLET: Size = [1024, 330];
const PHONE: Size = [390, 600];

function frameOf(update: ViewUpdate, [width, height]: Size, more: Partial<ViewState> = {}): Frame {
  const viewport = { width, height, scale: 1, view: { x: 0, y: 0, width, height } };
  const viewState = { expanded: new Set<string>(), messages: ENGLISH, ...more };
  return compose(applyUpdate(emptyModel(), update), viewport, viewState);
}

const waitingIn = ({ pods }: Frame) => pods.filter((each) => each.pod.node === undefined);

describe.each([DESKTOP, TABLET, PHONE])('a Pod without a node at %i x %i', (...size) => {
  it.each([
    ['beside a Service', nodeLost()],
    ['beside a single owner', { ...nodeLost(), services: [] }],
    ['during a rollout', midRollout()],
  ])('shows its name and status, clear of everything else: %s', (_, update) => {
    const frame = frameOf(update, size);
    const [waiting] = waitingIn(frame);
    expect(waiting?.size).toMatch(/large|medium/);
    const { box } = waiting!;
    const others = [...frame.owners, ...frame.services, ...frame.machines];
    expect(others.filter((other) => overlaps(other.box, box))).toEqual([]);
    expect(box.x).toBeGreaterThan(0);
    expect(box.x + box.width).toBeLessThan(size[0]);
    const pieces = frame.lines.flatMap(({ points = [] }) =>
      points.map((_point, i) =>
        boundingBox(points.slice(i, i + 2).map((at) => ({ ...at, width: 0, height: 0 }))),
      ),
    );
    expect(pieces.length).toBeGreaterThan(0);
    expect(pieces.filter((piece) => overlaps(piece, inset(box, 0.1)))).toEqual([]);
    const own = frame.lines.find(({ key, kind }) => kind === 'owns' && key.endsWith(waiting!.key));
    expect([box.y, box.y + box.height]).toContain(own?.to.y);
  });

  it('is counted in a note when there are too many', () => {
    const update = nodeLost();
    const more = Array.from({ length: 20 }, (_, index) => pod(`extra-${index}`, 'pending'));
    const frame = frameOf({ ...update, pods: [...update.pods, ...more] }, size);
    const shown = waitingIn(frame);
    expect(shown.length).toBeGreaterThan(0);
    expect(frame.notes.find(({ key }) => key === 'waiting')?.text).toBe(
      `+${21 - shown.length} Pending`,
    );
    for (const one of shown) {
      expect(shown.filter((other) => overlaps(one.box, other.box))).toEqual([one]);
    }
  });
});

it('a Pod without a node is as tall as the running Pods on a desktop', () => {
  const frame = frameOf(nodeLost(), DESKTOP);
  const tallest = Math.max(...frame.pods.map(({ box }) => box.height));
  expect(waitingIn(frame)[0]?.box.height).toBe(tallest);
});

it('a Pod without a node is shown even when the cards leave no room', () => {
  const update = nodeLost();
  const owners = ['a', 'b', 'c'].flatMap((id) =>
    update.owners.map((each) => ({
      ...each,
      uid: id + each.uid,
      ...(each.owner && { owner: id + each.owner }),
    })),
  );
  const frame = frameOf({ ...update, owners, services: [] }, PHONE);
  expect(waitingIn(frame).map(({ size }) => size)).toEqual(['medium']);
});

it('a crashing Pod keeps its status when the others shrink to their names', () => {
  const update = manyPods(16, 2);
  const own = update.pods.filter(({ namespace }) => namespace === 'default');
  const pods = own.map((each, i) => ({ ...each, look: i === 9 ? 'backoff' : 'ready' }) as const);
  const frame = frameOf({ ...update, pods }, [390, 270]);
  const sizesOf = (look: string) =>
    frame.pods.filter((each) => each.pod.look === look).map(({ size }) => size);
  expect(sizesOf('backoff')).toEqual(['medium']);
  expect(sizesOf('ready')).toEqual(Array(15).fill('small'));
  for (const one of frame.pods) {
    expect(frame.pods.filter((other) => overlaps(one.box, other.box))).toEqual([one]);
  }
});

it('a node shows its reserved share once that is high', () => {
  const busy = machine('worker-1', '192.168.10.11', { cpuRequested: 1300 });
  const machines = threeMachines().map((each) => (each.name === busy.name ? busy : each));
  const frame = frameOf({ ...justOpened(), machines }, DESKTOP);
  const reserved = (name: string) =>
    new Set(frame.machines.find((each) => each.machine.name === name)?.reserved);
  expect(reserved('worker-1')).toEqual(new Set(['CPU 65% reserved', '65% reserved']));
  expect(reserved('worker-2')).toEqual(new Set());
});

it('kube-proxy has a label on every node', () => {
  const { components } = frameOf(justOpened(), DESKTOP);
  const proxies = components.filter(({ component }) => component.name === 'kube-proxy');
  expect(proxies.map(({ label }) => label)).toEqual(Array(3).fill('kube-proxy'));
});

it('workers label kube-proxy until Pods need the room', () => {
  const labels = (update: ViewUpdate) =>
    frameOf(update, [390, 338]).components.filter(
      ({ key, label }) => key.includes('worker') && label === 'kube-proxy',
    );
  expect(labels(manyPods(2, 2))).toHaveLength(2);
  expect(labels(manyPods(12, 2))).toHaveLength(0);
});

it('the last layout is kept while it fits, if the view asks for that', () => {
  const [few, more] = [running([nginx(4)]), running([nginx(5)])];
  const [generous, compact] = [few, more].map((each) => frameOf(each, TABLET).choice);
  expect(compact).not.toEqual(generous);
  expect(frameOf(few, TABLET, { kept: compact }).choice).toEqual(compact);
  expect(frameOf(more, TABLET, { kept: generous }).choice).toEqual(compact);
});

it.each([
  [1006, 338],
  [596, 338],
])('the guestbook can be told apart at %i x %i', (...size) => {
  const update = running([nginx(3), ...guestbook()]);
  const { services, lines, places } = frameOf(update, size, { cardArea });
  expect(new Set(services.map(({ hue }) => hue)).size).toBe(3);
  expect(overlaps(inset(places.get('ingress')!, -13), places.get('service-frontend')!)).toBe(true);
  expect(lines.filter(({ key }) => key.includes('>uid-'))).toEqual([]);
  const pointed = frameOf(update, size, { hovered: 'uid-redis-follower' });
  const ends = pointed.lines.flatMap(({ key }) => /(?<=>)uid-.*/.exec(key) ?? []);
  expect(ends).toHaveLength(2);
  expect(new Set(ends)).toEqual(pointed.highlighted);
});

it('a Pod shows a label with a prefix if a selector uses it', () => {
  const update = running([deployment('web', 1, { 'app.kubernetes.io/name': 'web' })]);
  const labels = frameOf(update, TABLET).pods.flatMap((each) => partOf(each, 'label')?.text ?? []);
  expect(labels).toEqual(['…/name=web']);
});

it.each([
  ['$ kubectl run web --image=nginx', ['$ kubectl', 'run web', '--image=', 'nginx']],
  ['http://192.168.56.11:30080', ['http://192.', '168.56.11:', '30080']],
  ['$ kubectl get horizontalpodautoscalers', ['$ kubectl', 'get', 'horizontalp…']],
  ['$ kubectl create deployment web --replicas=3', ['$ kubectl', 'create', 'deployment', 'web…']],
])('the laptop’s screen breaks "%s" between words', (text, lines) => {
  expect(wrapWords(text, 12, 4)).toEqual(lines);
});

it('the laptop never lies on top of a node', () => {
  for (let width = 320; width <= 1200; width += 40) {
    for (const height of [260, 338, 560]) {
      const { machines } = frameOf(midRollout(), [width, height]);
      const laptop = machines.find((each) => each.machine.role === 'workstation')!;
      const below = machines.filter(
        (each) => each !== laptop && overlaps(each.box, { ...laptop.box, height }),
      );
      expect(
        below.map(({ key }) => key),
        `${width} x ${height}`,
      ).toEqual([]);
    }
  }
});
