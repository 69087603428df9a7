/** Computes the lines from each card to what it belongs to. They cross no Pod and no other card. */
import type { CardGlyph, Frame, LineGlyph, ViewState } from '../frame.ts';
import type { Box, Point } from '../geometry.ts';
import type { SceneModel } from '../model.ts';
import { isCompactTile } from '../tile-text.ts';
import { type CardLinks, linksOf, workloadOf } from './card-links.ts';
import { routeBetween } from './route.ts';

/** A card has lines to at most this many objects, or more while it is highlighted. */
const LINES_MAX = { usual: 3, lit: 12 };
/** A Service's address extends this far below its box. */
const OVERHANG = 7;

export function cardLines(
  model: SceneModel,
  frame: Pick<Frame, 'cards' | 'owners' | 'services' | 'pods' | 'groups' | 'components' | 'notes'>,
  { selected, hovered, focused }: ViewState,
): LineGlyph[] {
  const wanted = new Set([selected, hovered, focused]);
  const { cards, owners, services, pods, groups, components } = frame;
  const boxes = new Map<string, Box>(
    [...cards, ...owners, ...services, ...pods, ...groups, ...components].map(
      ({ key, box }: Pick<CardGlyph, 'key' | 'box'>) => [key, box],
    ),
  );
  const obstacles = [
    ...boxes.values(),
    ...services
      .filter(({ box }) => !isCompactTile(box))
      .map(({ box }) => ({ ...box, y: box.y + box.height, height: OVERHANG })),
    ...frame.notes.map(({ at }) => ({ x: at.x - 4, y: at.y - 12, width: 28, height: 16 })),
  ];
  return linksOf(model).flatMap((links) => {
    const { uid } = links.card;
    const from = boxes.get(uid);
    if (from === undefined) return [];
    const isLit = (end: string): boolean => wanted.has(uid) || wanted.has(end);
    const most = wanted.has(uid) ? LINES_MAX.lit : LINES_MAX.usual;
    return endsOf(model, links, boxes, isLit)
      .filter((end, index) => index < most || wanted.has(end))
      .flatMap((end): LineGlyph[] => {
        const points = routeBetween(from, boxes.get(end) as Box, obstacles);
        if (points === undefined) return [];
        const ends = { from: points[0] as Point, to: points.at(-1) as Point, points };
        const key = `${uid}>${end}`;
        return [{ key, kind: 'uses', ...ends, isTense: false, isLit: isLit(end), weight: 1.5 }];
      });
  });
}

/** Returns the keys that a card's lines go to. A workload stands for its Pods, unless they are highlighted. */
function endsOf(
  model: SceneModel,
  { ends, pods }: CardLinks,
  boxes: ReadonlyMap<string, Box>,
  isLit: (end: string) => boolean,
): string[] {
  const users = pods.map((pod) => {
    const workload = workloadOf(model, pod);
    const isItself = boxes.has(pod.uid) && (isLit(pod.uid) || !ends.includes(workload));
    return isItself ? pod.uid : workload;
  });
  return [...new Set([...ends, ...users])].filter((key) => boxes.has(key));
}
