/**
 * Cards for what has no other form: settings, volumes, ways in, namespaces. They lie in the sky
 * beside the owners; a way in hangs over the Service that it leads to. The page fetches this when the
 * first card comes.
 */
import type { CardView } from '../../worker/protocol.ts';
import type { Attention, CardGlyph, LineGlyph, NoteGlyph, Shelf } from '../frame.ts';
import type { Box } from '../geometry.ts';
import { bottomOf, overlaps, topOf } from '../geometry.ts';
import type { SceneModel } from '../model.ts';
import { matches } from '../text.ts';
import { cards } from './cards.ts';

const GAP = 8;
const CARD = { least: 104, most: 168, height: 36 };
/** Up to so many lines each leads to its Pod; of more, one leads to each owner, until it is pointed at. */
const LINES_MAX = 3;

export const shelf: Shelf = { place, lines: linesOf, layer: cards };

function place(
  model: SceneModel,
  room: Box,
  sky: Parameters<Shelf['place']>[2],
): ReturnType<Shelf['place']> {
  const placed: CardGlyph[] = [];
  const rest: CardView[] = [];
  for (const card of model.cards.values()) {
    const below = sky.services.find(({ service }) => leadsTo(card, 'Service', service));
    const box = below && { ...below.box, y: sky.top };
    const isFree =
      box !== undefined && ![...sky.owners, ...placed].some((other) => overlaps(other.box, box));
    if (isFree) placed.push({ key: card.uid, box, card });
    else rest.push(card);
  }
  const least = room.width < 400 ? CARD.least : 128;
  const columnsOf = (width: number): number =>
    Math.max(1, Math.floor((room.width + GAP) / (width + GAP)));
  const rows = Math.max(1, Math.floor((room.height + GAP) / (CARD.height + GAP)));
  // A few cards are wide enough for the longest kinds; more of them get narrower.
  const columns = Math.min(
    columnsOf(least),
    Math.max(columnsOf(CARD.most), Math.ceil(rest.length / rows)),
  );
  const width = Math.min(CARD.most, (room.width + GAP) / columns - GAP);
  const isAll = rest.length <= columns * rows;
  const shown = isAll || sky.isOpen ? rest : rest.slice(0, columns * rows - 1);
  const at = (index: number): Box => ({
    x: room.x + (index % columns) * (width + GAP),
    y: room.y + Math.floor(index / columns) * (CARD.height + GAP),
    width,
    height: CARD.height,
  });
  shown.forEach((card, index) => placed.push({ key: card.uid, box: at(index), card }));
  const next = at(shown.length);
  const isWhole = isAll && !sky.isOpen;
  const notes: NoteGlyph[] = isWhole
    ? []
    : [
        {
          key: 'more/cards',
          at: { x: next.x + 8, y: next.y + 22 },
          text: `+${rest.length - shown.length}`,
          folds: 'cards',
          isOpen: sky.isOpen,
        },
      ];
  return { cards: placed, notes };
}

interface Named {
  readonly namespace: string;
  readonly name: string;
}

const leadsTo = (card: CardView, kind: string, { namespace, name }: Named): boolean =>
  (card.namespace === namespace || namespace === '') &&
  card.leadsTo?.includes(`${kind}/${name}`) === true;

/** From each card to what it names, and to the Pods that name it, or that it is about. */
function linesOf(
  model: SceneModel,
  glyphs: readonly CardGlyph[],
  places: ReadonlyMap<string, Box>,
  attention: Attention,
): LineGlyph[] {
  const wanted = [attention.selected, attention.hovered, attention.focused];
  const all = glyphs.map((glyph) => ({ ...glyph, ends: endsOf(model, glyph.card) }));
  const isFew =
    all.flatMap(({ ends }) => ends).filter((uid) => model.pods.has(uid)).length <= LINES_MAX;
  const standIn = (card: string, uid: string): string => {
    const owner = model.pods.get(uid)?.owner ?? '';
    const isItself = places.has(uid) && (isFew || wanted.includes(card) || wanted.includes(uid));
    return isItself || !places.has(owner) ? uid : owner;
  };
  return all.flatMap(({ key, box, ends }) =>
    [...new Set(ends.map((uid) => standIn(key, uid)))].flatMap((uid): LineGlyph[] => {
      const to = places.get(uid);
      if (to === undefined) return [];
      return [
        {
          key: `${key}>${uid}`,
          kind: 'uses',
          // Up, down, or to what lies beside it.
          from: to.y < box.y ? topOf(box) : bottomOf(box),
          to: model.pods.has(uid) ? { x: to.x + Math.min(26, to.width / 4), y: to.y } : topOf(to),
          isTense: false,
          isLit: wanted.includes(key) || wanted.includes(uid),
          weight: 1.5,
        },
      ];
    }),
  );
}

function endsOf(model: SceneModel, card: CardView): string[] {
  const { kind, name, namespace, selector } = card;
  const ref = `${kind}/${name}`;
  const pods = [...model.pods.values()].filter(
    (pod) =>
      (kind === 'Namespace' && pod.namespace === name) ||
      (pod.namespace === namespace &&
        (pod.uses?.includes(ref) === true ||
          (selector !== undefined && isAbout(selector, pod.labels)))),
  );
  const others = [
    ...[...model.services.values()].filter((each) => leadsTo(card, 'Service', each)),
    ...[...model.owners.values()].filter((each) => leadsTo(card, each.kind, each)),
    ...[...model.cards.values()].filter((each) => leadsTo(card, each.kind, each)),
  ];
  return [...pods, ...others].map(({ uid }) => uid);
}

/** A rule without a selector is about all Pods of its namespace. */
const isAbout = (
  selector: Readonly<Record<string, string>>,
  labels: Readonly<Record<string, string>>,
): boolean => Object.keys(selector).length === 0 || matches(selector, labels);
