/** Gives each number to one part, although a moment may have changed several. */
import { itemsIn } from './items.ts';
import type { Arrangement, Group, Item, Link, Moment, Part, Text } from './picture.ts';

interface Candidate {
  readonly part: Part;
  /** Its own names, and those of the items around it and inside it. */
  readonly names: readonly string[];
}

export function withSingleBadges(
  { root, links }: Arrangement,
  moments: readonly Moment[],
): Arrangement {
  const badges = new Badges(root, links, moments);
  return { root: badges.item(root) as Group, links: links.map((link) => badges.link(link)) };
}

/** Returns the parts with a badge, the links first. */
function candidatesIn(root: Item, outerLinks: readonly Link[]): Candidate[] {
  const namesIn = (item: Item): string[] => itemsIn(item).flatMap(({ names = [] }) => names);
  const items: Candidate[] = [];
  const links = [...outerLinks];
  function visit(item: Item, around: readonly string[]): void {
    if (item.badge) items.push({ part: item, names: [...around, ...namesIn(item)] });
    if (item.type !== 'group') return;
    links.push(...(item.links ?? []));
    const names = item.names ? [...around, ...item.names] : around;
    for (const each of item.items) visit(each, names);
  }
  visit(root, []);
  const namesAt = ({ from, to }: Link): string[] =>
    itemsIn(root).flatMap((item) => (item.id === from || item.id === to ? namesIn(item) : []));
  return [
    ...links.flatMap((link) =>
      [link, link.label].flatMap((part) => (part?.badge ? { part, names: namesAt(link) } : [])),
    ),
    ...items,
  ];
}

/** Copies parts. A badge stays only on the first part that has most of the names in its moment's sentence. */
class Badges {
  private readonly moments: readonly Moment[];
  private readonly carriers = new Set<Part | undefined>();
  private readonly carried: string[] = [];
  /** A link is also in the space that it crosses. */
  private readonly links = new Map<Link, Link>();

  constructor(root: Item, links: readonly Link[], moments: readonly Moment[]) {
    this.moments = moments;
    const candidates = moments.length > 0 ? candidatesIn(root, links) : [];
    for (const { id, sentence } of moments) {
      const words = typeof sentence === 'string' ? [] : sentence.values.join(' ').split(' ');
      const rankOf = ({ names }: Candidate): number =>
        words.filter((word) => names.includes(word)).length;
      const own = candidates.filter(({ part }) => part.badge === id);
      this.carriers.add(own.toSorted((a, b) => rankOf(b) - rankOf(a))[0]?.part);
    }
  }

  item(item: Item): Item {
    const before = this.carried.length;
    let copy = this.part(item);
    if (copy.type === 'space' && copy.link) copy = { ...copy, link: this.link(copy.link) };
    if (copy.type === 'group') {
      const links = copy.links?.map((link) => this.link(link));
      copy = { ...copy, links, items: copy.items.map((each) => this.item(each)) };
    }
    if (copy.brief === undefined) return copy;
    // The smaller version has the numbers of the item that it replaces, and no others.
    const own = this.moments.filter(({ id }) => this.carried.includes(id, before));
    return { ...copy, brief: new Badges(copy.brief, [], own).item(copy.brief) };
  }

  link(link: Link): Link {
    const copy = this.links.get(link) ?? {
      ...this.part(link),
      label: link.label && (this.item(link.label) as Text),
    };
    this.links.set(link, copy);
    return copy;
  }

  private part<T extends Part>(part: T): T {
    const { badge } = part;
    if (badge === undefined) return part;
    if (!this.carriers.delete(part)) return { ...part, badge: undefined, belongsTo: badge };
    this.carried.push(badge);
    return part;
  }
}
