/** Draws a Pod as a capsule. Its state is shown by shape and text as well as by colour. */
import { partOf, type PodGlyph, type PodPart } from '../frame.ts';
import { type Box, round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { KIND_WIDTH, LARGE_TEXT, nameWidth, splitName, statusTexts } from '../pod-face.ts';
import { ringWidthOf } from './rings.ts';
import { truncateMiddle, isSystem, stemOf, suffixOf, textWidth } from '../text.ts';

export const pods: Layer = {
  name: 'pods',
  draw: (root, frame) => joinGlyphs(root, 'pod', frame.pods, drawPod),
};

function drawPod(g: SVGGElement, glyph: PodGlyph): void {
  const { box, size, pod } = glyph;
  if (
    g.getAttribute('data-size') !== size ||
    g.hasAttribute('data-versioned') !== !!pod.versionColour
  )
    g.replaceChildren();
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-size': size,
    'data-look': pod.look,
    'data-versioned': pod.versionColour && '',
  });
  const radius = round(
    Math.min(box.height / 2, size === 'large' ? 18 : (partOf(glyph, 'name')?.x ?? 16) + 3),
  );
  const shape = { width: round(box.width), height: round(box.height), rx: radius };
  setAttrs(childOf(g, 'rect', 'body'), shape);
  if (pod.versionColour) {
    const tint = childOf(g, 'rect', 'tint');
    setAttrs(tint, tintOf(box, radius));
    tint.style.color = pod.versionColour;
  }
  setAttrs(childOf(g, 'rect', 'rim'), shape);
  if (size === 'quiet') return;
  drawStateShape(g, glyph, radius);
  drawTexts(g, glyph);
}

/** Returns the attributes of the rectangle inside a Pod's rim that has its version's colour. */
export const tintOf = ({ width, height }: Box, radius: number): Record<string, number> => ({
  x: 2,
  y: 2,
  width: round(Math.max(0, width - 4)),
  height: round(Math.max(0, height - 4)),
  rx: round(Math.max(0, radius - 2)),
});

/** Draws the shape that marks a state: a crack for a failure, a double outline for success. */
function drawStateShape(g: SVGGElement, { box, pod }: PodGlyph, radius: number): void {
  const form = childOf(g, 'path', 'form');
  const [w, h] = [box.width, box.height];
  if (pod.look === 'backoff' || pod.look === 'failed') {
    // The crack runs across the left end, clear of the name and the status.
    const [x, swing] = [radius * 0.38, radius * 0.14];
    const top = radius * 0.19;
    const points = [0, -1, 1, -1, 1, 0].map(
      (side, index) => `${round(x + side * swing)} ${round(top + (index * (h - 2 * top)) / 5)}`,
    );
    const crack = `M${points.join('L')}`;
    setAttrs(form, {
      d: pod.look === 'failed' ? `${crack}M${round(w)} ${round(h / 2)}l-5 -3` : crack,
    });
  } else if (pod.look === 'succeeded' && h > 12) {
    const r = round(Math.max(1, radius - 2));
    const corner = (x: number, y: number): string => `a${r} ${r} 0 0 1 ${round(x)} ${round(y)}`;
    const [across, down] = [round(w - 4 - 2 * r), round(h - 4 - 2 * r)];
    setAttrs(form, {
      d:
        `M${round(r + 2)} 2h${across}${corner(r, r)}v${down}${corner(-r, r)}` +
        `h${-across}${corner(-r, -r)}v${-down}${corner(r, -r)}z`,
    });
  } else setAttrs(form, { d: undefined });
}

function drawTexts(g: SVGGElement, glyph: PodGlyph): void {
  const { box, pod } = glyph;
  const [title, status, address] = (['name', 'status', 'ip'] as const).map((kind) =>
    partOf(glyph, kind),
  );
  if (title === undefined || status === undefined) {
    const name = childOf(g, 'text', 'name');
    const font = Math.min(11, box.height * 0.55);
    setAttrs(name, { x: round(box.width / 2), y: round(box.height / 2 + font * 0.36) });
    setAttrs(name, { style: font < 11 ? `font-size:${round(font)}px` : undefined });
    const text = isSystem(pod.namespace) ? stemOf(pod) : suffixOf(pod);
    const isCovered = glyph.version !== undefined && box.height > 14;
    setText(name, isCovered ? '' : truncateMiddle(text, box.width - 8, font * 0.605));
    return;
  }
  drawName(g, glyph, title);
  const room = status.width - ringWidthOf(glyph);
  const [whole, short] = statusTexts(pod);
  const isFirst = status.x === title.x;
  const word = childOf(g, 'text', 'status');
  setAttrs(word, {
    x: round(status.x + (isFirst ? 0 : room)),
    y: round(status.y + 4),
    'text-anchor': isFirst ? 'start' : 'end',
  });
  const signed = pod.cpuSign && glyph.size !== 'large' ? [`${whole} · ${pod.cpuSign}`] : [];
  setText(word, [...signed, whole].find((text) => textWidth(text) <= room) ?? short);
  if (address === undefined) return;
  const ip = childOf(g, 'text', 'ip');
  setAttrs(ip, { x: round(address.x + address.width), y: round(address.y + 4) });
  setText(ip, address.text);
}

/** Writes a Pod's name. Spare width goes to the word Pod first, and then to the hash. */
function drawName(g: SVGGElement, { pod, size }: PodGlyph, { x, y, width, text }: PodPart): void {
  const fits = (name: string): boolean =>
    KIND_WIDTH + nameWidth(pod, name) * (size === 'large' ? LARGE_TEXT : 1) <= width + 0.01;
  const kind = childOf(g, 'text', 'kind');
  setAttrs(kind, { x, y: round(y + 4) });
  setText(kind, fits(text) ? 'Pod' : '');
  const name = childOf(g, 'text', 'name');
  setAttrs(name, { x: x + (fits(text) ? KIND_WIDTH : 0), y: round(y + 4) });
  const [stem, suffix] = splitName(pod, size === 'large' && fits(pod.name) ? pod.name : text);
  setText(childOf(name, 'tspan', 'stem'), stem);
  setText(childOf(name, 'tspan', 'suffix'), suffix);
}
