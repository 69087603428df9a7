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
import { dirname, extname, join } from 'node:path';
import { type LessonLanguage, lessonLanguages } from '../../lib/languages.ts';
import { UsageError } from '../command.ts';
import { indexPath, lessonPath } from './address.ts';
import { renderMainPage, renderPage, renderRobots, renderSitemap, signature } from './documents.ts';
import { imageSize, type SiteImage } from './images.ts';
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
  /** The folder of the lessons' pictures. */
  readonly pictures: string;
}

export interface SiteFiles {
  readonly mainPage: string;
  /** Contents by path. An asset's name has a hash of its content, and a document has the signature. */
  readonly assets: ReadonlyMap<string, string | Buffer>;
  readonly documents: ReadonlyMap<string, string>;
}

/** Matches the name of a picture that a later run may delete. Existing folders depend on it. */
const pictureName = /^site-[0-9a-f]{8}\.webp$/;

/** Returns the files to add to a built page. Without options, there are none. */
export function createFiles(built: string, options: PageOptions | undefined): SiteFiles {
  const mainPage = readFileSync(join(built, 'index.html'), 'utf8');
  const assets = new Map<string, string | Buffer>();
  const documents = new Map<string, string>();
  if (options === undefined) return { mainPage, assets, documents };
  function addAsset(folder: string, extension: string, content: string | Buffer): string {
    const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
    const path = `${folder}site-${hash}${extension}`;
    assets.set(path, content);
    return path;
  }
  function addImage(folder: string, file: string): SiteImage {
    const content = readFileSync(file);
    const size = imageSize(content);
    if (size === undefined) throw new UsageError(`${file} is not a PNG or lossy WebP image`, 1);
    return { path: addAsset(folder, extname(file), content), ...size };
  }
  function addPicture(language: LessonLanguage, id: string): SiteImage | undefined {
    const file = join(pictures, language, `${id}.webp`);
    return existsSync(file) ? addImage(indexPath(language), file) : undefined;
  }
  const { sections, address, previewFile, pictures } = options;
  const stylesheet = addAsset('assets/', '.css', stylesheetFor(readdirSync(join(built, 'assets'))));
  const site = address ? { address, image: addImage('assets/', previewFile) } : undefined;
  const pages = pagesOf(sections, addPicture);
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
 * Writes the files, and deletes an earlier run's documents and pictures that are not among them.
 * @returns the paths that were left alone, because a teacher's file is there.
 */
export function writeFiles(folder: string, { mainPage, assets, documents }: SiteFiles): string[] {
  const earlier = new Set(generatedFilesIn(folder));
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
    if (documents.has(path) || assets.has(path)) continue;
    rmSync(join(folder, path));
    for (let up = dirname(path); readdirSync(join(folder, up)).length === 0; up = dirname(up))
      rmdirSync(join(folder, up));
  }
  return skipped;
}

function generatedFilesIn(folder: string): string[] {
  const pages: string[] = [];
  const pictures: string[] = [];
  for (const language of lessonLanguages) {
    const index = indexPath(language);
    if (!existsSync(join(folder, index))) continue;
    pages.push(index);
    for (const name of readdirSync(join(folder, index))) {
      if (pictureName.test(name)) pictures.push(index + name);
      else pages.push(lessonPath(language, name));
    }
  }
  const isSigned = (file: string): boolean =>
    existsSync(file) && readFileSync(file).includes(signature);
  const documents = ['sitemap.xml', 'robots.txt', ...pages.map((path) => `${path}index.html`)];
  return [...documents.filter((path) => isSigned(join(folder, path))), ...pictures];
}
