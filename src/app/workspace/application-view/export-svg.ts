/** Turns the picture into a file that needs no style sheet, for slide and drawing programs. */

const PAINT = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-opacity',
  'stroke-width',
  'stroke-dasharray',
];
const TEXT = ['fill', 'font-size', 'font-weight'];
const LEGEND_INDENT = 12;
const FONTS = {
  mono: "'JetBrains Mono', Menlo, Consolas, 'DejaVu Sans Mono', monospace",
  sans: 'Inter, Arial, Helvetica, sans-serif',
};

/** Returns a copy that has its styles as attributes, and lacks what only serves the pointer. */
function standaloneCopy(svg: SVGSVGElement): SVGSVGElement {
  for (const animation of svg.getAnimations({ subtree: true })) animation.finish();
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll('rect, path, circle, text');
  svg.querySelectorAll('rect, path, circle, text').forEach((original, index) => {
    const style = getComputedStyle(original);
    const element = copies[index] as Element;
    const isText = original.tagName === 'text';
    for (const name of isText ? TEXT : PAINT)
      element.setAttribute(name, style.getPropertyValue(name).replaceAll('px', ''));
    if (isText)
      element.setAttribute(
        'font-family',
        style.fontFamily.includes('monospace') ? FONTS.mono : FONTS.sans,
      );
  });
  for (const element of copy.querySelectorAll('.highlights, .target')) element.remove();
  for (const element of [copy, ...copy.querySelectorAll('*')])
    for (const name of element.getAttributeNames())
      if (/^(class|style|data-|aria-)/.test(name)) element.removeAttribute(name);
  return copy;
}

/** Returns a standalone SVG document in the current theme, with the legend below the picture. */
export function exportSvg(
  svg: SVGSVGElement,
  legend: SVGSVGElement | null,
  title: string,
  description: string,
): string {
  const copy = standaloneCopy(svg);
  if (legend) {
    const [width, height] = [svg.width.baseVal.value, svg.height.baseVal.value];
    const below = copy.appendChild(standaloneCopy(legend));
    below.setAttribute('x', `${LEGEND_INDENT}`);
    below.setAttribute('y', `${height}`);
    copy.setAttribute('width', `${Math.max(width, LEGEND_INDENT + legend.width.baseVal.value)}`);
    copy.setAttribute('height', `${height + legend.height.baseVal.value}`);
  }
  const create = (tag: string, textContent = ''): Element =>
    Object.assign(document.createElementNS(svg.namespaceURI, tag), { textContent });
  const background = create('rect');
  background.setAttribute('width', '100%');
  background.setAttribute('height', '100%');
  background.setAttribute('fill', getComputedStyle(svg).getPropertyValue('--paper').trim());
  copy.prepend(create('title', title), create('desc', description), background);
  // XML forbids most control characters, and a user's text may have some.
  return new XMLSerializer()
    .serializeToString(copy)
    .replaceAll(/<!---->|[\0-\x08\v\f\x0e-\x1f]/g, '');
}
