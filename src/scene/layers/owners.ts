/** Draws an owner's card: its kind, its name, and its ready and desired Pod counts. */
import type { OwnerGlyph } from '../frame.ts';
import { type Point, round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { sansWidth } from '../text.ts';
import { fitName, tileMetrics } from '../tile-text.ts';

export const owners: Layer = {
  name: 'owners',
  draw: (root, frame) => joinGlyphs(root, 'owner', frame.owners, drawOwner),
};

const MAX_REPLICA_DOTS = 10;

function drawOwner(g: SVGGElement, { box, owner, old }: OwnerGlyph): void {
  const state = owner.isTerminating
    ? 'terminating'
    : owner.ready === owner.wanted && owner.actual === owner.wanted
      ? 'settled'
      : 'working';
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-kind': owner.kind,
    'data-state': state,
  });
  setAttrs(childOf(g, 'rect', 'float'), {
    width: round(box.width),
    height: box.height,
    rx: round(box.height * 0.27),
  });
  const kind = childOf(g, 'text', 'kind');
  const { edge, kindY, nameY } = tileMetrics(box);
  setAttrs(kind, { x: edge, y: kindY });
  const counts = owner.kind === 'CronJob' ? '' : `${owner.ready}/${owner.wanted}`;
  const countWidth = counts.length * 7.2;
  const tag = owner.note?.split(':').at(-1) ?? '';
  const notes = [`${owner.note ?? ''}  ${old}`, `${tag}  ${old}`, old || tag, ''];
  const variants = notes.map((note) => `${owner.kind}  ${note.trim()}`.trimEnd());
  const room = box.width - 2 * edge;
  setText(kind, variants.find((each) => sansWidth(each) <= room - countWidth) ?? owner.kind);
  const name = childOf(g, 'text', 'name');
  const called = fitName(owner, box, room);
  setAttrs(name, { x: edge, y: nameY, 'data-narrow': `${called.isNarrow}` });
  setText(name, called.text);
  const dotCount = Math.max(owner.wanted, owner.actual);
  // The dots repeat the count, so the name takes priority if there is no room for both.
  const isFew = dotCount <= MAX_REPLICA_DOTS && called.width + dotCount * 8 + 8 <= room;
  const count = childOf(g, 'text', 'count');
  setAttrs(count, { x: round(box.width - edge), y: kindY });
  setText(count, counts);
  drawReplicaDots(childOf(g, 'g', 'beads'), owner, isFew ? dotCount : 0, {
    x: box.width - edge,
    y: nameY - 3.5,
  });
}

/** Draws one dot per Pod: ready, created but not ready, or still missing. */
function drawReplicaDots(
  g: Element,
  owner: { wanted: number; actual: number; ready: number },
  count: number,
  end: Point,
): void {
  while (g.children.length > count) g.lastElementChild?.remove();
  while (g.children.length < count) {
    g.append(document.createElementNS(g.namespaceURI, 'circle'));
  }
  [...g.children].forEach((dot, index) => {
    const isExtra = index >= owner.wanted;
    const state = index < owner.ready ? 'ready' : index < owner.actual ? 'there' : 'wanted';
    setAttrs(dot, {
      cx: round(end.x - 3 - (count - 1 - index) * 8),
      cy: end.y,
      r: 2.8,
      'data-state': isExtra ? 'extra' : state,
    });
  });
}
