/** Copies the built manual into a site, whose folder of that name may also have a teacher's files. */
import { cpSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

export const manualFolder = 'manual';

/** Every page of the manual has this tag. Its other files have a hash in their names. */
export const manualSignature = '<meta name="generator" content="Kubarium manual">';

/** Returns the texts of the pages in a site's manual folder, by their path in the site. */
function pagesIn(site: string): [path: string, text: string][] {
  if (!existsSync(join(site, manualFolder))) return [];
  return readdirSync(join(site, manualFolder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${manualFolder}/${name.replaceAll(sep, '/')}`)
    .filter((path) => path.endsWith('.html') && statSync(join(site, path)).isFile())
    .toSorted()
    .map((path) => [path, readFileSync(join(site, path), 'utf8')]);
}

/** Returns the paths for a sitemap. A copy of another page has a canonical link, and is left out. */
export const listManualPages = (built: string): string[] =>
  pagesIn(built)
    .filter(([, text]) => !text.includes('<link rel="canonical"'))
    .map(([path]) => path);

/**
 * Copies the manual. The pages that only an earlier release had stay, because links may lead to them.
 * @returns the paths that were left alone, because a teacher's file is there.
 */
export function copyManual(built: string, site: string): string[] {
  if (!existsSync(join(built, manualFolder))) return [];
  const kept = pagesIn(site)
    .filter(([path, text]) => !text.includes(manualSignature) && existsSync(join(built, path)))
    .map(([path]) => path);
  const filter = (file: string): boolean =>
    !kept.includes(relative(built, file).replaceAll(sep, '/'));
  cpSync(join(built, manualFolder), join(site, manualFolder), { recursive: true, filter });
  return kept;
}
