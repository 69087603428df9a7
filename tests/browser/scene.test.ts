import { beforeEach, describe, expect, it } from 'vitest';
import '../../src/app/ui/theme.css';
import '../../src/scene/scene.css';
import { compose } from '../../src/scene/compose.ts';
import { ENGLISH } from '../../src/scene/fixtures/english.ts';
import { manyPods, sampleStates } from '../../src/scene/fixtures/sample-states.ts';
import type { ViewState, Frame, Viewport } from '../../src/scene/frame.ts';
import { applyUpdate, emptyModel } from '../../src/scene/model.ts';
import type { SceneRenderer } from '../../src/scene/renderer.ts';
import { createRenderer } from '../../src/scene/renderer.ts';
import type { ViewUpdate } from '../../src/worker/protocol.ts';

const NOTHING: ViewState = { expanded: new Set(), messages: ENGLISH };

const wide: Viewport = {
  width: 1440,
  height: 520,
  scale: 1,
  view: { x: 0, y: 0, width: 1440, height: 520 },
};
const narrow: Viewport = { ...wide, width: 390, height: 600 };

const SVG = 'http://www.w3.org/2000/svg';

interface Bench {
  readonly svg: SVGSVGElement;
  readonly picture: SceneRenderer;
}

function bench(): Bench {
  const svg = document.createElementNS(SVG, 'svg');
  const dots = document.createElement('canvas');
  const flights = document.createElement('canvas');
  document.body.replaceChildren(svg, dots, flights);
  const picture = createRenderer({ svg, dots, flights });
  picture.resize(1440, 520, 1);
  picture.restyle();
  return { svg, picture };
}

function frameOf(update: ViewUpdate, viewport = wide, attention = NOTHING): Frame {
  return compose(applyUpdate(emptyModel(), update), viewport, attention);
}

/** Nothing moves, and nobody acts. */
const still = { isStill: true, isReduced: false, isActing: () => false };

function draw({ svg, picture }: Bench, update: ViewUpdate, viewport = wide): string {
  picture.draw(frameOf(update, viewport));
  picture.tick({ now: update.now, flights: update.flights, ...still });
  return svg.innerHTML;
}

const moment = (name: string): ViewUpdate => (sampleStates[name] as () => ViewUpdate)();

beforeEach(() => {
  document.documentElement.dataset['theme'] = 'abyss';
});

/** Where two markups part: a whole one would fill the screen. */
function difference(a: string, b: string): string {
  if (a === b) return '';
  let at = 0;
  while (a[at] === b[at]) at += 1;
  return `${a.slice(at - 80, at + 80)}\n… is now …\n${b.slice(at - 80, at + 80)}`;
}

describe('a picture is a function of its frame', () => {
  const names = Object.keys(sampleStates);
  const pairs = names.map((name, index) => [name, names[(index + 1) % names.length] as string]);

  it.each(pairs)('%s, %s, and back again: the same marks, byte for byte', (a, b) => {
    const here = bench();
    const first = draw(here, moment(a as string));
    const between = draw(here, moment(b as string));
    const again = draw(here, moment(a as string));
    expect(between).not.toBe(first);
    expect(difference(first, again)).toBe('');
  });

  it('a tank that gets lower keeps nothing of what it said before', () => {
    const here = bench();
    const lower = draw(here, moment('mid-rollout'), narrow);
    draw(here, moment('mid-rollout'));
    expect(difference(lower, draw(here, moment('mid-rollout'), narrow))).toBe('');
  });

  it('is whole after some frames when one had no time for all of it', () => {
    const [whole, pieces] = [bench(), bench()];
    const frame = frameOf(moment('mid-rollout'));
    whole.picture.draw(frame);
    let frames = 1;
    while (!pieces.picture.draw(frame, 0.1)) frames += 1;
    expect(frames).toBeGreaterThan(1);
    expect(pieces.svg.innerHTML).toBe(whole.svg.innerHTML);
  });

  it('touches nothing when nothing changed', () => {
    const here = bench();
    draw(here, moment('mid-rollout'));
    let changes = 0;
    const observer = new MutationObserver((records) => (changes += records.length));
    observer.observe(here.svg, { subtree: true, childList: true, attributes: true });
    draw(here, moment('mid-rollout'));
    changes += observer.takeRecords().length;
    expect(changes).toBe(0);
  });
});

