/** The cards themselves: what it is, what it is called, and what it says in few words. */
import type { CardGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { join, part, say, set } from '../layer.ts';
import { MONO_11, fit, fullest, sansWidth, withRoom } from '../text.ts';
import './cards.css';

export const cards: Layer = {
  name: 'cards',
  draw: (root, frame) => join(root, 'card', frame.cards, drawCard),
};

const SHORT: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'PVC',
  PersistentVolume: 'PV',
  HorizontalPodAutoscaler: 'HPA',
};

function drawCard(g: SVGGElement, { box, card }: CardGlyph): void {
  const { kind, note } = card;
  set(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-kind': kind,
    'data-state': card.isTerminating ? 'terminating' : undefined,
  });
  const [w, h] = [round(box.width), round(box.height)];
  // A corner turned down: it is paper, nothing that runs.
  set(part(g, 'path', 'sheet'), {
    d: `M6 0H${w - 10}L${w} 10V${h - 6}Q${w} ${h} ${w - 6} ${h}H6Q0 ${h} 0 ${h - 6}V6Q0 0 6 0Z`,
  });
  set(part(g, 'path', 'corner'), { d: `M${w - 10} 0V10H${w}` });
  const room = box.width - 28;
  const what = part(g, 'text', 'kind');
  set(what, { x: 10, y: 14 });
  const short = SHORT[kind] ?? kind;
  // Without a mark between them, a key would be read as the name.
  const noted = (word: string): string => (note === '' ? word : `${word} · ${note}`);
  const called = fit(withRoom(card), box.width - 18, MONO_11 + 0.6);
  // The note moves beside the name if that lets the kind be written in full.
  const isNoteBelow =
    sansWidth(noted(kind)) > room && called.length * (MONO_11 + 0.6) + sansWidth(note) <= room;
  say(what, fullest(isNoteBelow ? [kind, short] : [noted(kind), noted(short), kind, short], room));
  const below = part(g, 'text', 'kind remark');
  set(below, { x: w - 8, y: round(box.height - 8) });
  say(below, isNoteBelow ? note : '');
  const name = part(g, 'text', 'name');
  set(name, { x: 10, y: round(box.height - 8) });
  say(name, called);
}
