import { beforeEach, describe, expect, it } from 'vitest';
import '../../src/app/ui/fonts.css';
import '../../src/app/ui/theme.css';
import '../../src/scene/scene.css';
import { compose } from '../../src/scene/compose.ts';
import { deployment, running } from '../../src/scene/fixtures/applications.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import { manyPods, sampleStates } from '../../src/scene/fixtures/sample-states.ts';
import { flightPainter } from '../../src/scene/flight-canvas.ts';
import type { ViewState, Frame, Viewport } from '../../src/scene/frame.ts';
import { inset, overlaps } from '../../src/scene/geometry.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import type { SceneRenderer } from '../../src/scene/renderer.ts';
import { createRenderer } from '../../src/scene/renderer.ts';
import type { ViewUpdate } from '../../src/worker/protocol.ts';
import { palette } from '../../src/scene/palette.ts';

const NOTHING: ViewState = { expanded: new Set(), messages: ENGLISH };

const wide: Viewport = {
  width: 1440,
  height: 520,
  scale: 1,
  view: { x: 0, y: 0, width: 1440, height: 520 },
};
const narrow: Viewport = { ...wide, width: 390, height: 600 };

const SVG = 'http://www.w3.org/2000/svg';

interface TestScene {
  readonly svg: SVGSVGElement;
  readonly picture: SceneRenderer;
}

function createTestScene(): TestScene {
  const svg = document.createElementNS(SVG, 'svg');
  const dots = document.createElement('canvas');
  const flights = document.createElement('canvas');
  document.body.replaceChildren(svg, dots, flights);
  const picture = createRenderer({ svg, dots, flights });
  picture.addFlights(flightPainter(flights));
  picture.resize(1440, 520, 1);
  picture.restyle();
  return { svg, picture };
}

function frameOf(update: ViewUpdate, viewport = wide, viewState = NOTHING): Frame {
  return compose(applyUpdate(emptyModel(), update), viewport, viewState);
}

/** No animation and no active component. */
const still = { isStill: true, isReduced: false, isActing: () => false };

function draw({ svg, picture }: TestScene, update: ViewUpdate, viewport = wide): string {
  picture.draw(frameOf(update, viewport));
  picture.tick({ now: update.now, flights: update.flights, ...still });
  return svg.innerHTML;
}

const sampleState = (name: string): ViewUpdate => (sampleStates[name] as () => ViewUpdate)();

beforeEach(() => {
  palette.clear();
  document.documentElement.dataset['theme'] = 'abyss';
});

/** Returns the text around the first difference. The whole markup would be too long to read. */
function difference(a: string, b: string): string {
  if (a === b) return '';
  let at = 0;
  while (a[at] === b[at]) at += 1;
  return `${a.slice(at - 80, at + 80)}\n… is now …\n${b.slice(at - 80, at + 80)}`;
}

describe('drawing depends only on the frame', () => {
  const names = Object.keys(sampleStates);
  const pairs = names.map((name, index) => [name, names[(index + 1) % names.length] as string]);

  it.each(pairs)('draws identical markup after going from %s to %s and back', (a, b) => {
    const here = createTestScene();
    const first = draw(here, sampleState(a as string));
    const between = draw(here, sampleState(b as string));
    const again = draw(here, sampleState(a as string));
    expect(between).not.toBe(first);
    expect(difference(first, again)).toBe('');
  });

  it('leaves no old text in a machine that becomes smaller', () => {
    const here = createTestScene();
    const lower = draw(here, sampleState('mid-rollout'), narrow);
    draw(here, sampleState('mid-rollout'));
    expect(difference(lower, draw(here, sampleState('mid-rollout'), narrow))).toBe('');
  });

  it('finishes a drawing over several frames when it runs out of time', () => {
    const [whole, pieces] = [createTestScene(), createTestScene()];
    const frame = frameOf(sampleState('mid-rollout'));
    whole.picture.draw(frame);
    let frames = 1;
    while (!pieces.picture.draw(frame, 0.1)) frames += 1;
    expect(frames).toBeGreaterThan(1);
    expect(pieces.svg.innerHTML).toBe(whole.svg.innerHTML);
  });

  it('does not change the DOM when the frame is the same', () => {
    const here = createTestScene();
    draw(here, sampleState('mid-rollout'));
    let changes = 0;
    const observer = new MutationObserver((records) => (changes += records.length));
    observer.observe(here.svg, { subtree: true, childList: true, attributes: true });
    draw(here, sampleState('mid-rollout'));
    changes += observer.takeRecords().length;
    expect(changes).toBe(0);
  });
});

