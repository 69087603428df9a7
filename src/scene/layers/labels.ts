/** Draws a Pod's labels and its version. A label has the same hue everywhere on the page. */
import { partOf, type PodGlyph, type PodPart } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { textWidth, truncateEnd } from '../text.ts';

export const labels: Layer = {
  name: 'labels',
  draw(root, { pods }) {
    joinGlyphs(
      root,
      'flags',
      pods.filter((glyph) => partOf(glyph, 'label')),
      drawFlags,
    );
    const versioned = pods.filter(({ version, box }) => version !== undefined && box.height > 14);
    joinGlyphs(root, 'version', versioned, drawVersion);
  },
};

const HEIGHT = 13;

/** Places the version of a small capsule, which shows it instead of its name. */
function centredVersion({ box, version }: PodGlyph): PodPart {
  const text = truncateEnd(version?.text ?? '', box.width - 8);
  const width = textWidth(text) + 8;
  return { kind: 'version', text, width, x: (box.width - width) / 2, y: box.height / 2 };
}

function drawVersion(g: SVGGElement, glyph: PodGlyph): void {
  const { box, version } = glyph;
  const { text, width, x, y } = partOf(glyph, 'version') ?? centredVersion(glyph);
  setAttrs(g, {
    transform: `translate(${round(box.x + x)},${round(box.y + y - HEIGHT / 2)})`,
    'data-new': version?.isNew === true ? '' : undefined,
  });
  setAttrs(childOf(g, 'rect', 'plate'), { width: round(width), height: HEIGHT, rx: 4 });
  const element = childOf(g, 'text', 'text');
  setAttrs(element, { x: round(width / 2), y: 10.4 });
  setText(element, text);
}

function drawFlags(g: SVGGElement, { box, pod, parts = [] }: PodGlyph): void {
  setAttrs(g, { transform: `translate(${round(box.x)},${round(box.y)})`, 'data-look': pod.look });
  const flags = parts.filter(({ kind }) => kind === 'label');
  while (g.children.length > flags.length) g.lastElementChild?.remove();
  flags.forEach((flag, index) => drawFlag(flagAt(g, index), flag));
}

function flagAt(g: SVGGElement, index: number): Element {
  const known = g.children[index];
  if (known !== undefined) return known;
  const made = document.createElementNS(g.namespaceURI, 'g');
  made.setAttribute('class', 'flag');
  g.append(made);
  return made;
}

function drawFlag(g: Element, { x, y, width, text, hue, pair }: PodPart): void {
  setAttrs(g, {
    transform: `translate(${round(x)},${round(y - HEIGHT / 2)})`,
    'data-hue': hue,
    'data-label': pair,
  });
  setAttrs(childOf(g, 'rect', 'cloth'), { width: round(width), height: HEIGHT, rx: 3.5 });
  const element = childOf(g, 'text', 'pair');
  setAttrs(element, { x: round(width / 2), y: 9.9 });
  setText(element, text);
}
