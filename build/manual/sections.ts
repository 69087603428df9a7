/** Divides a page into the sections that links and search results lead to. */
import GithubSlugger from 'github-slugger';
import { programAnchor } from '../../src/app/route/manual.ts';
import { plainText, type Source } from './sources.ts';

export interface Section {
  /** The index and the HTML tag of its first token. */
  readonly start: number;
  readonly tag: string;
  readonly title: string;
  /** The first anchor is the same in every language. */
  readonly anchors: readonly string[];
  text: string;
}

/** @param original the English page, whose anchors a translation gets besides its own. */
export function sectionsOf({ file, tokens }: Source, original?: Source): Section[] {
  const english = original ? sectionsOf(original) : [];
  const slugger = new GithubSlugger();
  const sections: Section[] = [];
  for (const [start, { type, tag, children, content }] of tokens.entries()) {
    const last = sections.at(-1);
    if (type === 'heading_open') {
      const title = plainText(tokens[start + 1]?.children);
      const anchors = new Set(english[sections.length]?.anchors).add(slugger.slug(title));
      sections.push({ start, tag, title, anchors: [...anchors], text: '' });
    } else if (type === 'list_item_open' && file === 'docs/settings.md') {
      // That page lists too many programs for headings.
      const title = /^\*\*(.+?)\*\*/.exec(tokens[start + 2]?.content ?? '')?.[1];
      if (title === undefined || title === last?.title) continue;
      const anchors = title.split(', ').map((name) => slugger.slug(programAnchor(name)));
      sections.push({ start, tag, title, anchors, text: '' });
    } else if (last && content !== '' && start > last.start + 1) {
      last.text += `${children ? plainText(children) : content} `;
    }
  }
  return sections;
}
