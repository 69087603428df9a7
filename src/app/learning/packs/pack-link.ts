/** Encodes a lesson pack in a link: `#pack=`, and the pack packed as a session's link is. */
import { linkTo } from '../../route/address.ts';
import { packText, unpackText } from '../../session/share.ts';

const prefix = '#pack=';
/** Longer links break in many chats and learning platforms. */
export const maxLinkLength = 8_000;

export const fragmentOfPack = (text: string): string => prefix + packText(text);

/** Returns undefined if the pack is too large for a link. */
export function linkToPack(text: string): string | undefined {
  const link = linkTo(fragmentOfPack(text));
  return link.length > maxLinkLength ? undefined : link;
}

/** Returns undefined if the link is damaged. */
export function packInFragment(fragment: string): string | undefined {
  const text = unpackText(fragment.slice(prefix.length));
  return typeof text === 'string' ? text : undefined;
}
