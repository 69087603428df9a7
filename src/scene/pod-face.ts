/**
 * Lays out the inside of a Pod's capsule. Its name, status and labels flow into rows like words, so
 * a capsule can be wide and low or narrow and tall, and no text is ever on top of another.
 */
import type { PodView } from '../worker/protocol.ts';
import type { PodPart, PodVersion } from './frame.ts';
import type { SceneModel } from './model.ts';
import {
  flagsOf,
  hasStandIn,
  hueOf,
  isAddOn,
  isSystem,
  MONO_11,
  shortPodName,
  suffixOf,
  textWidth,
  truncateEnd,
  truncateMiddle,
} from './text.ts';

/** How much a capsule shows, and its spacing. */
export interface PodForm {
  readonly size: 'large' | 'medium';
  /** Whether it keeps room for a longer status and a ring, and shows labels that no selector uses. */
  readonly isRoomy: boolean;
  readonly maxLabels: number;
  readonly row: number;
  readonly padX: number;
  readonly padY: number;
  readonly gapX: number;
  readonly gapY: number;
}

const ROOMY = { isRoomy: true, maxLabels: 6, gapX: 12 };
export const LARGE: PodForm = { ...ROOMY, size: 'large', row: 18, padX: 13, padY: 5, gapY: 7 };
export const MEDIUM: PodForm = { ...ROOMY, size: 'medium', row: 15, padX: 10, padY: 3.5, gapY: 5 };
export const DENSE: PodForm = {
  ...MEDIUM,
  isRoomy: false,
  row: 14,
  padX: 6,
  padY: 2,
  gapX: 6,
  gapY: 3,
};
export const TWO_LABELS: PodForm = { ...DENSE, maxLabels: 2 };
export const UNLABELLED: PodForm = { ...DENSE, maxLabels: 0 };

/** A part before it has a position. */
export interface Piece extends Omit<PodPart, 'x' | 'y'> {
  readonly startsRow?: boolean;
}

/** The pieces of a capsule, and its least width with one row, two rows, and so on. */
export interface Face {
  readonly pieces: readonly Piece[];
  readonly widths: readonly number[];
}

export type FaceOf = (pod: PodView, form: PodForm) => Face;

/** The font size of a large capsule's name, relative to 11 px. */
export const LARGE_TEXT = 12.5 / 11;
/** The room for the word Pod before a name. */
export const KIND_WIDTH = 25;
export const RING_WIDTH = { large: 24, medium: 16 };
export const MAX_ROWS = 6;
const GAP = 3;
/** Labels that no selector uses fill a Pod's labels up to this number. */
const USUAL_LABELS = 3;
const MAX_LABEL_LETTERS = 40;

/** Short forms of Kubernetes' longest statuses. */
const SHORT: Readonly<Record<string, string>> = {
  ContainerCreating: 'Creating',
  CrashLoopBackOff: 'CrashLoop',
  ImagePullBackOff: 'ImagePull',
  CreateContainerConfigError: 'ConfigError',
};

/** Returns a Pod's status in full and in short. One that runs but is not ready has `Running 0/1`. */
export function statusTexts({ look, status, ready }: PodView): [whole: string, short: string] {
  const text = look === 'running' ? `${status} ${ready}` : look === 'ready' ? 'Ready' : status;
  return [text, SHORT[text] ?? text];
}

/** Splits a form of a Pod's name before its random suffix, which is drawn in a monospace font. */
export function splitName(pod: PodView, name: string): [stem: string, suffix: string] {
  const suffix = suffixOf(pod);
  return suffix === pod.name ? [name, ''] : [name.slice(0, -suffix.length), suffix];
}

/** Returns the width of a form of a Pod's name at 11 px. It is the same for all siblings. */
export function nameWidth(pod: PodView, name: string): number {
  const [stem, suffix] = splitName(pod, name);
  return textWidth(stem) + suffix.length * MONO_11;
}