describe('sample states', () => {
  it.each(['just-opened', 'mid-rollout', 'crash-looping', 'node-lost'])(
    '%s matches its snapshot',
    async (name) => {
      const here = createTestScene();
      await expect(pretty(draw(here, sampleState(name)))).toMatchFileSnapshot(
        `pictures/${name}.svg`,
      );
    },
  );

  it('mid-rollout matches its snapshot on a phone', async () => {
    const here = createTestScene();
    const drawn = pretty(draw(here, sampleState('mid-rollout'), narrow));
    await expect(drawn).toMatchFileSnapshot('pictures/mid-rollout-phone.svg');
  });
});

/** Puts each group on its own line, so that diffs are readable. */
function pretty(markup: string): string {
  return `<svg xmlns="${SVG}">\n${markup.replaceAll('<g ', '\n<g ')}\n</svg>\n`;
}

describe('states are shown by shape and text, not by colour alone', () => {
  const rimOf = (look: string): string => {
    const rim = document.querySelector(`g.pod[data-look=${look}]:not([data-size=quiet]) .rim`);
    return rim === null ? '' : getComputedStyle(rim).strokeDasharray;
  };

  it('gives each Pod state its own outline, crack or ring', () => {
    const here = createTestScene();
    draw(here, sampleState('mid-rollout'));
    expect(rimOf('ready')).toBe('none');
    expect(rimOf('pending')).not.toBe('none');
    expect(rimOf('terminating')).not.toBe(rimOf('pending'));
    expect(document.querySelectorAll('g.ring')).toHaveLength(2);
    draw(here, sampleState('crash-looping'));
    const cracked = document.querySelectorAll('g.pod[data-look=backoff] path.form[d]');
    expect(cracked).toHaveLength(2);
    expect(document.querySelector('g.pod[data-look=backoff] .status')?.textContent).toBe(
      'CrashLoopBackOff',
    );
  });

  it('counts down a back-off in simulated time', () => {
    const here = createTestScene();
    const update = sampleState('crash-looping');
    draw(here, update);
    const seconds = (): string | undefined =>
      document.querySelector('g.ring .seconds')?.textContent ?? undefined;
    const before = Number(seconds());
    here.picture.tick({ now: update.now + 10_000, flights: [], ...still });
    expect(before - Number(seconds())).toBe(10);
  });

  it('highlights only the active component', () => {
    const here = createTestScene();
    const update = sampleState('mid-rollout');
    draw(here, update);
    const isActing = (machine: string, component: string): boolean =>
      machine === 'worker-1' && component === 'kubelet';
    here.picture.tick({ now: update.now, flights: [], ...still, isActing });
    const lit = [...document.querySelectorAll('[data-acting]')].map((element) =>
      element.getAttribute('data-key'),
    );
    expect(lit).toEqual(['component/worker-1/kubelet']);
  });

  it('draws a cut cable with a gap, and marks a machine that is powered off', () => {
    const here = createTestScene();
    draw(here, sampleState('node-lost'));
    const cable = document.querySelector('g.wire[data-cut=yes] .cable')?.getAttribute('d') ?? '';
    expect(cable.match(/M/g)).toHaveLength(2);
    expect(document.querySelectorAll('g.machine[data-power=off]')).toHaveLength(1);
  });
});

