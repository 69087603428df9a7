/**
 * Lays out the cards for ConfigMaps, volumes, Ingresses, Namespaces and so on. They go beside the
 * owners; an Ingress goes above its Service. The page loads this file with the first card.
 */
import type { CardView } from '../../worker/protocol.ts';
import type { ViewState, CardGlyph, LineGlyph, NoteGlyph, CardArea } from '../frame.ts';
import type { Box } from '../geometry.ts';
import { bottomOf, overlaps, topOf } from '../geometry.ts';
import type { SceneModel } from '../model.ts';
import { matchesSelector } from '../text.ts';
import { cards } from './cards.ts';

const GAP = 8;
const CARD = { least: 104, most: 168, height: 36 };
/**
 * Up to this many lines go to individual Pods. Beyond that they go to owners, unless highlighted.
 */
const LINES_MAX = 3;

export const cardArea: CardArea = { place, lines: linesOf, layer: cards };

function place(
  model: SceneModel,
  room: Box,
  ownerArea: Parameters<CardArea['place']>[2],
): ReturnType<CardArea['place']> {
  const placed: CardGlyph[] = [];
  const rest: CardView[] = [];
  for (const card of model.cards.values()) {
    const below = ownerArea.services.find(({ service }) => leadsTo(card, 'Service', service));
    const box = below && { ...below.box, y: ownerArea.top };
    const isFree =
      box !== undefined &&
      ![...ownerArea.owners, ...placed].some((other) => overlaps(other.box, box));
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
  const shown = isAll || ownerArea.isOpen ? rest : rest.slice(0, columns * rows - 1);
  const at = (index: number): Box => ({
    x: room.x + (index % columns) * (width + GAP),
    y: room.y + Math.floor(index / columns) * (CARD.height + GAP),
    width,
    height: CARD.height,
  });
  shown.forEach((card, index) => placed.push({ key: card.uid, box: at(index), card }));
  const next = at(shown.length);
  const isWhole = isAll && !ownerArea.isOpen;
  const notes: NoteGlyph[] = isWhole
    ? []
    : [
        {
          key: 'more/cards',
          at: { x: next.x + 8, y: next.y + 22 },
          text: `+${rest.length - shown.length}`,
          folds: 'cards',
          isOpen: ownerArea.isOpen,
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

/**
 * Returns the lines from each card to the objects it refers to, and to Pods that use or match it.
 */
function linesOf(
  model: SceneModel,
  glyphs: readonly CardGlyph[],
  places: ReadonlyMap<string, Box>,
  viewState: ViewState,
): LineGlyph[] {
  const wanted = [viewState.selected, viewState.hovered, viewState.focused];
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
          // The target may be above, below or beside the card.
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
          (selector !== undefined && selects(selector, pod.labels)))),
  );
  const others = [
    ...[...model.services.values()].filter((each) => leadsTo(card, 'Service', each)),
    ...[...model.owners.values()].filter((each) => leadsTo(card, each.kind, each)),
    ...[...model.cards.values()].filter((each) => leadsTo(card, each.kind, each)),
  ];
  return [...pods, ...others].map(({ uid }) => uid);
}

/** Whether a policy selects a Pod. An empty selector selects all Pods in its namespace. */
const selects = (
  selector: Readonly<Record<string, string>>,
  labels: Readonly<Record<string, string>>,
): boolean => Object.keys(selector).length === 0 || matchesSelector(selector, labels);
