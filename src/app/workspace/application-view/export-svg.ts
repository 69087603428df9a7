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
const FONTS = {
  mono: "'JetBrains Mono', Menlo, Consolas, 'DejaVu Sans Mono', monospace",
  sans: 'Inter, Arial, Helvetica, sans-serif',
};

/** Returns a standalone SVG document in the current theme, without the highlights. */
export function exportSvg(svg: SVGSVGElement, title: string, description: string): string {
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
  copy.querySelector('.highlights')?.remove();
  for (const element of [copy, ...copy.querySelectorAll('*')])
    for (const name of element.getAttributeNames())
      if (/^(class|style|data-|aria-)/.test(name)) element.removeAttribute(name);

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