describe('level of detail', () => {
  it("groups more than 15 sibling Pods on a machine, and shows the group's problem", () => {
    const frame = frameOf(manyPods(300, 3));
    expect(frame.groups).toHaveLength(3);
    expect(frame.dots).toHaveLength(300);
    expect(frame.groups.map((group) => group.count)).toEqual([100, 100, 100]);
    expect(frame.groups[0]?.trouble).toContain('CrashLoopBackOff');
  });

  it('groups Pods from the start when many replicas are desired', () => {
    const whole = manyPods(300, 3);
    const frame = frameOf({ ...whole, pods: whole.pods.slice(0, 20) });
    expect(frame.groups.length).toBeGreaterThan(0);
    expect(frame.pods.filter((glyph) => glyph.size !== 'quiet')).toHaveLength(0);
  });

  it('draws 15 sibling Pods individually', () => {
    const frame = frameOf(manyPods(30, 2));
    expect(frame.groups).toHaveLength(0);
    expect(frame.pods.filter((glyph) => glyph.size !== 'quiet')).toHaveLength(30);
  });

  it.each([
    [300, 3],
    [300, 60],
    [3000, 60],
    [3000, 100],
  ])('uses fewer than 2,500 elements for %i Pods on %i machines', (pods, nodes) => {
    const here = createTestScene();
    draw(here, manyPods(pods, nodes));
    expect(here.svg.querySelectorAll('*').length).toBeLessThan(2500);
  });

  it('expands only the visible Pods of a group when zoomed in', () => {
    const scale = 5;
    const group = frameOf(manyPods(300, 3)).groups[0];
    const view = { x: group?.box.x ?? 0, y: group?.box.y ?? 0, width: 120, height: 90 };
    const frame = frameOf(manyPods(300, 3), { ...wide, scale, view });
    const opened = frame.pods.filter((glyph) => glyph.size === 'small');
    expect(opened.length).toBeGreaterThan(5);
    expect(opened.length).toBeLessThanOrEqual(120);
    expect(opened.length + frame.dots.length).toBe(300);
  });

  it('draws every Pod at every viewport size', () => {
    for (const viewport of [wide, narrow, { ...wide, width: 900, height: 300 }]) {
      for (const [pods, nodes] of [
        [7, 2],
        [45, 3],
        [300, 3],
        [3000, 100],
      ] as const) {
        const frame = frameOf(manyPods(pods, nodes), viewport);
        const shown = new Set([
          ...frame.pods.map((each) => each.key),
          ...frame.dots.map((each) => each.uid),
        ]);
        const own = [...shown].filter((uid) => uid.startsWith('uid-web-'));
        expect(own).toHaveLength(
          new Set(
            manyPods(pods, nodes)
              .pods.filter((each) => each.namespace === 'default')
              .map((each) => each.uid),
          ).size,
        );
      }
    }
  });

  it('draws no Pod on top of another', () => {
    for (const name of ['mid-rollout', 'crash-looping', 'node-lost', 'pods-30']) {
      const { pods } = frameOf(sampleState(name));
      const clashes = pods.flatMap((a, index) =>
        pods.slice(index + 1).filter((b) => {
          const [x, y] = [a.box, b.box];
          const isApart =
            x.x + x.width <= y.x ||
            y.x + y.width <= x.x ||
            x.y + x.height <= y.y ||
            y.y + y.height <= x.y;
          return !isApart;
        }),
      );
      expect(clashes).toEqual([]);
    }
  });
});

describe('the layout is stable', () => {
  const positionsOf = ({ machines, owners }: Frame) =>
    [...machines, ...owners].map(({ key, box }) => ({ key, box }));

  it.each([wide, { ...wide, width: 1024, height: 300 }, narrow])(
    'no machine moves when the first Deployment is created: %o',
    (viewport) => {
      const before = frameOf(sampleState('just-opened'), viewport);
      const after = frameOf(running([deployment('web', 2)]), viewport);
      expect(positionsOf({ ...after, owners: [] })).toEqual(positionsOf(before));
    },
  );

  it('owners stay where they are when Pods come and go, and the old version is on the left', () => {
    const update = sampleState('mid-rollout');
    const before = frameOf({ ...update, pods: [], services: [] });
    expect(positionsOf(frameOf({ ...update, services: [] }))).toEqual(positionsOf(before));
    const turned = frameOf({ ...update, owners: update.owners.toReversed() });
    const at = (image: string): number =>
      turned.owners.find(({ owner }) => owner.note === image)?.box.x ?? 0;
    expect(at('nginx:1.14.2')).toBeLessThan(at('nginx:1.16.1'));
  });

  it('an introduction is shown until the user creates an object', () => {
    const first = (computers: number) => (computers === 0 ? [] : [`${computers} computers`]);
    const viewState = { ...NOTHING, messages: { ...ENGLISH, first } };
    const notesOf = (name: string) =>
      frameOf(sampleState(name), wide, viewState).notes.filter(({ size }) => size !== undefined);
    expect(notesOf('just-opened').map(({ text }) => text)).toEqual(['3 computers']);
    expect(notesOf('mid-rollout')).toEqual([]);
  });
});

