/** Building blocks for the narration's sentences, shared by both languages. */
import { truncateMiddle, hueOf } from '../../scene/text.ts';
import type { Activity, ActivityType, NarratedObject } from '../../worker/protocol.ts';

/** A styled piece of a sentence: the actor, an object, code or a label. */
export interface StyledText {
  readonly text: string;
  readonly tone: 'who' | 'thing' | 'code' | 'label';
  /** Its key in the cluster view. */
  readonly key?: string;
  /** For a label: its colour in the cluster view. */
  readonly hue?: number;
}

export type Piece = string | number | StyledText;
export type Phrase = readonly Piece[];

/** The user name for faults that a lesson injects. */
export const SCRIPTED_FAULT_USER = 'chance';

/** A sentence: the action and, optionally, the reason. */
export interface Sentence {
  readonly what: Phrase;
  readonly why?: Phrase;
}

export type NarrationSentences = Readonly<Record<ActivityType, (activity: Activity) => Sentence>>;

/** Returns a sentence's reason, or nothing if it is not known. */
export const reason = (why: Phrase | string | false | undefined): Pick<Sentence, 'why'> =>
  why ? { why: typeof why === 'string' ? [why] : why } : {};

/** The sentences whose second part describes the change, and claims no motive. */
const isDescriptive = ({ did, count }: Activity): boolean =>
  /^(renewed|relabelled|unplaced)$/.test(did) || (did === 'placed' && count > 1);

/** Gives a user's program only its recorded reason. The usual ones are those of Kubernetes' components. */
export const withProgramReasons = (
  sentences: NarrationSentences,
  recorded: (activity: Activity) => Pick<Sentence, 'why'>,
): NarrationSentences =>
  Object.fromEntries(
    Object.entries(sentences).map(([did, sentenceOf]) => [
      did,
      (activity: Activity): Sentence =>
        activity.program === undefined || isDescriptive(activity)
          ? sentenceOf(activity)
          : { what: sentenceOf(activity).what, ...recorded(activity) },
    ]),
  ) as NarrationSentences;

/** A template tag that builds a phrase from text and styled texts. */
export const say = (texts: TemplateStringsArray, ...pieces: (Piece | Phrase)[]): Phrase =>
  texts.flatMap((text, i): Phrase => {
    const piece = pieces[i];
    if (piece === undefined) return [text];
    return [text, ...(typeof piece === 'object' && !('tone' in piece) ? piece : [piece])];
  });

export const code = (text: string | number | undefined): StyledText => ({
  text: String(text ?? ''),
  tone: 'code',
});

/** `app=web`, in its colour. */
export function label(pair: string | number | undefined): StyledText {
  const text = String(pair ?? '');
  const [key = '', value = ''] = text.split('=');
  return { text, tone: 'label', hue: hueOf(key, value) };
}

/** A selector's labels, from `app=web,tier=front`. */
export const labels = (pairs: string | number, comma: string): Phrase =>
  String(pairs)
    .split(',')
    .flatMap((pair, i) => (i === 0 ? [label(pair)] : [comma, label(pair)]));

/** The maximum length of a name in a sentence. */
const MAX_NAME_LENGTH = 22;

/** Returns a name as the cluster view shows it: only the suffix for a generated Pod name. */
export function nameOf({ kind, name, isGenerated }: NarratedObject): string {
  // A StatefulSet's Pods also have a `generateName`, but end in an ordinal.
  if (kind !== 'Pod' || isGenerated !== true || /-\d{1,4}$/.test(name)) return shortName(name);
  return `…${name.slice(name.lastIndexOf('-') + 1)}`;
}

export const shortName = (name: string | number | undefined): string =>
  truncateMiddle(String(name ?? ''), MAX_NAME_LENGTH, 1);

export const objectName = (thing: NarratedObject): StyledText => ({
  text: nameOf(thing),
  tone: 'thing',
  key: thing.key,
});

/** Returns the program behind a user name: `kubelet`, `replicaset-controller`. */
export const programOf = (user: string): string =>
  user
    .replace(/^system:serviceaccount:[^:]+:/, '')
    .replace(/-service-account$/, '')
    .replace(/^system:node:.*/, 'kubelet')
    .replace(/^system:/, '');

/** Returns the distinct machines on which an activity happens. */
export function machinesOf({ by, things }: Activity): readonly string[] {
  const own = /^system:node:(.+)/.exec(by)?.[1];
  const others = things.flatMap(({ kind, name, node }) => (kind === 'Node' ? name : (node ?? [])));
  return [...new Set([...(own === undefined ? [] : [own]), ...others])];
}

/** Whether an activity may happen on more machines than `machinesOf` returns. */
export const hasMoreMachines = (activity: Activity): boolean =>
  activity.count > activity.things.length && machinesOf(activity).length > 1;

/** Whether the number of Pods that a ReplicaSet had at first accounts for all Pods of the sentence. */
export const isCountExplained = ({ facts, count }: Activity): boolean =>
  count <= Math.abs(Number(facts['wanted']) - Number(facts['had']));

export const machine = (name: string): StyledText => ({
  text: name,
  tone: 'thing',
  key: `machine/${name}`,
});

/** Returns the effect of the taint that an activity added, such as `NoSchedule`. */
export const effectOf = ({ facts }: Activity): string => String(facts['taint']).replace(/.*:/, '');

/** Counts an activity's objects by machine, highest count first. */
export function countByMachine({ things }: Activity): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const { node = '' } of things) counts.set(node, (counts.get(node) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1]);
}

/** Returns a phrase as plain text. */
export const plain = (phrase: Phrase): string =>
  phrase.map((piece) => (typeof piece === 'object' ? piece.text : piece)).join('');
