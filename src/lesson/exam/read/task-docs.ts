/** Parses a task's links to the official documentation. */
import type { YamlPart } from '../../read/yaml-part.ts';
import type { DocLink } from '../exam.ts';

const maxLinks = 3;
/** The pages that kubernetes.io translates: all but the generated reference. */
const translatedPage = /^https:\/\/kubernetes\.io\/docs\/(?!reference\/generated\/)/;

export function readTaskDocs(part: YamlPart | undefined): DocLink[] {
  if (part === undefined) return [];
  const items = part.items();
  if (items.length === 0 || items.length > maxLinks)
    part.reportBreach(`docs needs 1 to ${maxLinks} links`);
  return items.map((item) => {
    const fields = item.fields(['url', 'en', 'zh']);
    const url = fields.url.text();
    if (!/^https:\/\/\S+$/.test(url)) fields.url.report('the url must start with https://');
    return {
      title: { en: fields.en.text(), zh: fields.zh.text() },
      url: { en: url, zh: url.replace(translatedPage, 'https://kubernetes.io/zh-cn/docs/') },
    };
  });
}
