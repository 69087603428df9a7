/** Builds the manual in memory. Eleventy renders the pages, and Vite bundles their script and styles. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { build, normalizePath, type Plugin, type Rolldown } from 'vite';
import { manualSignature } from '../../src/cli/site/manual-files.ts';
import { languages, type LessonLanguage, lessonLanguages } from '../../src/lib/languages.ts';
import { CSP } from '../csp.ts';
import type { SearchEntry } from './client/search-index.ts';
import { createMarkdown, type ManualPage } from './markdown.ts';
import { type NavigationGroup, navigationOf } from './navigation.ts';
import { sectionsOf } from './sections.ts';
import { homePage, readmePage, readSources, type Source } from './sources.ts';
import { texts } from './texts.ts';

/** Contents by their path in the manual's folder. */
export type ManualFiles = Map<string, string | Uint8Array>;

export interface ClientOptions {
  readonly plugins?: Plugin[];
  readonly target?: string | string[] | false;
}

export async function buildManual(root: string, options: ClientOptions = {}): Promise<ManualFiles> {
  const files = await bundleClient(root, options);
  const bundled = (suffix: string) => [...files.keys()].find((path) => path.endsWith(suffix));
  function addAsset(file: string, content: string | Uint8Array): string {
    const { name, ext } = posix.parse(file);
    const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
    const path = `assets/${name}-${hash}${ext}`;
    files.set(path, content);
    return `../${path}`;
  }
  const addPicture = (file: string): string | undefined =>
    existsSync(join(root, file)) ? addAsset(file, readFileSync(join(root, file))) : undefined;

  const sources = readSources(root);
  const pages = pagesOf([...sources.values()]);
  const editions = lessonLanguages.map((language) => {
    const own = [...new Set(pages.values())].filter((page) => page.language === language);
    const readme = own.find(({ source }) => source.name === readmePage);
    const navigation = readme ? navigationOf(readme.source, sources) : [];
    const entries = own.flatMap((page) => searchEntriesOf(page, navigation));
    const search = addAsset(`search-${language}.json`, JSON.stringify(entries));
    return [language, { ...languages[language], text: texts[language], navigation, search }];
  });
  const site = {
    editions: Object.fromEntries(editions),
    script: bundled('.js'),
    styles: bundled('.css'),
    policy: CSP,
    signature: manualSignature,
    homePage,
  };

  // Loading it takes a moment, which the development server need not spend at its start.
  const { Eleventy } = await import('@11ty/eleventy');
  const templates = normalizePath(relative('.', join(root, 'build/manual/templates')));
  const eleventy = new Eleventy(templates, undefined, {
    configPath: false,
    quietMode: true,
    config(config) {
      config.addGlobalData('site', site);
      config.setLibrary('md', createMarkdown({ pages, sources, addPicture }));
      for (const [path, page] of pages)
        config.addTemplate(`${path}.md`, page.source.text, templateDataOf(path, page));
    },
  });
  for (const { url, content } of await eleventy.toJSON())
    files.set(url.replace(/\/$/, '/index.html').slice(1), content);
  return files;
}

async function bundleClient(root: string, options: ClientOptions): Promise<ManualFiles> {
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'warn',
    base: './',
    plugins: options.plugins ?? [],
    build: {
      write: false,
      target: options.target ?? 'esnext',
      cssCodeSplit: false,
      rolldownOptions: {
        input: { manual: join(root, 'build/manual/client/main.ts') },
        checks: { bundlerTimings: false },
        // A module would run too late to set the theme before the first paint.
        output: { format: 'iife' },
      },
    },
  })) as Rolldown.RolldownOutput;
  return new Map(
    output.map((part) => [part.fileName, part.type === 'chunk' ? part.code : part.source]),
  );
}

/** Returns every page in every language, by path. */
function pagesOf(sources: readonly Source[]): Map<string, ManualPage> {
  const sourcesIn = (wanted: LessonLanguage) =>
    sources.filter(({ language }) => language === wanted);
  const pages = new Map<string, ManualPage>();
  for (const original of sourcesIn('en')) {
    for (const language of lessonLanguages) {
      const source = sourcesIn(language).find(({ name }) => name === original.name) ?? original;
      const page = { language, source, sections: sectionsOf(source, original) };
      pages.set(`${language}/${source.name}`, page);
      if (source.name === homePage) pages.set(`${language}/index.html`, page);
    }
  }
  return pages;
}

const templateDataOf = (path: string, { language, source, sections }: ManualPage): object => ({
  layout: 'page.njk',
  permalink: path,
  // The pages quote Helm's templates, which Liquid would try to fill.
  templateEngineOverride: 'md',
  language,
  name: source.name,
  sourceLanguage: source.language,
  title: sections[0]?.title,
  contents: sections.filter(({ tag }) => tag === 'h2' || tag === 'h3'),
});

/** Every search also reads the English entries, so an untranslated page only adds its translated label. */
function searchEntriesOf(
  { language, source, sections }: ManualPage,
  navigation: readonly NavigationGroup[],
): SearchEntry[] {
  const label = navigation
    .flatMap(({ links }) => links)
    .find(({ name }) => name === source.name)?.label;
  const own = source.language === language ? sections : sections.slice(0, label ? 1 : 0);
  return own.map(({ anchors, title, text }, index) => ({
    address: index === 0 ? source.name : `${source.name}#${anchors[0]}`,
    page: label ?? sections[0]?.title ?? '',
    title: source.language === language ? title : (label ?? title),
    text: text.replaceAll(/\s+/g, ' ').trim(),
    tag: languages[source.language].tag,
    readers: readersOf(source, navigation),
  }));
}

/** The navigation's first two groups are for learners, and its last one is for contributors. */
function readersOf(
  { name, file }: Source,
  navigation: readonly NavigationGroup[],
): SearchEntry['readers'] {
  const group = navigation.findIndex(({ links }) => links.some((link) => link.name === name));
  if (group === 0 || group === 1) return 'learners';
  const isForUsers = name === readmePage || file.startsWith('docs/');
  return isForUsers && group !== navigation.length - 1 ? 'users' : 'authors';
}