describe('Services that do not fit above the machines', () => {
  const update = sampleState('mid-rollout');
  const services = Array.from({ length: 80 }, (_, index) => ({
    ...update.services[0]!,
    uid: `uid-${index}`,
  }));
  const count = ({ owners, services: shown }: Frame) => owners.length + shown.length;
  const all = count(frameOf({ ...update, services: [] })) + services.length;

  it.each([wide, narrow])('are collapsed into a count that can be expanded: %o', (viewport) => {
    const folded = frameOf({ ...update, services }, viewport);
    const note = folded.notes.find(({ folds }) => folds === 'floats');
    expect(note?.text).toBe(`+${all - count(folded)}`);
    for (const { box } of folded.services) expect(box.x + box.width).toBeLessThan(note!.at.x);

    const viewState = { ...NOTHING, expanded: new Set(['floats']) };
    const open = frameOf({ ...update, services }, viewport, viewState);
    expect(count(open)).toBe(all);
    for (const { box } of open.services) expect(box.x + box.width).toBeLessThan(open.bounds.width);
  });
});

it('a small StatefulSet Pod shows its full name', () => {
  const update = manyPods(24, 2);
  const own = update.pods.filter(({ namespace }) => namespace === 'default');
  const pods = own.map((pod, index) => ({ ...pod, name: `web-${index}`, look: 'ready' as const }));
  const here = createTestScene();
  draw(here, { ...update, pods }, { ...narrow, height: 245 });
  expect(here.svg.querySelector('g.pod[data-size=small] .name')?.textContent).toBe('web-0');
});

describe('lines', () => {
  it.each([wide, narrow])('cross no Pod at width $width', (viewport) => {
    draw(createTestScene(), sampleState('mid-rollout'), viewport);
    const boxes = frameOf(sampleState('mid-rollout'), viewport).pods.map(({ box }) =>
      inset(box, 0.5),
    );
    const paths = document.querySelectorAll<SVGPathElement>('.owns path, .selects path');
    expect(paths).toHaveLength(14);
    for (const path of paths) {
      const points = Array.from({ length: 50 }, (_, step) =>
        path.getPointAtLength((path.getTotalLength() * step) / 50),
      );
      expect(
        points.filter(({ x, y }) =>
          boxes.some((box) => overlaps(box, { x, y, width: 0, height: 0 })),
        ),
      ).toEqual([]);
    }
  });

  it('connect a Service to the groups that contain its Pods', () => {
    const update = sampleState('pods-300');
    const [first] = update.pods.filter(({ namespace }) => namespace === 'default');
    const [service] = sampleState('mid-rollout').services;
    const { labels = {}, uid = '' } = first ?? {};
    const services = [{ ...service!, selector: labels, endpoints: [uid] }];
    const { groups, lines } = frameOf({ ...update, services });
    const led = lines.filter(({ kind, weight }) => kind === 'selects' && weight === 3);
    expect(led).toHaveLength(groups.length);
    // Only one machine has an endpoint, so the other lines are dashed.
    expect(led.filter(({ isTense }) => !isTense)).toHaveLength(1);
  });
});

describe('with many Pods', () => {
  const aim = (key: string | undefined) =>
    frameOf(sampleState('pods-30'), wide, { ...NOTHING, hovered: key });
  const toPods = ({ lines }: Frame) =>
    lines.filter(({ kind, weight }) => kind !== 'watches' && weight < 1.6);

  it('only the hovered Pod has lines', () => {
    const frame = aim(undefined);
    expect(toPods(frame)).toEqual([]);
    const pod = frame.pods.find(({ size }) => size !== 'quiet')?.key;
    expect(toPods(aim(pod)).map(({ kind, isLit }) => [kind, isLit])).toEqual([
      ['owns', true],
      ['selects', true],
    ]);
  });

  it('each Pod shows its status, and its ring stays inside it', () => {
    const update = sampleState('pods-30');
    const grace = { since: update.now, until: update.now + 30_000 };
    const leaving = { grace, look: 'terminating', status: 'Terminating' } as const;
    const pods = update.pods.map((pod) => ({ ...pod, ...leaving }));
    const here = createTestScene();
    draw(here, { ...update, pods });
    const own = [...document.querySelectorAll('g.pod:not([data-size=quiet])')];
    expect(own).toHaveLength(30);
    for (const pod of own) expect(pod.querySelector('.status')?.textContent).not.toMatch(/^$|…/);
    for (const ring of document.querySelectorAll('g.ring')) {
      const [inner, outer] = [
        ring,
        document.querySelector(`g.pod[data-key="${ring.getAttribute('data-key')}"]`),
      ].map((each) => each!.getBoundingClientRect());
      expect(inner!.right).toBeLessThan(outer!.right);
      expect(inner!.left).toBeGreaterThan(outer!.left);
    }
  });
});

