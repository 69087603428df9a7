/** Finds the stylesheets and images that a page's HTML refers to. */
import type { Subresource } from './record.ts';

/** Comments and scripts are not searched for tags. */
const commentsAndScripts = /<!--[\s\S]*?-->|<script\b[\s\S]*?<\/script>/gi;
const tags = /<(img|link)\b((?:[^"'>]|"[^"]*"|'[^']*'){0,4000})>/gi;

export function findSubresources(html: string): readonly Pick<Subresource, 'kind' | 'reference'>[] {
  const wanted = new Map<string, Pick<Subresource, 'kind' | 'reference'>>();
  for (const [, tag = '', attributes = ''] of html
    .replaceAll(commentsAndScripts, '')
    .matchAll(tags)) {
    const isImage = tag.toLowerCase() === 'img';
    if (!isImage && !/\bstylesheet\b/i.test(attribute(attributes, 'rel'))) continue;
    const reference = attribute(attributes, isImage ? 'src' : 'href');
    if (reference === '' || /^data:/i.test(reference)) continue;
    wanted.set(reference, { kind: isImage ? 'image' : 'style', reference });
  }
  return [...wanted.values()];
}

/** Returns an attribute's value, or an empty string if it is missing. */
function attribute(attributes: string, name: string): string {
  const found = new RegExp(
    `(?:^|\\s)${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s"'>]+))`,
    'i',
  ).exec(attributes);
  return (found?.[1] ?? found?.[2] ?? found?.[3] ?? '').replaceAll('&amp;', '&').trim();
}
