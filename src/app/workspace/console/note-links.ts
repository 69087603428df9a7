/** Chooses the manual's section for a console note, and writes links as terminal hyperlinks (OSC 8). */
import { parseNote } from '../../../lib/notes/format.ts';
import type { ManualTarget, ManualTopic } from '../../route/manual.ts';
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

export interface LinkedLine {
  readonly text: string;
  readonly link?: { readonly address: string; readonly label: string };
}

/** Separates a line from the link to the manual at its end. */
export function splitAtLink(line: string): LinkedLine {
  // oxlint-disable-next-line no-control-regex
  const found = /\x1b]8;;([^\x07\x1b]+)\x07([^\x1b]+)\x1b]8;;\x07$/.exec(line);
  const [, address = '', label = ''] = found ?? [];
  if (!isManualAddress(address)) return { text: line };
  return { text: line.slice(0, found?.index), link: { address, label } };
}
