/** What a page wants beside its text: the stylesheets and images that its tags name. */
import type { Part } from './record.ts';

/** Comments and scripts hold no tags. */
const unread = /<!--[\s\S]*?-->|<script\b[\s\S]*?<\/script>/gi;
const tags = /<(img|link)\b((?:[^"'>]|"[^"]*"|'[^']*'){0,4000})>/gi;

export function partsOf(html: string): readonly Pick<Part, 'kind' | 'reference'>[] {
  const wanted = new Map<string, Pick<Part, 'kind' | 'reference'>>();
  for (const [, tag = '', attributes = ''] of html.replaceAll(unread, '').matchAll(tags)) {
    const isImage = tag.toLowerCase() === 'img';
    if (!isImage && !/\bstylesheet\b/i.test(attribute(attributes, 'rel'))) continue;
    const reference = attribute(attributes, isImage ? 'src' : 'href');
    if (reference === '' || /^data:/i.test(reference)) continue;
    wanted.set(reference, { kind: isImage ? 'image' : 'style', reference });
  }
  return [...wanted.values()];
}

/** An attribute's value; empty when it is not there. */
function attribute(attributes: string, name: string): string {
  const found = new RegExp(
    `(?:^|\\s)${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s"'>]+))`,
    'i',
  ).exec(attributes);
  return (found?.[1] ?? found?.[2] ?? found?.[3] ?? '').replaceAll('&amp;', '&').trim();
}
