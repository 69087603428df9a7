/** Writes the plain pages and the sitemap into a site's folder, which may also have a teacher's files. */
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { lessonLanguages } from '../../lib/languages.ts';
import { indexPath, lessonPath } from './address.ts';
import {
  type PublicSite,
  renderMainPage,
  renderPage,
  renderRobots,
  renderSitemap,
  signature,
} from './documents.ts';
import { listManualPages } from './manual-files.ts';
import { pagesOf } from './pages.ts';
import type { Section } from './sections.ts';
import { stylesheetFor } from './stylesheet.ts';

export interface PageOptions {
  readonly sections: readonly Section[];
  /** The site's public address, with a final slash. */
  readonly address: string | undefined;
  /** The PNG file for link previews. */
  readonly previewFile: string;
}

export interface SiteFiles {
  readonly mainPage: string;
  /** Contents by path. An asset's name has a hash of its content, and a document has the signature. */
  readonly assets: ReadonlyMap<string, string | Buffer>;
  readonly documents: ReadonlyMap<string, string>;
}

/** Returns the files to add to a built page. Without options, there are none. */
export function createFiles(built: string, options: PageOptions | undefined): SiteFiles {
  const mainPage = readFileSync(join(built, 'index.html'), 'utf8');
  const assets = new Map<string, string | Buffer>();
  const documents = new Map<string, string>();
  if (options === undefined) return { mainPage, assets, documents };
  function addAsset(extension: string, content: string | Buffer): string {
    const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
    const path = `assets/site-${hash}.${extension}`;
    assets.set(path, content);
    return path;
  }
  function addImage(png: Buffer): PublicSite['image'] {
    // The size is in a PNG's first chunk.
    return {
      path: addAsset('png', png),
      width: png.readUInt32BE(16),
      height: png.readUInt32BE(20),
    };
  }
  const { sections, address, previewFile } = options;
  const stylesheet = addAsset('css', stylesheetFor(readdirSync(join(built, 'assets'))));
  const site = address ? { address, image: addImage(readFileSync(previewFile)) } : undefined;
  const pages = pagesOf(sections);
  for (const page of pages)
    documents.set(`${page.path}index.html`, renderPage(page, stylesheet, site));
  if (address) {
    const paths = ['', ...pages.map(({ path }) => path), ...listManualPages(built)];
    documents.set('sitemap.xml', renderSitemap(address, paths));
    // Crawlers look for this file only at the root of a host.
    if (new URL(address).pathname === '/') documents.set('robots.txt', renderRobots(address));
  }
  return { mainPage: renderMainPage(mainPage, site), assets, documents };
}

/**
 * Writes the files, and deletes an earlier run's documents that are not among them.
 * @returns the paths that were left alone, because a teacher's file is there.
 */
export function writeFiles(folder: string, { mainPage, assets, documents }: SiteFiles): string[] {
  const earlier = new Set(signedDocumentsIn(folder));
  const skipped = [...documents.keys()].filter(
    (path) => !earlier.has(path) && existsSync(join(folder, path)),
  );
  for (const [path, content] of [...assets, ...documents]) {
    if (skipped.includes(path)) continue;
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  writeFileSync(join(folder, 'index.html'), mainPage);
  for (const path of earlier) {
    if (documents.has(path)) continue;
    rmSync(join(folder, path));
    for (let up = dirname(path); readdirSync(join(folder, up)).length === 0; up = dirname(up))
      rmdirSync(join(folder, up));
  }
  return skipped;
}

function signedDocumentsIn(folder: string): string[] {
  const pages = lessonLanguages
    .filter((language) => existsSync(join(folder, indexPath(language))))
    .flatMap((language) => [
      indexPath(language),
      ...readdirSync(join(folder, indexPath(language))).map((id) => lessonPath(language, id)),
    ]);
  const isSigned = (file: string): boolean =>
    existsSync(file) && readFileSync(file).includes(signature);
  return ['sitemap.xml', 'robots.txt', ...pages.map((path) => `${path}index.html`)].filter((path) =>
    isSigned(join(folder, path)),
  );
}
