/**
 * Draws a Pod's labels as flags on its top edge. A label has the same hue everywhere on the page.
 */
import type { PodGlyph } from '../frame.ts';
import { type Point, round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { MONO_11, truncateEnd, truncateMiddle, flagsOf, isSystem } from '../text.ts';

export const labels: Layer = {
  name: 'labels',
  draw(root, frame) {
    const shown = frame.pods.filter(
      ({ size, pod, box }) => size !== 'quiet' && box.height > 14 && !isSystem(pod.namespace),
    );
    const flagged = shown.filter(({ pod }) => flagsOf(pod.labels).length > 0);
    joinGlyphs(root, 'flags', flagged, drawFlags);
    const versioned = shown.filter(({ version }) => version !== undefined);
    joinGlyphs(root, 'version', versioned, drawVersion);
  },
};

/** Places a Pod's version: at the left of the rim, or instead of the name in a small capsule. */
function versionPlate({ box, size, version }: PodGlyph): Point & { text: string; width: number } {
  const text = truncateEnd(version?.text ?? '', box.width - 20);
  const width = text.length * MONO_11 + 10;
  if (size === 'small') return { text, width, x: (box.width - width) / 2, y: box.height / 2 - 7 };
  return { text, width, x: size === 'large' ? 16 : 8, y: -8 };
}

function drawVersion(g: SVGGElement, glyph: PodGlyph): void {
  const { box, version } = glyph;
  const { text, width, x, y } = versionPlate(glyph);
  setAttrs(g, {
    transform: `translate(${round(box.x + x)},${round(box.y + y)})`,
    'data-new': version?.isNew === true ? '' : undefined,
  });
  setAttrs(childOf(g, 'rect', 'plate'), { width: round(width), height: 14, rx: 4 });
  const element = childOf(g, 'text', 'text');
  setAttrs(element, { x: 5, y: 10.8 });
  setText(element, text);
}

/** The width of a flag that shows only its colour. */
const BLANK = 10;
/** A flag is left blank rather than cut to fewer characters than this. */
const READABLE = 7;

/** Draws a Pod's labels from the right of its rim: with their text as far as there is room. */
function drawFlags(g: SVGGElement, glyph: PodGlyph): void {
  const { box, size, pod } = glyph;
  setAttrs(g, { transform: `translate(${round(box.x)},${round(box.y)})`, 'data-look': pod.look });
  const version = glyph.version === undefined || size === 'small' ? undefined : versionPlate(glyph);
  const left = version === undefined ? 8 : version.x + version.width + 2;
  let right = box.width - (size === 'large' ? 16 : 10);
  const wanted: Flag[] = [];
  for (const { text: whole, hue } of flagsOf(pod.labels).slice(0, 2)) {
    const room = size === 'small' ? 0 : right - left - 12;
    // Only the first label is worth cutting.
    const least = wanted.length === 0 ? Math.min(READABLE, whole.length) : whole.length;
    const text = room >= least * MONO_11 ? truncateMiddle(whole, room) : '';
    const width = text === '' ? BLANK : text.length * MONO_11 + 12;
    if (wanted.length > 0 && right - width < left) break;
    wanted.push({ text, hue, width, x: right - width });
    right -= width + 4;
  }
  while (g.children.length > wanted.length) g.lastElementChild?.remove();
  wanted.forEach((flag, index) => drawFlag(flagAt(g, index), flag, flag.text === '' ? 6 : 14));
}

interface Flag {
  readonly x: number;
  readonly width: number;
  readonly text: string;
  readonly hue: number;
}

function flagAt(g: SVGGElement, index: number): Element {
  const known = g.children[index];
  if (known !== undefined) return known;
  const made = document.createElementNS(g.namespaceURI, 'g');
  made.setAttribute('class', 'flag');
  g.append(made);
  return made;
}

function drawFlag(g: Element, flag: Flag, height: number): void {
  setAttrs(g, {
    transform: `translate(${round(flag.x)},${round(-height / 2 - 1)})`,
    'data-hue': flag.hue,
  });
  const w = round(flag.width);
  const notch = height / 3;
  setAttrs(childOf(g, 'path', 'cloth'), {
    d: `M0 0H${w}L${round(w - notch)} ${height / 2}L${w} ${height}H0Z`,
  });
  const text = childOf(g, 'text', 'pair');
  setAttrs(text, { x: 4, y: 10.5 });
  setText(text, flag.text);
}
