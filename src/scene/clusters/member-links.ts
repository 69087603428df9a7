/**
 * Builds the links from Karmada's control plane to a member: one for its Cluster object, and one for
 * each ResourceBinding that names it. They show what those objects say, which can lag behind the member.
 */
import type { BindingTarget, CardView } from '../../worker/protocol.ts';
import type { Figure, Shape } from '../frame.ts';
import { bottomOf, type Box, type Point, round, topOf } from '../geometry.ts';
import { circle, path } from '../overlay/shapes.ts';
import { type ClusterPart, NARROW_OUTLINE } from './cluster-part.ts';
import type { ClustersMessages } from './messages.ts';
import { tagAt } from './tag.ts';

export interface MemberLinks {
  readonly lines: readonly Figure[];
  readonly tags: readonly Figure[];
  /** Whether the member's Ready condition is not True. */
  readonly isLost: boolean;
}

/** The distance between the links of bindings whose copies are not drawn. */
const SPARE_STEP = 84;

/** @param isAdjacent whether the member is directly below Karmada, so that links cross no other. */
export function memberLinks(
  karmada: ClusterPart,
  member: ClusterPart,
  members: readonly ClusterPart[],
  isAdjacent: boolean,
  messages: ClustersMessages,
): MemberLinks {
  const { name, outline } = member;
  const card = [...karmada.model.cards.values()].find((each) => each.member && each.name === name);
  const isLost = card !== undefined && card.member?.ready !== 'True';
  const lines: Figure[] = [];
  const tags: Figure[] = [];
  const corner = { x: outline.x + outline.width - 12, y: outline.y };
  if (card?.member === undefined) {
    tags.push({
      key: `member/${name}`,
      shapes: tagAt(corner, 1, 'soft', messages.notJoined).shapes,
    });
  } else {
    const { ready, isEvicting } = card.member;
    const tone = isLost ? 'lost' : isEvicting ? 'warn' : 'good';
    const tag = tagAt(
      corner,
      1,
      tone,
      messages.member(ready) +
        (isEvicting && outline.width >= NARROW_OUTLINE ? ' · NoExecute' : ''),
    );
    tags.push({ key: card.uid, ...tag });
    const shapes = [membershipLine(karmada.outline, tag.box, isAdjacent, tone)];
    lines.push({ key: `member/${name}`, shapes });
  }
  const gap = { top: karmada.outline.y + karmada.outline.height, bottom: outline.y };
  let spare = 0;
  for (const binding of karmada.glyphs.cards) {
    const target = binding.card.targets?.find(({ cluster }) => cluster === name);
    if (target === undefined) continue;
    const copy = copyOf(binding.card, member);
    const end = copy
      ? topOf(copy)
      : { x: outline.x + 54 + SPARE_STEP * spare++, y: outline.y + 28 };
    const tone = isLost ? 'lost' : target.isLeaving ? 'warn' : 'bound';
    const key = `${binding.key}>${name}`;
    if (isAdjacent) lines.push({ key, shapes: curve(bottomOf(binding.box), end, gap, tone) });
    const images = new Set(members.flatMap((each) => imageOf(binding.card, each) ?? []));
    const image = images.size > 1 ? imageOf(binding.card, member) : '';
    const words = [shareText(target, messages), image].filter(Boolean).join(' · ');
    if (words !== '')
      tags.push({
        key: `share/${key}`,
        shapes: tagAt({ ...end, y: end.y - 6 }, 0.5, tone, words).shapes,
      });
  }
  return { lines, tags, isLost };
}

export const shareText = (
  { replicas, isLeaving }: BindingTarget,
  messages: ClustersMessages,
): string =>
  isLeaving ? messages.evicting : replicas === undefined ? '' : messages.replicas(replicas);

/** Returns the image of the latest revision of a member's copy, which an override can change. */
function imageOf(
  { namespace, leadsTo = [] }: CardView,
  { model }: ClusterPart,
): string | undefined {
  const revisions = [...model.owners.values()].filter(({ owner = '' }) => {
    const copy = model.owners.get(owner);
    return (
      copy !== undefined &&
      copy.namespace === namespace &&
      leadsTo.includes(`${copy.kind}/${copy.name}`)
    );
  });
  return revisions.toSorted((a, b) => (b.revision ?? 0) - (a.revision ?? 0))[0]?.note;
}

/** Returns the box of the member's object that a binding refers to, if it is drawn. */
function copyOf({ namespace, leadsTo = [] }: CardView, { glyphs }: ClusterPart): Box | undefined {
  const drawn = [
    ...glyphs.owners.map(({ owner, box }) => ({ ...owner, box })),
    ...glyphs.services.map(({ service, box }) => ({ ...service, kind: 'Service', box })),
    ...glyphs.cards.map(({ card, box }) => ({ ...card, box })),
  ];
  return drawn.find(
    (each) => each.namespace === namespace && leadsTo.includes(`${each.kind}/${each.name}`),
  )?.box;
}

/** Returns a line straight down to the tag, or one that passes the other members on the right. */
function membershipLine(from: Box, tag: Box, isAdjacent: boolean, tone: string): Shape {
  const [right, bottom] = [from.x + from.width, from.y + from.height];
  const end = topOf(tag);
  if (isAdjacent) return path(`link ${tone}`, { x: end.x, y: bottom }, `V${round(end.y)}`);
  const steps = `h9V${round(tag.y - 6)}H${round(end.x)}v6`;
  return path(`link ${tone}`, { x: right, y: bottom - 24 }, steps);
}

/** Returns a line that goes straight down, except in the gap between the outlines. */
function curve(
  from: Point,
  to: Point,
  gap: { top: number; bottom: number },
  tone: string,
): Shape[] {
  const [x, top, bottom] = [round(to.x), round(gap.top - 4), round(gap.bottom)];
  const steps = `V${top}C${round(from.x)} ${bottom} ${x} ${top - 4} ${x} ${bottom}V${round(to.y)}`;
  return [path(`link ${tone}`, from, steps), circle(`end ${tone}`, to, 2.6)];
}
