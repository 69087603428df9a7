/** The site's documents: HTML with link previews (ogp.me), and the sitemap (sitemaps.org). */
import { fallbackLanguage, languages, lessonLanguages } from '../../lib/languages.ts';
import { indexPath } from './address.ts';
import type { SiteImage } from './images.ts';
import { type Markup, markup } from './markup.ts';
import { type PageSummary, type PageVersion, type PlainPage, rootFrom } from './pages.ts';
import { texts } from './texts.ts';

/** Marks a file that a later run may replace or delete. Existing folders depend on this text. */
export const signature = 'Written by kubarium site, which replaces this file.';

export interface PublicSite {
  readonly address: string;
  /** The link preview of the pages that have no picture. */
  readonly image: SiteImage;
}

export function renderPage(
  page: PlainPage,
  stylesheet: string,
  site: PublicSite | undefined,
): string {
  const { language, title, description, versions, content } = page;
  const text = texts[language];
  const root = rootFrom(page);
  const translations = versions
    .filter((version) => version.language !== language)
    .map((version) => languageLink(root, version, languages[version.language].name));
  return markup`<!doctype html>
<!-- ${signature} -->
<html lang="${languages[language].tag}">
<head>
<meta charset="UTF-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · Kubarium</title>
<meta name="description" content="${description}">
<link rel="icon" href="${root}favicon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${root}${stylesheet}">
${site && publicTags(page, site)}</head>
<body>
<header>
  <a class="brand" href="${root}?lang=${language}"><img src="${root}favicon.svg" alt="" width="28" height="28">Kubarium</a>
  <a href="${root}${indexPath(language)}">${text.allLessons}</a>
  ${translations}
</header>
<main>
${content}
</main>
<footer><small>${text.about} <a href="${root}licences.txt">${text.licences}</a></small></footer>
</body>
</html>
`.source;
}

function languageLink(root: string, { language, path }: PageVersion, label: string): Markup {
  const { tag } = languages[language];
  return markup`<a href="${root}${path}" lang="${tag}" hreflang="${tag}">${label}</a>`;
}

/** Adds links to the indexes, and a link preview, to the application's HTML. */
export function renderMainPage(built: string, site: PublicSite | undefined): string {
  const links = lessonLanguages.map((language) => {
    const index = { language, path: indexPath(language) };
    return markup`<p>${languageLink('./', index, texts[language].indexTitle)}</p>\n`;
  });
  const { mainTitle: title, about: description } = texts[fallbackLanguage];
  // One address serves every language, so it has no alternates.
  const page: PageSummary = {
    language: fallbackLanguage,
    path: '',
    title,
    description,
    versions: [],
  };
  return built
    .replace('</head>', () => markup`${site && publicTags(page, site)}</head>`.source)
    .replace('</noscript>', () => markup`${links}</noscript>`.source);
}

/** Returns the address that `renderMainPage` wrote into a page. */
export const addressIn = (mainPage: string): string | undefined =>
  /<link rel="canonical" href="([^"]+\/)">\n<meta property="og:type"/
    .exec(mainPage)?.[1]
    ?.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));

/** Returns the tags that need absolute addresses. */
function publicTags(page: PageSummary, site: PublicSite): Markup {
  const { address } = site;
  const { locale, previewAlt } = texts[page.language];
  const image = page.picture ?? { ...site.image, alt: previewAlt };
  const properties = Object.entries({
    type: 'website',
    site_name: 'Kubarium',
    title: page.title,
    description: page.description,
    url: address + page.path,
    locale,
    image: address + image.path,
    'image:width': image.width,
    'image:height': image.height,
    'image:alt': image.alt,
  }).map(([name, value]) => markup`<meta property="og:${name}" content="${value}">\n`);
  const alternates = page.versions.map(({ language, path }) =>
    [languages[language].tag, ...(language === fallbackLanguage ? ['x-default'] : [])].map(
      (tag) => markup`<link rel="alternate" hreflang="${tag}" href="${address}${path}">\n`,
    ),
  );
  return markup`<link rel="canonical" href="${address}${page.path}">
${properties}<meta name="twitter:card" content="summary_large_image">
${alternates}`;
}

export const renderSitemap = (address: string, paths: readonly string[]): string =>
  markup`<?xml version="1.0" encoding="UTF-8"?>
<!-- ${signature} -->
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${paths.map((path) => markup`<url><loc>${address}${path}</loc></url>\n`)}</urlset>
`.source;

export const renderRobots = (address: string): string =>
  `# ${signature}\nUser-agent: *\nAllow: /\n\nSitemap: ${address}sitemap.xml\n`;
