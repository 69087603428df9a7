/** Renders Markdown that is written for GitHub as the content of a page. */
import MarkdownIt, { type MarkdownIt as Library, type StateCore, type Token } from 'markdown-it';
import type { LessonLanguage } from '../../src/lib/languages.ts';
import type { Section } from './sections.ts';
import { type Source, targetOf } from './sources.ts';

export interface ManualPage {
  /** The reader's language. Without a translation, the source is English. */
  readonly language: LessonLanguage;
  readonly source: Source;
  readonly sections: readonly Section[];
}

export interface MarkdownContext {
  /** The pages by their path in the manual. */
  readonly pages: ReadonlyMap<string, ManualPage>;
  readonly sources: ReadonlyMap<string, Source>;
  /** Adds a picture to the manual, and returns its address. Returns undefined if it is missing. */
  readonly addPicture: (file: string) => string | undefined;
}

export function createMarkdown(context: MarkdownContext): Library {
  const library = new MarkdownIt();
  library.core.ruler.push('manual', (state) => {
    const page = context.pages.get(String(state.env['permalink']));
    if (!page) return;
    for (const { children } of state.tokens) rewriteAddresses(children ?? [], page, context);
    addAnchors(state, page);
  });
  const { rules } = library.renderer;
  const { escapeHtml } = library.utils;
  // A keyboard can only scroll what takes the focus.
  rules['table_open'] = () => '<div class="table" tabindex="0"><table>\n';
  rules['table_close'] = () => '</table></div>\n';
  rules['fence'] = rules['code_block'] = (tokens, index) =>
    `<pre tabindex="0"><code>${escapeHtml(tokens[index]?.content ?? '')}</code></pre>\n`;
  rules['image'] = (tokens, index, options, env, renderer) => {
    const address = escapeHtml(String(tokens[index]?.attrGet('src')));
    const alt = escapeHtml(
      renderer.renderInlineAsText(tokens[index]?.children ?? [], options, env),
    );
    return `<a href="${address}"><img src="${address}" alt="${alt}"></a>`;
  };
  return library;
}

function addAnchors(state: StateCore, { sections }: ManualPage): void {
  for (const { start, anchors } of sections) {
    const [id = '', ...others] = anchors;
    state.tokens[start]?.attrSet('id', id);
    const aliases = new state.Token('html_inline', '', 0);
    aliases.content = others.map((other) => `<span id="${other}"></span>`).join('');
    state.tokens.find(({ children }, at) => at > start && children)?.children?.unshift(aliases);
  }
}

/** A link to a file that the site lacks, such as source code, becomes text. So does a missing picture. */
function rewriteAddresses(tokens: Token[], page: ManualPage, context: MarkdownContext): void {
  let link: Token | undefined;
  for (const token of tokens) {
    if (token.type === 'link_open') link = token;
    if (token.type === 'link_close') token.hidden = link?.hidden ?? false;
    const target = targetOf(token, page.source.file);
    if (!target) continue;
    if (token.type === 'image') {
      const address = context.addPicture(target.file);
      if (address) token.attrSet('src', address);
      else token.type = 'text';
    } else {
      const address = addressOf(target.file, page, context);
      if (address === undefined) token.hidden = true;
      else token.attrSet('href', address + target.hash);
    }
  }
}

function addressOf(
  file: string,
  page: ManualPage,
  { sources }: MarkdownContext,
): string | undefined {
  if (file === 'LICENSE' || file === 'NOTICE') return '../../licences.txt';
  const target = sources.get(file);
  if (!target) return undefined;
  if (target === page.source) return '';
  // A link to another English page keeps the reader's language.
  const keepsLanguage = target.language === 'en' && target.name !== page.source.name;
  return keepsLanguage ? target.name : `../${target.language}/${target.name}`;
}