/** Returns the containers that a capsule shows: all but the init containers that have finished. */
export const shownContainers = ({ containers }: PodView): PodView['containers'] =>
  containers.filter(({ isInit, look }) => !isInit || look !== 'succeeded');

export const containerText = ({ name, restarts }: PodView['containers'][number]): string =>
  truncateMiddle(name, 16, 1) + (restarts > 0 ? ` ↻${restarts}` : '');

/** The faces of each Pod, with all else that they depend on. A changed Pod is a new object. */
const measured = new WeakMap<
  PodView,
  { context: string; version?: string | undefined; faces: Map<PodForm, Face> }
>();

/** Returns a function that measures the Pods of a model. An unchanged Pod is measured once per form. */
export function podFaces(
  model: SceneModel,
  versions: ReadonlyMap<string, PodVersion>,
  standIn: string,
): FaceOf {
  const selectorKeys = new Set<string>();
  for (const objects of [model.services, model.owners, model.cards]) {
    for (const { namespace, selector = {} } of objects.values())
      for (const key of Object.keys(selector)) selectorKeys.add(`${namespace} ${key}`);
  }
  const context = [standIn, ...selectorKeys].join();
  return (pod, form) => {
    const version = versions.get(pod.owner ?? '');
    let known = measured.get(pod);
    if (known?.context !== context || known.version !== version?.text)
      measured.set(pod, (known = { context, version: version?.text, faces: new Map() }));
    let face = known.faces.get(form);
    if (face === undefined) {
      const tags = [...labelPieces(pod, form, selectorKeys), ...versionPieces(version)];
      const pieces = piecesOf(pod, form, tags, standIn);
      face = { pieces, widths: leastWidths(pieces).map((width) => width + 2 * form.padX) };
      known.faces.set(form, face);
    }
    return face;
  };
}

