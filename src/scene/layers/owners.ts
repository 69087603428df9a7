/** Draws an owner's card: its kind, its name, and its ready and desired Pod counts. */
import type { OwnerGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { MONO_11, truncateMiddle, firstFitting, qualifiedName } from '../text.ts';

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
  setAttrs(childOf(g, 'rect', 'float'), { width: round(box.width), height: box.height, rx: 11 });
  const kind = childOf(g, 'text', 'kind');
  // A squeezed card still has room for the word Deployment.
  const edge = box.width < 116 ? 7 : 12;
  setAttrs(kind, { x: edge, y: 15.5 });
  const counts = owner.kind === 'CronJob' ? '' : `${owner.ready}/${owner.wanted}`;
  const countWidth = counts.length * 7.2;
  const tag = owner.note?.split(':').at(-1) ?? '';
  const notes = [`${owner.note ?? ''}  ${old}`, `${tag}  ${old}`, old || tag, ''];
  const variants = notes.map((note) => `${owner.kind}  ${note.trim()}`.trimEnd());
  setText(kind, firstFitting(variants, box.width - 2 * edge - countWidth));
  const name = childOf(g, 'text', 'name');
  setAttrs(name, { x: edge, y: 31 });
  const dotCount = Math.max(owner.wanted, owner.actual);
  const letter = MONO_11 + 0.6;
  const room = box.width - 2 * edge;
  // The dots repeat the count, so the name takes priority if there is no room for both.
  const whole = qualifiedName(owner);
  const isFew =
    dotCount <= MAX_REPLICA_DOTS && whole.slice(0, 20).length * letter + dotCount * 8 + 8 <= room;
  setText(name, truncateMiddle(whole, isFew ? room - dotCount * 8 - 8 : room, letter));
  const count = childOf(g, 'text', 'count');
  setAttrs(count, { x: round(box.width - edge), y: 16 });
  setText(count, counts);
  drawReplicaDots(childOf(g, 'g', 'beads'), owner, isFew ? dotCount : 0, box.width - edge);
}

/** Draws one dot per Pod: ready, created but not ready, or still missing. */
function drawReplicaDots(
  g: Element,
  owner: { wanted: number; actual: number; ready: number },
  count: number,
  right: number,
): void {
  while (g.children.length > count) g.lastElementChild?.remove();
  while (g.children.length < count) {
    g.append(document.createElementNS(g.namespaceURI, 'circle'));
  }
  [...g.children].forEach((dot, index) => {
    const isExtra = index >= owner.wanted;
    const state = index < owner.ready ? 'ready' : index < owner.actual ? 'there' : 'wanted';
    setAttrs(dot, {
      cx: round(right - 3 - (count - 1 - index) * 8),
      cy: 28,
      r: 2.8,
      'data-state': isExtra ? 'extra' : state,
    });
  });
}
