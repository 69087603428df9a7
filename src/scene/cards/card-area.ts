/**
 * Groups the cards for ConfigMaps, volumes, Ingresses and so on by the object that they stand next
 * to. The page loads this file with the first card.
 */
import type { CardView } from '../../worker/protocol.ts';
import type { CardArea, CardChain } from '../frame.ts';
import type { SceneModel } from '../model.ts';
import { cardLines } from './card-lines.ts';
import { type CardLinks, linksOf } from './card-links.ts';
import { cards } from './cards.ts';

export const cardArea: CardArea = { chainsOf, lines: cardLines, layer: cards };

function chainsOf(model: SceneModel): CardChain[] {
  const all = linksOf(model);
  const seen = new Set<CardLinks>();
  const collect = (links: CardLinks): CardView[] => {
    if (seen.has(links)) return [];
    seen.add(links);
    const linked = all.filter(
      ({ anchor, card, ends }) =>
        anchor === undefined && (ends.includes(links.card.uid) || links.ends.includes(card.uid)),
    );
    return [...linked.flatMap(collect), links.card];
  };
  return all
    .toSorted((a, b) => Number(a.anchor === undefined) - Number(b.anchor === undefined))
    .map((links) => ({ anchor: links.anchor, cards: collect(links) }))
    .filter((chain) => chain.cards.length > 0);
}
