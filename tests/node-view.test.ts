/** The node view is legible in the main pane of every window from 1024 x 600 to 1920 x 950. */
import { describe, expect, it } from 'vitest';
import { paneSizes, type Size } from '../src/app/workspace/layout/pane-sizes.ts';
import { cardArea } from '../src/scene/cards/card-area.ts';
import { compose } from '../src/scene/compose.ts';
import { deployment, guestbook, nginx, running } from '../src/scene/fixtures/applications.ts';
import { ENGLISH } from '../src/scene/fixtures/english.ts';
import { midRollout } from '../src/scene/fixtures/sample-states.ts';
import type { Frame } from '../src/scene/frame.ts';
import { boundingBox, type Box, inset, overlaps } from '../src/scene/geometry.ts';
import { ZOOM_BUTTONS } from '../src/scene/machine-boxes.ts';
import { applyUpdate, emptyModel, type SceneModel } from '../src/scene/model.ts';
import { flagsOf, shortPodName } from '../src/scene/text.ts';
import { fitName, tileMetrics } from '../src/scene/tile-text.ts';
import { unitOf } from '../src/scene/unit.ts';
import type { ViewUpdate } from '../src/worker/protocol.ts';

const WIDTHS = [1024, 1100, 1190, 1280, 1366, 1536, 1920];
const HEIGHTS = [600, 650, 720, 800, 950];

const panes = (hasEditor: boolean): Size[] =>
  WIDTHS.flatMap((width) =>
    HEIGHTS.map((height) => paneSizes({ width, height }, { hasPanel: true, hasEditor }).main),
  );

function frameOf(model: SceneModel, pane: Size): { frame: Frame; view: Box } {
  const unit = unitOf(pane.width, pane.height);
  const view = { x: 0, y: 0, width: pane.width / unit, height: pane.height / unit };
  // A cue on everything draws every line.
  const cued = [...model.owners.keys(), ...model.services.keys()];
  const viewState = { expanded: new Set<string>(), messages: ENGLISH, cardArea, cued };
  return { frame: compose(model, { ...view, scale: 1, view }, viewState), view };
}

const contains = (outer: Box, inner: Box): boolean => {
  const both = boundingBox([outer, inner]);
  return both.width + both.height < outer.width + outer.height + 0.1;
};

function* missingTexts(model: SceneModel, frame: Frame): Generator<string> {
  // Below this width, six Pods with three labels each fit only if they are spread well.
  const labels = frame.bounds.width < 450 ? 2 : Infinity;
  for (const pod of model.pods.values()) {
    if (pod.namespace !== 'default') continue;
    const parts = frame.pods.find(({ key }) => key === pod.uid)?.parts ?? [];
    for (const wanted of [
      shortPodName(pod.name),
      ...flagsOf(pod.labels)
        .slice(0, labels)
        .map(({ text }) => text),
    ])
      if (!parts.some(({ text }) => text === wanted)) yield `${pod.name} lacks ${wanted}`;
    if (!parts.some(({ kind, text }) => kind === 'status' && text !== ''))
      yield `${pod.name} lacks its status`;
    if (!frame.lines.some(({ key }) => key === `${pod.owner}>${pod.uid}`))
      yield `${pod.name} has no line`;
  }
  const deployments = [...model.owners.values()].filter(({ kind }) => kind === 'Deployment');
  for (const tile of [...deployments, ...model.services.values(), ...model.cards.values()]) {
    const box = frame.places.get(tile.uid);
    const name = box && fitName(tile, box, box.width - 2 * tileMetrics(box).edge).text;
    if (name !== tile.name) yield `${tile.uid} is named ${name}`;
  }
}

