/** Makes a picture smaller by leaving out what matters least. */
import { column, itemsIn, partsIn, space } from './items.ts';
import type { Arrangement, Group, Item, Link, Priority } from './picture.ts';
import { gapOf, paddingOf } from './spacing.ts';

/** The steps of folding, in the order in which the layout tries them. Each includes those before it. */
export const folds = ['none', 'spacing', 'low', 'medium', 'high'] as const;
export type Fold = (typeof folds)[number];

const isReached = (fold: Fold, step: Priority | undefined): boolean =>
  step !== undefined && folds.indexOf(fold) >= folds.indexOf(step);

/**
 * Returns an arrangement that has no priorities left. It has the links of all its groups, except those that lost an end.
 * @param numbered the moments whose numbers must stay in view.
 */
export function foldArrangement(
  { root, links }: Arrangement,
  fold: Fold,
  numbered: readonly string[] = [],
): Arrangement {
  const numbersIn = (part: Item | undefined): string[] =>
    part ? partsIn(part).flatMap(({ badge = '' }) => (numbered.includes(badge) ? badge : [])) : [];

  const allLinks = [...links];

  function foldItem(item: Item): Item | undefined {
    const { priority, brief, ...plain } = item;
    if (isReached(fold, priority)) {
      const kept = numbersIn(brief);
      if (numbersIn(item).every((moment) => kept.includes(moment))) return brief && foldItem(brief);
    }
    if (plain.type === 'space' && plain.link) return { ...plain, link: foldLink(plain.link) };
    if (plain.type !== 'group') return plain;
    const group = foldGroup(plain);
    return group?.wrapsFrom && !isReached(fold, group.wrapsFrom)
      ? { ...group, wraps: undefined }
      : group;
  }

  function foldGroup({ links: own = [], ...group }: Group): Group | undefined {
    allLinks.push(...own);
    const isTable = group.columns > 1 && group.items.length > group.columns;
    // The cells of a table keep their columns.
    const keepsCells = isTable && !group.wraps && !group.isSequence;
    const items = group.items.flatMap((item) => foldItem(item) ?? (keepsCells ? space() : []));
    if (items.length === 0 && group.items.length > 0 && !group.frame) return undefined;
    if (!isReached(fold, 'spacing')) return { ...group, items };
    const spacing = { gap: gapOf(group, true), padding: paddingOf(group, true) };
    return { ...group, items, ...spacing, minWidth: 0, minHeight: 0 };
  }

  function foldLink({ priority: _, ...link }: Link): Link {
    const label = link.label && foldItem(link.label);
    return { ...link, label: label?.type === 'text' ? label : undefined };
  }

  const folded = foldItem(root) ?? root;
  const ids = idsIn(folded);
  const lost = new Set([...idsIn(root)].filter((id) => !ids.has(id)));
  const isLeftOut = ({ priority, badge = '', from, to }: Link): boolean =>
    lost.has(from) || lost.has(to) || (isReached(fold, priority) && !numbered.includes(badge));
  return {
    root: folded.type === 'group' ? folded : column([folded]),
    links: allLinks.filter((link) => !isLeftOut(link)).map(foldLink),
  };
}

const idsIn = (root: Item): Set<string | undefined> => new Set(itemsIn(root).map(({ id }) => id));
