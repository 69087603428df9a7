/** Finds the manual's Markdown files: the README, docs/, their translations, and all that they link to. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import MarkdownIt, { type Token } from 'markdown-it';
import { languages, type LessonLanguage, lessonLanguages } from '../../src/lib/languages.ts';

export interface Source {
  /** The path from the repository's root. */
  readonly file: string;
  /** The page's file name, which is the same in every language. */
  readonly name: string;
  readonly language: LessonLanguage;
  readonly text: string;
  readonly tokens: readonly Token[];
}

/** Links avoid `index.html`: some hosts redirect it to an address without the final slash. */
export const homePage = 'home.html';

export const readmePage = 'about.html';

/** Returns the sources by file. */
export function readSources(
  root: string,
  moreFiles: readonly string[] = [],
): ReadonlyMap<string, Source> {
  const parser = new MarkdownIt();
  const sources = new Map<string, Source>();
  const docs = readdirSync(join(root, 'docs')).map((name) => `docs/${name}`);
  const originals = new Set(['README.md', ...docs.toSorted(), ...moreFiles]);
  for (const original of originals) {
    if (!original.endsWith('.md')) continue;
    for (const language of lessonLanguages) {
      const file = fileIn(language, original);
      if (sources.has(file) || !existsSync(join(root, file))) continue;
      const text = readFileSync(join(root, file), 'utf8').replaceAll(/^\ufeff|^<!--.*?-->/gms, '');
      const tokens = parser.parse(text, {});
      sources.set(file, { file, name: pageNameOf(original), language, text, tokens });
      for (const link of tokens.flatMap(({ children }) => children ?? [])) {
        const target = targetOf(link, file);
        if (target) originals.add(target.file);
      }
    }
  }
  return sources;
}

function fileIn(language: LessonLanguage, original: string): string {
  if (language === 'en') return original;
  return original.startsWith('docs/')
    ? original.replace('/', `/${language}/`)
    : original.replace(/md$/, `${languages[language].tag}.md`);
}

function pageNameOf(file: string): string {
  if (file === 'README.md') return readmePage;
  const path = file.replaceAll(/^docs\/|(\/README)?\.md$/g, '');
  return `${path.replaceAll('/', '-').toLowerCase()}.html`;
}

/** Returns the file that a link or a picture refers to, unless it is on another site. */
export function targetOf(token: Token, from: string): { file: string; hash: string } | undefined {
  const address = String(token.attrGet('href') ?? token.attrGet('src') ?? '');
  if (address === '' || URL.canParse(address)) return undefined;
  const [, path = '', hash = ''] = /^([^#]*)(.*)/.exec(address) ?? [];
  return { file: path === '' ? from : posix.join(posix.dirname(from), decodeURI(path)), hash };
}

/** Returns the text of inline tokens, without markup and pictures. */
export const plainText = (tokens: readonly Token[] | null | undefined): string =>
  (tokens ?? [])
    .map(({ type, content }) => (type === 'image' || type.endsWith('break') ? ' ' : content))
    .join('');
