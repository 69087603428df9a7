/** How text is fitted and what is said of states: pure, without measuring on the page. */
import { isSystemNamespace, type DisplayState, type PodView } from '../worker/protocol.ts';

/** Width of a character in pixels at the sizes of the scene's style sheet. */
export const MONO_11 = 6.65;
export const SANS_11 = 6.1;

/** Width of a word at 11 px: thin letters take half of what others do, Chinese ones nearly twice. */
export function sansWidth(text: string): number {
  const thin = text.match(/[filjt]/g)?.length ?? 0;
  const wide = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  return thin * 3.4 + wide * 11 + (text.length - thin - wide) * 6.3;
}

/** Cuts the middle out, so that the telling end of a generated name stays. */
export function fit(text: string, width: number, character = MONO_11): string {
  const room = Math.max(3, Math.floor(width / character));
  if (text.length <= room) return text;
  const tail = Math.min(5, Math.floor(room / 2));
  return `${text.slice(0, room - tail - 1)}…${text.slice(-tail)}`;
}

/** The fullest way to say it that there is room for; the shortest, cut, where there is for none. */
export const fullest = (ways: readonly string[], width: number): string =>
  ways.find((way) => sansWidth(way) <= width) ?? clip(ways.at(-1) ?? '', width, SANS_11);

/** Cuts the end off, where the beginning tells more. */
export function clip(text: string, width: number, character = MONO_11): string {
  const room = Math.max(3, Math.floor(width / character));
  return text.length <= room ? text : `${text.slice(0, room - 1)}…`;
}

/** The random end of a generated Pod name; all of any other, as of a StatefulSet's `web-0`. */
export function suffixOf({ name, owner }: PodView): string {
  return owner === undefined ? name : (/-(\w{5})$/.exec(name)?.[1] ?? name);
}

/** Kubernetes' alphabet for generated endings has no vowels: no word is taken for one. */
const GENERATED = /(-[bcdfghjklmnpqrstvwxz2456789]{6,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** What a Pod is for, without what was generated: `coredns` for `coredns-674b8bbfcf-6hkz8`. */
export const stemOf = (pod: PodView): string =>
  pod.owner === undefined ? pod.name : pod.name.replace(GENERATED, '');

/** A request in few words: `POST replicasets` for `POST /apis/apps/v1/namespaces/x/replicasets`. */
export function brief(what: string): string {
  return what.replace(/\/apis?\/(?:[a-z0-9.-]+\/)?v\d\w*\/(?:namespaces\/[^/ ]+\/)?(?=\S)/, '');
}

/** The worse, the earlier: a group says the worst first, and shows it first. */
const BADNESS: Readonly<Record<DisplayState, number>> = {
  failed: 9,
  backoff: 8,
  unknown: 7,
  pending: 6,
  pulling: 5,
  creating: 5,
  terminating: 4,
  running: 3,
  succeeded: 1,
  ready: 0,
};

/** From here on something is wrong. */
export const TROUBLE = 7;

export const badness = (look: DisplayState): number => BADNESS[look];

/** `2 CrashLoopBackOff · 1 Pending`: what is not Ready among Pods, worst first. */
export function troubles(pods: readonly PodView[], notReady: string, kinds = 2): string {
  const counts = new Map<string, { count: number; worst: number }>();
  for (const pod of pods) {
    if (badness(pod.look) < 2) continue;
    const status = pod.look === 'running' ? notReady : pod.status;
    const entry = counts.get(status) ?? { count: 0, worst: badness(pod.look) };
    entry.count += 1;
    counts.set(status, entry);
  }
  const sorted = [...counts].sort((a, b) => b[1].worst - a[1].worst || b[1].count - a[1].count);
  const said = sorted.slice(0, kinds).map(([status, { count }]) => `${count} ${status}`);
  if (sorted.length > kinds) said.push('…');
  return said.join(' · ');
}

/** Six hues that no state uses; the same pair gets the same one everywhere on the page. */
export const LABEL_HUES = 6;

export function hueOf(key: string, value: string): number {
  let hash = 2166136261;
  const pair = `${key}=${value}`;
  for (let index = 0; index < pair.length; index += 1) {
    hash = Math.imul(hash ^ pair.charCodeAt(index), 16777619);
  }
  hash ^= hash >>> 15;
  return (hash >>> 0) % LABEL_HUES;
}

/** Labels worth a flag: what people write; hashes and uids are machinery. */
export function flagsOf(
  labels: Readonly<Record<string, string>>,
): readonly { readonly text: string; readonly hue: number }[] {
  return Object.entries(labels)
    .filter(([key]) => !/-hash$|-uid$|kubernetes\.io\//.test(key))
    .map(([key, value]) => ({ text: `${key}=${value}`, hue: hueOf(key, value) }));
}

export function matches(
  selector: Readonly<Record<string, string>>,
  labels: Readonly<Record<string, string>>,
): boolean {
  const pairs = Object.entries(selector);
  return pairs.length > 0 && pairs.every(([key, value]) => labels[key] === value);
}

/** The name, with its namespace where that is not the usual one. */
export const withRoom = (object: { readonly namespace: string; readonly name: string }): string =>
  /^(default)?$/.test(object.namespace) ? object.name : `${object.namespace}/${object.name}`;

/** Whether a namespace is the cluster's own. The cluster view draws its Pods small. */
export const isSystem = isSystemNamespace;

/**
 * Breaks a command into at most `rows` lines of `columns` characters. Lines break between words; a
 * word that is too long for a line breaks after punctuation, or is cut with an ellipsis.
 */
export function wrapWords(text: string, columns: number, rows: number): string[] {
  const lines: string[] = [];
  for (const word of text.match(/\S+/g) ?? []) {
    const pieces = word.length <= columns ? [word] : word.split(/(?<=\w[=/:.,-]+)(?=\w)/);
    pieces.forEach((piece, index) => {
      const joined = `${lines.at(-1)}${index === 0 ? ' ' : ''}${piece}`;
      if (lines.length > 0 && joined.length <= columns) lines[lines.length - 1] = joined;
      else lines.push(clip(piece, columns, 1));
    });
  }
  if (lines.length <= rows) return lines;
  return lines
    .slice(0, rows)
    .map((line, row) => (row < rows - 1 ? line : endedEarly(line, columns)));
}

/** Marks a line as followed by more, at the cost of its last word if the line is full. */
function endedEarly(line: string, columns: number): string {
  if (line.length < columns) return `${line}…`;
  return line.includes(' ') ? line.replace(/\S+$/, '…') : `${line.slice(0, -1)}…`;
}
