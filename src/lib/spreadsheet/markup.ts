/** Finds the elements of a table in XML or HTML, where no element is inside another of its name. */

export interface MarkupElement {
  readonly attributes: string;
  readonly content: string;
}

/** @param name a pattern for the element's name, without a namespace prefix. */
export function elementsIn(markup: string, name: string): MarkupElement[] {
  const tags = new RegExp(`<(/?)(?:\\w+:)?(?:${name})(?=[\\s/>])([^<>]*)>`, 'gi');
  const found = [...markup.matchAll(tags)];
  return found.flatMap(({ 0: tag, 1: slash, 2: attributes = '', index }, i) => {
    const start = index + tag.length;
    const end = attributes.endsWith('/') ? start : found[i + 1]?.index;
    return slash ? [] : { attributes, content: markup.slice(start, end) };
  });
}

const entities = new Map(
  Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' }),
);

/** Returns the text of some markup, without its tags. */
export const textIn = (markup: string): string =>
  markup
    .replaceAll(/<[^<>]*>/g, '')
    .replaceAll(/&(?:#(\d{1,6}|x[\da-f]{1,5})|(\w+));/gi, (whole, code?: string, name?: string) =>
      code ? String.fromCodePoint(Number(`0${code}`)) : (entities.get(name ?? '') ?? whole),
    );
