/** Chooses the links of a console note, and writes them as terminal hyperlinks (OSC 8). */
import { guessFields } from '../../../lib/guesses/guess.ts';
import { fieldOfNote } from '../../../lib/guesses/guess-notes.ts';
import { parseNote } from '../../../lib/notes/format.ts';
import type { ManualTarget, ManualTopic } from '../../route/manual.ts';
import type { CardPart } from '../image-card/image-card.svelte.ts';
// Generated together with docs/simplified.md.
import features from './note-features.gen.json' with { type: 'json' };

/** The topics of the notes that docs/simplified.md does not list, by the words in their ids. */
const topics: readonly (readonly [RegExp, ManualTopic])[] = [
  [/standIn|Image$/i, 'standIns'],
  [/Clone$/, 'ownFiles'],
  [/^npm|^nodeMissingPackage/, 'npm'],
  [/^node/, 'node'],
  [/^(missingFile|placeholder|remoteKustomization)$/, 'downloads'],
  [/^addon|^calico/, 'addOns'],
  [/^gate|Version$/, 'versions'],
  [/Visitors$/, 'visitors'],
];

/** Returns the target for a note's English text, or undefined if the text is no note. */
export function noteTarget(line: string): ManualTarget | undefined {
  const note = parseNote(line);
  if (note === undefined) return undefined;
  const { program = '', message = '' } = note.values;
  if (note.id === 'noEffect') return { program };
  const feature = (features as Record<string, string>)[note.id];
  if (feature !== undefined) return { feature };
  return noteTarget(message) ?? topics.find(([words]) => words.test(note.id))?.[1] ?? 'differences';
}

export const formatLink = (address: string, label: string): string =>
  `\x1b]8;;${address}\x07${label}\x1b]8;;\x07`;

/** Any program can print a hyperlink, so only these addresses open outside the simulation. */
export const isManualAddress = (address: string): boolean =>
  /^manual\/\w+\/[\w-]+\.html(#[\w-]+)?$/.test(address);

const cardScheme = 'image-card:';

/** Returns the address of the image's card for a note about a stand-in, from its English text. */
export function cardAddressOf(line: string): string | undefined {
  const note = parseNote(line);
  if (note === undefined || !/standIn/i.test(note.id)) return undefined;
  const { command = '', image = /--all-tags (\S+)/.exec(command)?.[1] } = note.values;
  const part = fieldOfNote(note.id) ?? '';
  return image !== undefined && /^[\w./:@-]+$/.test(image)
    ? `${cardScheme}${image}#${part}`
    : undefined;
}

/** Returns the arguments of `openImageCard` for an address from `cardAddressOf`. */
export function parseCardAddress(
  address: string,
): readonly [image: string, part: CardPart | undefined] | undefined {
  if (!address.startsWith(cardScheme)) return undefined;
  const [image = '', name] = address.slice(cardScheme.length).split('#');
  return [image, Object.values(guessFields).find((field) => field === name)];
}

export interface LinkedLine {
  readonly text: string;
  readonly links: readonly { readonly address: string; readonly label: string }[];
}

/** Separates a line from the links at its end, to an image's card and to the manual. */
export function splitAtLinks(line: string): LinkedLine {
  // oxlint-disable-next-line no-control-regex
  const found = /\x1b]8;;([^\x07\x1b]+)\x07([^\x1b]+)\x1b]8;;\x07 ?$/.exec(line);
  const [, address = '', label = ''] = found ?? [];
  if (!isManualAddress(address) && !parseCardAddress(address)) return { text: line, links: [] };
  const { text, links } = splitAtLinks(line.slice(0, found?.index));
  return { text, links: [...links, { address, label }] };
}