describe('what the interesting pictures show', () => {
  it.each(['just-opened', 'mid-rollout', 'crash-looping', 'node-lost'])('%s', async (name) => {
    const here = bench();
    await expect(pretty(draw(here, moment(name)))).toMatchFileSnapshot(`pictures/${name}.svg`);
  });

  it('mid-rollout on a phone', async () => {
    const here = bench();
    const drawn = pretty(draw(here, moment('mid-rollout'), narrow));
    await expect(drawn).toMatchFileSnapshot('pictures/mid-rollout-phone.svg');
  });
});

/** One mark a line, for a reader of the difference. */
function pretty(markup: string): string {
  return `<svg xmlns="${SVG}">\n${markup.replaceAll('<g ', '\n<g ')}\n</svg>\n`;
}

describe('states are told by form and word, not by colour alone', () => {
  const rimOf = (look: string): string => {
    const rim = document.querySelector(`g.pod[data-look=${look}]:not([data-size=quiet]) .rim`);
    return rim === null ? '' : getComputedStyle(rim).strokeDasharray;
  };

  it('has another rim, crack or ring for each', () => {
    const here = bench();
    draw(here, moment('mid-rollout'));
    expect(rimOf('ready')).toBe('none');
    expect(rimOf('pending')).not.toBe('none');
    expect(rimOf('terminating')).not.toBe(rimOf('pending'));
    expect(document.querySelectorAll('g.ring')).toHaveLength(2);
    draw(here, moment('crash-looping'));
    const cracked = document.querySelectorAll('g.pod[data-look=backoff] path.form[d]');
    expect(cracked).toHaveLength(2);
    expect(document.querySelector('g.pod[data-look=backoff] .status')?.textContent).toBe(
      'CrashLoopBackOff',
    );
  });

  it('counts a back-off down by the simulated clock', () => {
    const here = bench();
    const update = moment('crash-looping');
    draw(here, update);
    const seconds = (): string | undefined =>
      document.querySelector('g.ring .seconds')?.textContent ?? undefined;
    const before = Number(seconds());
    here.picture.tick({ now: update.now + 10_000, flights: [], ...still });
    expect(before - Number(seconds())).toBe(10);
  });

  it('lights up who acts, and nobody else', () => {
    const here = bench();
    const update = moment('mid-rollout');
    draw(here, update);
    const isActing = (machine: string, component: string): boolean =>
      machine === 'worker-1' && component === 'kubelet';
    here.picture.tick({ now: update.now, flights: [], ...still, isActing });
    const lit = [...document.querySelectorAll('[data-acting]')].map((element) =>
      element.getAttribute('data-key'),
    );
    expect(lit).toEqual(['component/worker-1/kubelet']);
  });

  it('draws a cut cable as a gap, and a machine without power as dark glass', () => {
    const here = bench();
    draw(here, moment('node-lost'));
    const cable = document.querySelector('g.wire[data-cut=yes] .cable')?.getAttribute('d') ?? '';
    expect(cable.match(/M/g)).toHaveLength(2);
    expect(document.querySelectorAll('g.machine[data-power=off]')).toHaveLength(1);
  });
});

