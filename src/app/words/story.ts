/** Building blocks for the narration's sentences, shared by both languages. */
import { truncateMiddle, hueOf } from '../../scene/text.ts';
import type { Activity, ActivityType, NarratedObject } from '../../worker/protocol.ts';

/** A marked piece of a sentence: who acts, what it is about, or a word that a machine reads. */
export interface Mark {
  readonly text: string;
  readonly tone: 'who' | 'thing' | 'code' | 'label';
  /** What it is on the stage. */
  readonly key?: string;
  /** Of a label: its colour on the stage. */
  readonly hue?: number;
}

export type Piece = string | number | Mark;
export type Phrase = readonly Piece[];

/** Whose doing it is when a lesson lets something break. */
export const CHANCE = 'chance';

/** What was done, and where it says more: why. */
export interface Sentence {
  readonly what: Phrase;
  readonly why?: Phrase;
}

export type StoryWords = Readonly<Record<ActivityType, (activity: Activity) => Sentence>>;

/** Puts marks into a text: `say`${who} started ${what}``. */
export const say = (texts: TemplateStringsArray, ...pieces: (Piece | Phrase)[]): Phrase =>
  texts.flatMap((text, i): Phrase => {
    const piece = pieces[i];
    if (piece === undefined) return [text];
    return [text, ...(typeof piece === 'object' && !('tone' in piece) ? piece : [piece])];
  });

export const code = (text: string | number | undefined): Mark => ({
  text: String(text ?? ''),
  tone: 'code',
});

/** `app=web`, in its colour. */
export function label(pair: string | number | undefined): Mark {
  const text = String(pair ?? '');
  const [key = '', value = ''] = text.split('=');
  return { text, tone: 'label', hue: hueOf(key, value) };
}

/** Characters of a name that a line has room for. */
const NAME_MOST = 22;

/** A name as the stage has it: of a generated one the end, which tells it from its siblings. */
export function nameOf({ kind, name, isGenerated }: NarratedObject): string {
  if (kind !== 'Pod' || isGenerated !== true) return shortName(name);
  return `…${name.slice(name.lastIndexOf('-') + 1)}`;
}

export const shortName = (name: string | number | undefined): string =>
  truncateMiddle(String(name ?? ''), NAME_MOST, 1);

export const mark = (thing: NarratedObject): Mark => ({
  text: nameOf(thing),
  tone: 'thing',
  key: thing.key,
});

/** The program behind a user's name: `kubelet`, `replicaset-controller`. */
export const programOf = (user: string): string =>
  user
    .replace(/^system:serviceaccount:[^:]+:/, '')
    .replace(/^system:node:.*/, 'kubelet')
    .replace(/^system:/, '');

/** The machines on which a sentence happens, each once. */
export function machinesOf({ by, things }: Activity): readonly string[] {
  const own = /^system:node:(.+)/.exec(by)?.[1];
  const others = things.flatMap(({ kind, name, node }) => (kind === 'Node' ? name : (node ?? [])));
  return [...new Set([...(own === undefined ? [] : [own]), ...others])];
}

export const machine = (name: string): Mark => ({
  text: name,
  tone: 'thing',
  key: `machine/${name}`,
});

/** Returns the effect of the taint that an activity added, such as `NoSchedule`. */
export const effectOf = ({ facts }: Activity): string => String(facts['taint']).replace(/.*:/, '');

/** How many of the things are on each machine, the fullest first. */
export function spreadOf({ things }: Activity): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const { node = '' } of things) counts.set(node, (counts.get(node) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1]);
}

/** A sentence as plain text. */
export const plain = (phrase: Phrase): string =>
  phrase.map((piece) => (typeof piece === 'object' ? piece.text : piece)).join('');
