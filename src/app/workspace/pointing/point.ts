/** Highlights the object or label whose name is under the pointer, or was tapped. */
import { selection } from '../../state/selection.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { offersAids } from '../guide.ts';
import type { Passage } from './clues.ts';
import { findMentions, type Mention } from './mentions.ts';

/** Returns a passage's mentions in the shown cluster. An exam shows none. */
export const mentionsIn = (passage: Passage): Mention[] =>
  offersAids.current ? findMentions(passage, world.model) : [];

let pointed: string | undefined;

/** Highlights a key. Undefined removes the highlight, unless something else has replaced it. */
export function pointAt(key: string | undefined): void {
  if (key !== undefined || selection.hovered === pointed) selection.hover(key);
  pointed = key;
}
