/** Fits text into a width and summarizes Pod states. It measures nothing in the DOM. */
import { isSystemNamespace, type DisplayState, type PodView } from '../worker/protocol.ts';
import { palette } from './palette.ts';

/** Width of a character in pixels at the sizes of the scene's style sheet. */
export const MONO_11 = 6.65;
export const SANS_11 = 6.1;

/** Estimates the width of text at 11 px. Thin letters count half, Chinese ones nearly double. */
export function sansWidth(text: string): number {
  const thin = text.match(/[filjt]/g)?.length ?? 0;
  const wide = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  return thin * 3.4 + wide * 11 + (text.length - thin - wide) * 6.3;
}

/** The widths of letters in the semibold sans-serif font at 11 px, where they are not about 6.9. */
const LETTER_WIDTHS = new Map(
  Object.entries({
    'ijlI ': 3,
    '.:,·': 3.6,
    'ft/': 4.2,
    r: 4.5,
    '1-': 5.2,
    sxzk: 6.3,
    acevy: 6.5,
    '=04689PRSB': 7.3,
    ACDGHKNOQTUVXY: 8.3,
    w: 9.3,
    'mM…W%↻': 10.5,
  }).flatMap(([letters, width]) => letters.split('').map((letter) => [letter, width] as const)),
);

/** Returns the width of semibold text at 11 px, exactly enough to size a box for it. */
export function textWidth(text: string): number {
  let width = 0;
  for (const letter of text) width += LETTER_WIDTHS.get(letter) ?? (letter > '~' ? 11 : 6.9);
  return width;
}

/** Shortens text in the middle, which keeps the distinguishing end of a generated name. */
export function truncateMiddle(text: string, width: number, character = MONO_11): string {
  const room = Math.max(3, Math.floor(width / character));
  if (text.length <= room) return text;
  const tail = Math.min(5, Math.floor(room / 2));
  return `${text.slice(0, room - tail - 1)}…${text.slice(-tail)}`;
}

/** Returns the first variant that fits, or else the last one, truncated. */
export const firstFitting = (variants: readonly string[], width: number): string =>
  variants.find((variant) => sansWidth(variant) <= width) ??
  truncateEnd(variants.at(-1) ?? '', width, SANS_11);

/** Shortens text at the end. */
export function truncateEnd(text: string, width: number, character = MONO_11): string {
  const room = Math.max(3, Math.floor(width / character));
  return text.length <= room ? text : `${text.slice(0, room - 1)}…`;
}

/** Returns the random suffix of a generated Pod name, or the whole of a name such as `web-0`. */
export function suffixOf({ name, owner }: PodView): string {
  return owner === undefined ? name : (/-(\w{5})$/.exec(name)?.[1] ?? name);
}

/** Matches a generated suffix. Kubernetes' alphabet has no vowels, so real words do not match. */
const GENERATED = /(-[bcdfghjklmnpqrstvwxz2456789]{6,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** Returns a Pod's name without the generated part: `coredns` for `coredns-674b8bbfcf-6hkz8`. */
export const stemOf = (pod: PodView): string =>
  pod.owner === undefined ? pod.name : pod.name.replace(GENERATED, '');

/** Shortens a request: `POST replicasets` for `POST /apis/apps/v1/namespaces/x/replicasets`. */
export function shortenRequest(what: string): string {
  return what.replace(/\/apis?\/(?:[a-z0-9.-]+\/)?v\d\w*\/(?:namespaces\/[^/ ]+\/)?(?=\S)/, '');
}

/** The severity of each state. A group lists and draws the most severe first. */
const SEVERITY: Readonly<Record<DisplayState, number>> = {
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

export const severityOf = (look: DisplayState): number => SEVERITY[look];

/** Summarizes the Pods that are not Ready, worst first: `2 CrashLoopBackOff · 1 Pending`. */
export function summarizeProblems(pods: readonly PodView[], notReady: string, kinds = 2): string {
  const counts = new Map<string, { count: number; worst: number }>();
  for (const pod of pods) {
    if (severityOf(pod.look) < 2) continue;
    const status = pod.look === 'running' ? notReady : pod.status;
    const entry = counts.get(status) ?? { count: 0, worst: severityOf(pod.look) };
    entry.count += 1;
    counts.set(status, entry);
  }
  const sorted = [...counts].sort((a, b) => b[1].worst - a[1].worst || b[1].count - a[1].count);
  const parts = sorted.slice(0, kinds).map(([status, { count }]) => `${count} ${status}`);
  if (sorted.length > kinds) parts.push('…');
  return parts.join(' · ');
}

/** Returns a label's hue, which is the same everywhere on the page. */
export const hueOf = (key: string, value: string): number => palette.hueOf(`${key}=${value}`);

export const isGeneratedLabel = (key: string): boolean =>
  /-hash$|-uid$|^pod-template-generation$|kubernetes\.io\//.test(key);

/** Returns the labels to draw as flags. Generated ones, such as hashes and uids, are left out. */
export function flagsOf(
  labels: Readonly<Record<string, string>>,
): readonly { readonly text: string; readonly hue: number }[] {
  return Object.entries(labels)
    .filter(([key]) => !isGeneratedLabel(key))
    .map(([key, value]) => ({ text: `${key}=${value}`, hue: hueOf(key, value) }));
}

export function matchesSelector(
  selector: Readonly<Record<string, string>>,
  labels: Readonly<Record<string, string>>,
): boolean {
  const pairs = Object.entries(selector);
  return pairs.length > 0 && pairs.every(([key, value]) => labels[key] === value);
}

/** Returns an object's name, prefixed with its namespace unless that is `default`. */
export const qualifiedName = (object: {
  readonly namespace: string;
  readonly name: string;
}): string =>
  /^(default)?$/.test(object.namespace) ? object.name : `${object.namespace}/${object.name}`;

export const hasStandIn = ({ containers }: PodView): boolean =>
  containers.some(({ isStandIn }) => isStandIn === true);

/** Whether a namespace is the cluster's own. The cluster view draws its Pods small. */
export const isSystem = isSystemNamespace;

/** Whether a namespace is an add-on's. Its objects give way to the user's own. */
export const isAddOn = (namespace: string): boolean =>
  /^(ingress-nginx|kubernetes-dashboard|envoy-gateway|nginx-gateway$|flux-system$)/.test(namespace);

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
      else lines.push(truncateEnd(piece, columns, 1));
    });
  }
  if (lines.length <= rows) return lines;
  return lines
    .slice(0, rows)
    .map((line, row) => (row < rows - 1 ? line : addEllipsis(line, columns)));
}

/** Ends a line with an ellipsis, which replaces its last word if the line is full. */
function addEllipsis(line: string, columns: number): string {
  if (line.length < columns) return `${line}…`;
  return line.includes(' ') ? line.replace(/\S+$/, '…') : `${line.slice(0, -1)}…`;
}

/** Returns a Pod's name without its template's hash: `redis-leader-…tt4tv`. */
export function shortPodName(name: string): string {
  const hash = GENERATED.exec(name)?.[1];
  return hash === undefined ? name : `${name.replace(GENERATED, '')}-…${name.slice(-5)}`;
}