function* collisions(frame: Frame, view: Box): Generator<string> {
  const { pods, owners, services, cards, components, machines } = frame;
  if (!contains(view, frame.bounds)) yield 'the scene is scaled down';
  const zoom = {
    key: 'zoom',
    box: {
      ...ZOOM_BUTTONS,
      x: view.width - ZOOM_BUTTONS.width,
      y: view.height - ZOOM_BUTTONS.height,
    },
  };
  const tiles = [...owners, ...services, ...cards, ...pods.filter(({ pod }) => !pod.node), zoom];
  const glyphs = [...tiles, ...pods.filter(({ pod }) => pod.node), ...components];
  const texts = pods.flatMap(({ key, box: capsule, parts = [] }) =>
    parts.map(({ kind, x, y, width }) => ({
      key: `${kind} of ${key}`,
      capsule,
      box: { x: capsule.x + x, y: capsule.y + y - 6.5, width, height: 13 },
    })),
  );
  for (const list of [glyphs, [...tiles, ...machines], texts]) {
    for (const one of list) {
      const box = inset(one.box, 0.1);
      const other = list.find((each) => each !== one && overlaps(box, each.box));
      if (other !== undefined) yield `${one.key} overlaps ${other.key}`;
    }
  }
  for (const { key, box, capsule } of texts) if (!contains(capsule, box)) yield `${key} sticks out`;
  for (const { key, box, pod, size } of pods) {
    const node = machines.find(({ machine }) => machine.name === pod.node);
    const room = node ? { ...node.box, height: node.box.height - (node.footer ?? 0) } : view;
    if (size !== 'quiet' && !contains(room, box)) yield `${key} sticks out`;
  }
  for (const { key, points = [] } of frame.lines) {
    const corners = points.map(({ x, y }) => ({ x, y, width: 0, height: 0 }));
    for (let index = 1; index < corners.length; index += 1) {
      const piece = boundingBox(corners.slice(index - 1, index + 1));
      const crossed = glyphs.find(
        ({ box }) => overlaps(piece, box) && overlaps(piece, inset(box, 0.1)),
      );
      if (crossed !== undefined) yield `the line ${key} crosses ${crossed.key}`;
    }
  }
}

/** Returns the first problem at each size that has one. */
function problemsOf(update: ViewUpdate, sizes: readonly Size[]): string[] {
  const model = applyUpdate(emptyModel(), update);
  return sizes.flatMap((size) => {
    const { frame, view } = frameOf(model, size);
    const [problem] = [...missingTexts(model, frame), ...collisions(frame, view)];
    return problem === undefined ? [] : `${size.width} x ${size.height}: ${problem}`;
  });
}

describe.each([
  ['spread evenly', '12'],
  ['spread unevenly', '112'],
  ['on one node', '1'],
  ['partly unscheduled', '120'],
  ['unscheduled', '0'],
])('Pods that are %s', (_, spread) => {
  it.each([
    ['the guestbook and nginx', [nginx(3), ...guestbook()], panes(false)],
    ['the guestbook and six more', [nginx(6), ...guestbook()], panes(false)],
    ['twelve replicas', [nginx(12)], panes(false)],
    ['the guestbook beside the editor', guestbook(), panes(true)],
    ['six replicas beside the editor', [deployment('checkout-api', 6)], panes(true)],
    ['four replicas on a phone', [deployment('web', 4)], [{ width: 390, height: 270 }]],
  ])('%s', (_name, applications, sizes) => {
    expect(problemsOf(running(applications, spread), sizes)).toEqual([]);
  });
});

it('a rollout is legible with and without the editor', () => {
  expect(problemsOf(midRollout(), [...panes(false), ...panes(true)])).toEqual([]);
});

it('with few Pods, the control plane names its components', () => {
  const model = applyUpdate(emptyModel(), running([deployment('web', 3)]));
  for (const size of [...panes(false), ...panes(true)]) {
    const labels = frameOf(model, size).frame.components.map(({ label }) => label);
    expect(labels.join(), JSON.stringify(size)).toMatch(/scheduler.*controller.*apiserver.*etcd/);
  }
});
