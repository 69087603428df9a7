/** Draws a Pod as a capsule. Its state is shown by shape and text as well as by colour. */
import type { PodGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { showsContainers } from './containers.ts';
import { hasRing } from './rings.ts';
import {
  MONO_11,
  truncateEnd,
  truncateMiddle,
  firstFitting,
  isSystem,
  stemOf,
  suffixOf,
} from '../text.ts';

export const pods: Layer = {
  name: 'pods',
  draw: (root, frame) => joinGlyphs(root, 'pod', frame.pods, drawPod),
};

function drawPod(g: SVGGElement, glyph: PodGlyph): void {
  const { box, size, pod } = glyph;
  if (g.getAttribute('data-size') !== size) g.replaceChildren();
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-size': size,
    'data-look': pod.look,
  });
  const radius = round(Math.min(box.height / 2, size === 'large' ? 24 : 19));
  const shape = { width: round(box.width), height: round(box.height), rx: radius };
  setAttrs(childOf(g, 'rect', 'body'), shape);
  setAttrs(childOf(g, 'rect', 'rim'), shape);
  if (size === 'quiet') return;
  drawStateShape(g, glyph, radius);
  drawTexts(g, glyph);
}

/** Draws the shape that marks a state: a crack for a failure, a double outline for success. */
function drawStateShape(g: SVGGElement, { box, pod }: PodGlyph, radius: number): void {
  const form = childOf(g, 'path', 'form');
  const [w, h] = [box.width, box.height];
  if (pod.look === 'backoff' || pod.look === 'failed') {
    // The crack runs across the left end, clear of the name and the status.
    const [x, swing] = [radius * 0.42, radius * 0.16];
    const top = radius * 0.19;
    const points = [0, -1, 1, -1, 1, 0].map(
      (side, index) => `${round(x + side * swing)} ${round(top + (index * (h - 2 * top)) / 5)}`,
    );
    const crack = `M${points.join('L')}`;
    setAttrs(form, {
      d: pod.look === 'failed' ? `${crack}M${round(w)} ${round(h / 2)}l-7 -3` : crack,
    });
  } else if (pod.look === 'succeeded' && h > 12) {
    const r = round(Math.max(1, radius - 4));
    const corner = (x: number, y: number): string => `a${r} ${r} 0 0 1 ${round(x)} ${round(y)}`;
    const [across, down] = [round(w - 8 - 2 * r), round(h - 8 - 2 * r)];
    setAttrs(form, {
      d:
        `M${round(r + 4)} 4h${across}${corner(r, r)}v${down}${corner(-r, r)}` +
        `h${-across}${corner(-r, -r)}v${-down}${corner(r, -r)}z`,
    });
  } else setAttrs(form, { d: undefined });
}

/** The font size of a large capsule, relative to 11 px. */
const LARGE = 12.5 / 11;
/** The room for the word Pod before a name. */
const KIND_WIDTH = 25;

function drawTexts(g: SVGGElement, glyph: PodGlyph): void {
  const { box, size, pod } = glyph;
  const name = childOf(g, 'text', 'name');
  if (size === 'small') {
    const font = Math.min(11, box.height * 0.52);
    setAttrs(name, { x: round(box.width / 2), y: round(box.height / 2 + font * 0.36) });
    setAttrs(name, { style: font < 11 ? `font-size:${round(font)}px` : undefined });
    const text = isSystem(pod.namespace) ? stemOf(pod) : suffixOf(pod);
    const isCovered = glyph.version !== undefined && box.height > 14;
    setText(name, isCovered ? '' : truncateMiddle(text, box.width - 8, font * 0.605));
    return;
  }
  const isLarge = size === 'large';
  const ringRoom = !isLarge && hasRing(glyph) ? 24 : 0;
  const rowRoom = box.width - (isLarge ? 34 : 24) - ringRoom;
  // The word Pod may shorten the middle of a generated name, but not its start or its end.
  const needed = Math.min(pod.name.length, suffixOf(pod).length + 8) * MONO_11;
  const indent = rowRoom - KIND_WIDTH >= needed * (isLarge ? LARGE : 1) ? KIND_WIDTH : 0;
  const [x, y] = isLarge ? [18, 19] : [13, 16];
  const kind = childOf(g, 'text', 'kind');
  setAttrs(kind, { x, y });
  setText(kind, indent > 0 ? 'Pod' : '');
  setAttrs(name, { x: x + indent, y });
  const nameRoom = rowRoom - indent;
  // For a system Pod, the generated suffix matters less than the base name.
  if (!isLarge && isSystem(pod.namespace))
    writeName(name, truncateEnd(stemOf(pod), nameRoom), '', nameRoom);
  else writeName(name, pod.name, suffixOf(pod), nameRoom / (isLarge ? LARGE : 1));
  const status = childOf(g, 'text', 'status');
  setAttrs(status, { x: isLarge ? 18 : 13, y: isLarge ? 51 : 30 });
  const room = box.width - (isLarge ? 36 : 26) - (hasRing(glyph) ? 24 : 0);
  const insides = isLarge || !showsContainers(glyph) ? 0 : pod.containers.length * 12 + 12;
  setText(
    status,
    firstFitting(statusVariants(statusOf(glyph)), (room - insides) / (isLarge ? LARGE : 1)),
  );
  if (!isLarge) return;
  const ip = childOf(g, 'text', 'ip');
  setAttrs(ip, { x: round(box.width / 2), y: round(box.height + 4) });
  const address = pod.ip ?? '';
  setText(ip, address);
  const knock = childOf(g, 'rect', 'knock');
  const width = address.length * MONO_11 + 10;
  setAttrs(knock, {
    x: round((box.width - width) / 2),
    y: round(box.height - 7),
    width: address === '' ? 0 : round(width),
    height: 14,
    rx: 5,
  });
  if (knock.nextSibling !== ip) g.insertBefore(knock, ip);
}

/** Short forms of Kubernetes' longest statuses. */
const SHORT: Readonly<Record<string, string>> = {
  ContainerCreating: 'Creating',
  CrashLoopBackOff: 'CrashLoop',
  ImagePullBackOff: 'ImagePull',
};
const statusVariants = (status: string): string[] => [status, SHORT[status] ?? status];

/** Returns the status text. A running Pod that is not ready shows `Running 0/1`. */
function statusOf({ pod }: PodGlyph): string {
  if (pod.look === 'running') return `${pod.status} ${pod.ready}`;
  return pod.look === 'ready' ? 'Ready' : pod.status;
}

/** Writes a Pod's name with the generated suffix emphasized, since that distinguishes siblings. */
function writeName(element: SVGElement, whole: string, suffix: string, width: number): void {
  const stem = whole.slice(0, whole.length - suffix.length);
  const room = width - suffix.length * MONO_11;
  const shown = stem === '' || room < 2 * MONO_11 ? '' : truncateMiddle(stem, room);
  const text = `${shown}${suffix}`;
  if (element.textContent === text) return;
  element.replaceChildren();
  const dim = document.createElementNS(element.namespaceURI, 'tspan');
  dim.setAttribute('class', 'stem');
  dim.textContent = shown;
  const bright = document.createElementNS(element.namespaceURI, 'tspan');
  bright.textContent = truncateMiddle(suffix, width);
  element.append(dim, bright);
}