describe('a rollout', () => {
  it("shows each Pod's version and marks the new one", () => {
    const here = createTestScene();
    draw(here, sampleState('mid-rollout'));
    const versions = [...document.querySelectorAll('g.version')].map((each) => each.textContent);
    expect(versions.toSorted()).toEqual([...Array(3).fill('1.14.2'), ...Array(3).fill('1.16.1')]);
    const fresh = [...document.querySelectorAll('g.version[data-new]')];
    expect(fresh.map((each) => each.textContent)).toEqual(Array(3).fill('1.16.1'));
    draw(here, sampleState('crash-looping'));
    expect(document.querySelectorAll('g.version')).toHaveLength(0);
  });
});

describe('labels', () => {
  it('use the same hue on Pods, Services and selector lines', () => {
    const here = createTestScene();
    draw(here, sampleState('mid-rollout'));
    const hues = new Set(
      [...document.querySelectorAll('.flag, .service, .selects')].map((each) =>
        each.getAttribute('data-hue'),
      ),
    );
    expect(hues.size).toBe(1);
  });
});

describe('cards', () => {
  const texts = (selector: string): (string | null)[] =>
    [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);

  it.each([wide, narrow])('name their kind at width $width', (viewport) => {
    draw(createTestScene(), sampleState('node-lost'), viewport);
    expect(texts('g.service .kind')).toEqual(['Service · ClusterIP']);
    expect(texts('g.owner .kind').map((text) => text?.split(' ')[0])).toEqual([
      'Deployment',
      'ReplicaSet',
    ]);
    // The word Pod gives way to a long name.
    draw(createTestScene(), running([deployment('web', 4)]), viewport);
    expect(texts('g.pod .kind')).toEqual(Array(4).fill('Pod'));
  });

  it('show the text of their labels on a phone', () => {
    draw(createTestScene(), manyPods(8, 2), narrow);
    expect(texts('.flag .pair')).toEqual(Array(8).fill('app=web'));
  });
});

describe('an application of nine Pods', () => {
  const update = sampleState('guestbook');

  it.each([1460, 1006, 734, 596])('has no text on top of another at width %i', async (width) => {
    const here = createTestScene();
    draw(here, update, { ...wide, width, height: 338 });
    here.svg.getBBox();
    await document.fonts.ready;
    const texts = [...here.svg.querySelectorAll('text')]
      .filter(({ textContent }) => textContent !== '')
      .map((text) => {
        const { x, y, width: length, height } = text.getBoundingClientRect();
        return { words: text.textContent, box: { x, y: y + 2, width: length, height: height - 4 } };
      });
    expect(texts.map(({ words }) => words)).toContain('role=leader');
    expect(texts.filter((a) => texts.some((b) => a !== b && overlaps(a.box, b.box)))).toEqual([]);
  });

  it('dims the other Pods for as long as a Service is pointed at', () => {
    const { svg, picture } = createTestScene();
    const bright = () =>
      [...svg.querySelectorAll('g.pod')].filter((pod) => getComputedStyle(pod).opacity === '1');
    picture.draw(frameOf(update, wide, { ...NOTHING, hovered: 'service-redis-leader' }));
    expect(bright().map(({ textContent }) => textContent)).toEqual([
      expect.stringContaining('redis-leader-'),
    ]);
    picture.draw(frameOf(update));
    expect(bright()).toHaveLength(svg.querySelectorAll('g.pod').length);
  });
});

describe('a message in flight', () => {
  const [from, to] = [{ machine: 'worker-1' }, { machine: 'worker-2' }];
  const flights = [{ id: 1, kind: 'write', what: '', from, to, sentAt: 0, dueAt: 10 }] as const;
  const playing = { ...still, isStill: false, flights };

  it('redraws only the pixels around it, and nothing when it is paused or has arrived', () => {
    const { picture } = createTestScene();
    const canvas = document.querySelectorAll('canvas')[1]!;
    picture.draw(frameOf(sampleState('just-opened')));
    expect(picture.tick({ ...playing, now: 5 })).toBe(true);
    const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
    expect(data.some((value) => value > 0)).toBe(true);
    expect(canvas.width * canvas.height).toBeLessThan(200 * 200);
    expect(picture.tick({ ...playing, now: 5 })).toBe(false);
    picture.tick({ ...playing, now: 11 });
    expect(canvas.hidden).toBe(true);
  });
});