describe('level of detail', () => {
  it('gathers more than fifteen siblings in a tank, and says what is wrong in them', () => {
    const frame = frameOf(manyPods(300, 3));
    expect(frame.groups).toHaveLength(3);
    expect(frame.dots).toHaveLength(300);
    expect(frame.groups.map((group) => group.count)).toEqual([100, 100, 100]);
    expect(frame.groups[0]?.trouble).toContain('CrashLoopBackOff');
  });

  it('gathers the first of many that are wanted: no capsule appears to vanish at once', () => {
    const whole = manyPods(300, 3);
    const frame = frameOf({ ...whole, pods: whole.pods.slice(0, 20) });
    expect(frame.groups.length).toBeGreaterThan(0);
    expect(frame.pods.filter((glyph) => glyph.size !== 'quiet')).toHaveLength(0);
  });

  it('keeps fifteen siblings as capsules', () => {
    const frame = frameOf(manyPods(30, 2));
    expect(frame.groups).toHaveLength(0);
    expect(frame.pods.filter((glyph) => glyph.size !== 'quiet')).toHaveLength(30);
  });

  it.each([
    [300, 3],
    [300, 60],
    [3000, 60],
    [3000, 100],
  ])('keeps the marks few: %i Pods on %i machines', (pods, nodes) => {
    const here = bench();
    draw(here, manyPods(pods, nodes));
    expect(here.svg.querySelectorAll('*').length).toBeLessThan(2500);
  });

  it('opens a group under the lens, and only what is in view of it', () => {
    const scale = 5;
    const group = frameOf(manyPods(300, 3)).groups[0];
    const view = { x: group?.box.x ?? 0, y: group?.box.y ?? 0, width: 120, height: 90 };
    const frame = frameOf(manyPods(300, 3), { ...wide, scale, view });
    const opened = frame.pods.filter((glyph) => glyph.size === 'small');
    expect(opened.length).toBeGreaterThan(5);
    expect(opened.length).toBeLessThanOrEqual(120);
    expect(opened.length + frame.dots.length).toBe(300);
  });

  it('leaves no Pod out, at any size', () => {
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

  it('lets no capsule lie on another', () => {
    for (const name of ['mid-rollout', 'crash-looping', 'node-lost', 'pods-30']) {
      const { pods } = frameOf(moment(name));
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

describe('the stage keeps still', () => {
  const placesOf = ({ machines, owners }: Frame) =>
    [...machines, ...owners].map(({ key, box }) => ({ key, box }));

  it.each([wide, { ...wide, width: 1024, height: 300 }, narrow])(
    'no machine moves when the first Deployment comes: %o',
    (viewport) => {
      const before = frameOf(moment('just-opened'), viewport);
      const after = frameOf(moment('mid-rollout'), viewport);
      expect(placesOf({ ...after, owners: [] })).toEqual(placesOf(before));
    },
  );

  it('owners stay where they are when Pods come and go, and the old version is on the left', () => {
    const update = moment('mid-rollout');
    const before = frameOf({ ...update, pods: [], services: [] });
    expect(placesOf(frameOf({ ...update, services: [] }))).toEqual(placesOf(before));
    const turned = frameOf({ ...update, owners: update.owners.toReversed() });
    const at = (image: string): number =>
      turned.owners.find(({ owner }) => owner.note === image)?.box.x ?? 0;
    expect(at('nginx:1.14.2')).toBeLessThan(at('nginx:1.16.1'));
  });

  it('a sentence says what one looks at, until something of one’s own is there', () => {
    const first = (computers: number) => (computers === 0 ? [] : [`${computers} computers`]);
    const attention = { ...NOTHING, messages: { ...ENGLISH, first } };
    const said = (name: string) =>
      frameOf(moment(name), wide, attention).notes.filter(({ size }) => size !== undefined);
    expect(said('just-opened').map(({ text }) => text)).toEqual(['3 computers']);
    expect(said('mid-rollout')).toEqual([]);
  });
});

describe('more Services than the sky has room for', () => {
  const update = moment('mid-rollout');
  const services = Array.from({ length: 20 }, (_, index) => ({
    ...update.services[0]!,
    uid: `uid-${index}`,
  }));
  const count = ({ owners, services: shown }: Frame) => owners.length + shown.length;
  const all = count(frameOf({ ...update, services: [] })) + services.length;

  it.each([wide, narrow])('are counted beside the others, and unfold: %o', (viewport) => {
    const folded = frameOf({ ...update, services }, viewport);
    const note = folded.notes.find(({ folds }) => folds === 'floats');
    expect(note?.text).toBe(`+${all - count(folded)}`);
    for (const { box } of folded.services) expect(box.x + box.width).toBeLessThan(note!.at.x);

    const attention = { ...NOTHING, expanded: new Set(['floats']) };
    const open = frameOf({ ...update, services }, viewport, attention);
    expect(count(open)).toBe(all);
    for (const { box } of open.services) expect(box.x + box.width).toBeLessThan(open.bounds.width);
  });
});

it('a small Pod of a StatefulSet has its whole name', () => {
  const update = manyPods(24, 2);
  const own = update.pods.filter(({ namespace }) => namespace === 'default');
  const pods = own.map((pod, index) => ({ ...pod, name: `web-${index}`, look: 'ready' as const }));
  const here = bench();
  draw(here, { ...update, pods }, narrow);
  expect(here.svg.querySelector('g.pod[data-size=small] .name')?.textContent).toBe('web-0');
});

describe('lines', () => {
  it('go round the Pods that lie above their own', () => {
    const { lines, pods } = frameOf(moment('mid-rollout'));
    const led = lines.flatMap(({ past, to }) => (past === undefined ? [] : [{ past, to }]));
    expect(led.length).toBeGreaterThan(0);
    for (const { past, to } of led) {
      const crossed = pods.filter(
        ({ box }) =>
          past.x > box.x &&
          past.x < box.x + box.width &&
          box.y < to.y &&
          box.y + box.height > past.y,
      );
      expect(crossed).toEqual([]);
    }
  });

  it('lead from a Service to the groups that its Pods have gathered in', () => {
    const update = moment('pods-300');
    const [first] = update.pods.filter(({ namespace }) => namespace === 'default');
    const [service] = moment('mid-rollout').services;
    const { labels = {}, uid = '' } = first ?? {};
    const services = [{ ...service!, selector: labels, endpoints: [uid] }];
    const { groups, lines } = frameOf({ ...update, services });
    const led = lines.filter(({ kind, weight }) => kind === 'selects' && weight === 3);
    expect(led).toHaveLength(groups.length);
    // One machine has the only endpoint: the other lines are broken.
    expect(led.filter(({ isTense }) => !isTense)).toHaveLength(1);
  });
});

describe('a crowd', () => {
  const aim = (key: string | undefined) =>
    frameOf(moment('pods-30'), wide, { ...NOTHING, hovered: key });
  const toPods = ({ lines }: Frame) =>
    lines.filter(({ kind, weight }) => kind !== 'watches' && weight < 1.6);

  it('has one line to each machine, and its own for what is pointed at', () => {
    const frame = aim(undefined);
    expect(toPods(frame)).toEqual([]);
    expect(
      frame.lines.filter(({ kind, weight }) => kind === 'selects' && weight === 3),
    ).toHaveLength(2);
    const pod = frame.pods.find(({ size }) => size !== 'quiet')?.key;
    expect(toPods(aim(pod)).map(({ kind, isLit }) => [kind, isLit])).toEqual([
      ['owns', true],
      ['selects', true],
    ]);
  });

  it('has a word for each state, and rings that lie on no other Pod', () => {
    const update = moment('pods-30');
    const grace = { since: update.now, until: update.now + 30_000 };
    const leaving = { grace, look: 'terminating', status: 'Terminating' } as const;
    const pods = update.pods.map((pod) => ({ ...pod, ...leaving }));
    const here = bench();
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
  it('says on each Pod which version it is, and which one is new', () => {
    const here = bench();
    draw(here, moment('mid-rollout'));
    const told = [...document.querySelectorAll('g.version')].map((each) => each.textContent);
    expect(told.toSorted()).toEqual([...Array(3).fill('1.14.2'), ...Array(3).fill('1.16.1')]);
    const fresh = [...document.querySelectorAll('g.version[data-new]')];
    expect(fresh.map((each) => each.textContent)).toEqual(Array(3).fill('1.16.1'));
    draw(here, moment('crash-looping'));
    expect(document.querySelectorAll('g.version')).toHaveLength(0);
  });
});

describe('labels', () => {
  it('gives one pair one hue on Pods, Services and selector lines', () => {
    const here = bench();
    draw(here, moment('mid-rollout'));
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
    draw(bench(), moment('node-lost'), viewport);
    expect(texts('g.service .kind')).toEqual(['Service · ClusterIP']);
    expect(texts('g.owner .kind').map((text) => text?.split(' ')[0])).toEqual([
      'ReplicaSet',
      'Deployment',
    ]);
    expect(texts('g.pod .kind')).toEqual(Array(4).fill('Pod'));
  });

  it('show the text of their labels on a phone', () => {
    draw(bench(), manyPods(8, 2), narrow);
    expect(texts('.flag .pair')).toEqual(Array(8).fill('app=web'));
  });
});

describe('a message on its way', () => {
  const [from, to] = [{ machine: 'worker-1' }, { machine: 'worker-2' }];
  const flights = [{ id: 1, kind: 'write', what: '', from, to, sentAt: 0, dueAt: 10 }] as const;
  const playing = { ...still, isStill: false, flights };

  it('costs the pixels around its drop, and nothing when it stands or has arrived', () => {
    const { picture } = bench();
    const canvas = document.querySelectorAll('canvas')[1]!;
    picture.draw(frameOf(moment('just-opened')));
    expect(picture.tick({ ...playing, now: 5 })).toBe(true);
    const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
    expect(data.some((value) => value > 0)).toBe(true);
    expect(canvas.width * canvas.height).toBeLessThan(200 * 200);
    expect(picture.tick({ ...playing, now: 5 })).toBe(false);
    picture.tick({ ...playing, now: 11 });
    expect(canvas.hidden).toBe(true);
  });
});