/** Returns the labels to show. Selectors count by key, so that a label stays when its value changes. */
function labelPieces(
  { namespace, labels }: PodView,
  form: PodForm,
  selectorKeys: ReadonlySet<string>,
): Piece[] {
  if (isSystem(namespace) || isAddOn(namespace)) return [];
  const used = Object.entries(labels)
    .filter(([key]) => selectorKeys.has(`${namespace} ${key}`) && !/-hash$|-uid$/.test(key))
    .map(([key, value]) => ({ text: `${key}=${value}`, hue: hueOf(key, value) }));
  const others = flagsOf(labels).filter(({ text }) => !used.some((each) => each.text === text));
  const count = Math.min(form.maxLabels, Math.max(used.length, form.isRoomy ? USUAL_LABELS : 1));
  return [...used, ...others].slice(0, count).map(({ text: whole, hue }) => {
    const text = truncateMiddle(whole.replace(/^.*\//, '…/'), MAX_LABEL_LETTERS, 1);
    return {
      kind: 'label',
      text,
      hue,
      pair: whole,
      width: textWidth(text) + (form.isRoomy ? 9 : 4),
    };
  });
}

function versionPieces(version: PodVersion | undefined): Piece[] {
  if (version === undefined) return [];
  const text = truncateEnd(version.text, 14, 1);
  return [{ kind: 'version', text, width: textWidth(text) + 8 }];
}

/** Returns the room for the status. A roomy capsule keeps its size while the status changes. */
function statusWidth(pod: PodView, { isRoomy, size }: PodForm): number {
  const [whole, short] = statusTexts(pod);
  if (!isRoomy) return textWidth(short) + 2;
  const isFailing = pod.look === 'backoff' || pod.containers.some(({ restarts }) => restarts > 1);
  const texts = isFailing ? [whole, 'CrashLoopBackOff'] : [short, 'Running 0/1', 'Terminating'];
  return Math.max(...texts.map(textWidth)) + RING_WIDTH[size] + 2;
}

function piecesOf(pod: PodView, form: PodForm, tags: readonly Piece[], standIn: string): Piece[] {
  const text = shortPodName(pod.name);
  const name: Piece = { kind: 'name', text, width: nameWidth(pod, text) };
  const status: Piece = {
    kind: 'status',
    text: statusTexts(pod)[1],
    width: statusWidth(pod, form),
  };
  const sign = form.isRoomy ? standIn : '';
  const signs: Piece[] = hasStandIn(pod)
    ? [{ kind: 'stand-in', text: sign, width: textWidth(sign) + 10 }]
    : [];
  if (form.size === 'medium') return [name, status, ...tags, ...signs];
  const width = shownContainers(pod).reduce(
    (sum, each) => sum + 22 + textWidth(containerText(each)),
    16,
  );
  const ip = pod.ip ?? '';
  const address: Piece = { kind: 'ip', text: ip, width: Math.max(11, ip.length) * MONO_11 };
  return [
    { ...name, width: KIND_WIDTH + name.width * LARGE_TEXT },
    { kind: 'containers', text: '', width, startsRow: true },
    status,
    ...[...tags, ...signs, address].map((each, index) => ({ ...each, startsRow: index === 0 })),
  ];
}

const spanOf = (pieces: readonly Piece[]): number =>
  pieces.reduce((sum, { width }) => sum + width + GAP, -GAP);

function wrap(pieces: readonly Piece[], width: number): Piece[][] {
  const rows: Piece[][] = [];
  let used = Infinity;
  for (const piece of pieces) {
    used += GAP + piece.width;
    if (piece.startsRow === true || used > width + 0.01) {
      rows.push([]);
      used = piece.width;
    }
    rows.at(-1)?.push(piece);
  }
  return rows;
}

/** Returns the least width for each number of rows. It is infinite where the rows are too few. */
function leastWidths(pieces: readonly Piece[]): number[] {
  const widths = Array<number>(MAX_ROWS).fill(Infinity);
  const widest = Math.max(...pieces.map(({ width }) => width));
  for (let limit = spanOf(pieces); limit >= widest - 0.01;) {
    const rows = wrap(pieces, limit);
    const width = Math.max(...rows.map(spanOf));
    widths.fill(width, rows.length - 1);
    if (width <= widest + 0.01) break;
    limit = Math.max(widest, width - 0.1);
  }
  return widths;
}

/** Breaks pieces into at most `count` rows. If it can, it starts a row with the labels. */
function rowsOf(pieces: readonly Piece[], width: number, count: number): Piece[][] {
  const first = pieces.find(({ kind }) => kind === 'label');
  const tidy = wrap(
    pieces.map((each) => (each === first ? { ...each, startsRow: true } : each)),
    width,
  );
  return tidy.length <= count ? tidy : wrap(pieces, width);
}

/** Positions a Pod's pieces in a capsule of this width and number of rows. */
export function placeParts(
  pod: PodView,
  { pieces }: Face,
  form: PodForm,
  width: number,
  count: number,
): PodPart[] {
  const inner = width - 2 * form.padX;
  const rows = rowsOf(pieces, inner, count);
  const last = rows.at(-1) ?? [];
  const icons: Piece = {
    kind: 'containers',
    text: '',
    width: 14 + 12 * shownContainers(pod).length,
  };
  const hasIcons = form === MEDIUM && spanOf([...last, icons]) <= inner;
  if (hasIcons) last.push(icons);
  const top = form.padY + ((count - rows.length) * form.row) / 2;
  return rows.flatMap((row, index) => {
    // The name or else the status takes the spare width, which may let it be written in full.
    const growing = row.find(({ kind }) => kind === 'name' || kind === 'status');
    let x = form.padX;
    return row.map((piece) => {
      const own = piece.width + (piece === growing ? inner - spanOf(row) : 0);
      if (piece === icons || piece.kind === 'ip') x = form.padX + inner - own;
      const part = { ...piece, x, y: top + (index + 0.5) * form.row, width: own };
      x += own + GAP;
      return part;
    });
  });
}
