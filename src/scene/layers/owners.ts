/** Owners as floats: kind, name, and two counts, wanted and ready. */
import type { OwnerGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { join, part, say, set } from '../layer.ts';
import { MONO_11, fit, fullest, withRoom } from '../text.ts';

export const owners: Layer = {
  name: 'owners',
  draw: (root, frame) => join(root, 'owner', frame.owners, drawOwner),
};

const BEADS_MAX = 10;

function drawOwner(g: SVGGElement, { box, owner, old }: OwnerGlyph): void {
  const state = owner.isTerminating
    ? 'terminating'
    : owner.ready === owner.wanted && owner.actual === owner.wanted
      ? 'settled'
      : 'working';
  set(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-kind': owner.kind,
    'data-state': state,
  });
  set(part(g, 'rect', 'float'), { width: round(box.width), height: box.height, rx: 11 });
  const kind = part(g, 'text', 'kind');
  // A squeezed card still has room for the word Deployment.
  const edge = box.width < 116 ? 7 : 12;
  set(kind, { x: edge, y: 15.5 });
  const counts = owner.kind === 'CronJob' ? '' : `${owner.ready}/${owner.wanted}`;
  const countWidth = counts.length * 7.2;
  const tag = owner.note?.split(':').at(-1) ?? '';
  const notes = [`${owner.note ?? ''}  ${old}`, `${tag}  ${old}`, old || tag, ''];
  const ways = notes.map((note) => `${owner.kind}  ${note.trim()}`.trimEnd());
  say(kind, fullest(ways, box.width - 2 * edge - countWidth));
  const name = part(g, 'text', 'name');
  set(name, { x: edge, y: 31 });
  const beads = Math.max(owner.wanted, owner.actual);
  const letter = MONO_11 + 0.6;
  const room = box.width - 2 * edge;
  // The count says the same: where there is no room for both, the name is worth more.
  const whole = withRoom(owner);
  const isFew = beads <= BEADS_MAX && whole.slice(0, 20).length * letter + beads * 8 + 8 <= room;
  say(name, fit(whole, isFew ? room - beads * 8 - 8 : room, letter));
  const count = part(g, 'text', 'count');
  set(count, { x: round(box.width - edge), y: 16 });
  say(count, counts);
  drawBeads(part(g, 'g', 'beads'), owner, isFew ? beads : 0, box.width - edge);
}

/** One bead for each Pod: ready, there, or still wanted. */
function drawBeads(
  g: Element,
  owner: { wanted: number; actual: number; ready: number },
  count: number,
  right: number,
): void {
  while (g.children.length > count) g.lastElementChild?.remove();
  while (g.children.length < count) {
    g.append(document.createElementNS(g.namespaceURI, 'circle'));
  }
  [...g.children].forEach((bead, index) => {
    const isExtra = index >= owner.wanted;
    const state = index < owner.ready ? 'ready' : index < owner.actual ? 'there' : 'wanted';
    set(bead, {
      cx: round(right - 3 - (count - 1 - index) * 8),
      cy: 28,
      r: 2.8,
      'data-state': isExtra ? 'extra' : state,
    });
  });
}
