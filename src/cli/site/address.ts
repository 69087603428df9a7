/** The site's public address, and the paths of its pages below it. */
import type { LessonLanguage } from '../../lib/languages.ts';
import { UsageError } from '../command.ts';

export const pagesFolder = 'learn';

export const indexPath = (language: LessonLanguage): string => `${pagesFolder}/${language}/`;

export const lessonPath = (language: LessonLanguage, id: string): string =>
  `${indexPath(language)}${id}/`;

/** Returns the address with one final slash. Throws if it cannot be a folder's public address. */
export function parseSiteAddress(text: string): string {
  const refuse = (rule: string): never => {
    throw new UsageError(`--url ${rule}. Example: --url https://example.org/kubarium/`);
  };
  if (!/^https?:\/\//i.test(text)) refuse('must start with https:// or http://');
  if (!URL.canParse(text) || /^\w+:\/{3}/.test(text)) refuse('is not a valid address');
  const { username, password, origin, pathname } = new URL(text);
  if (username || password) refuse('must have no user name or password, because it is published');
  if (/[?#]/.test(text)) refuse('must have no ? or #');
  if (/\.html?$/i.test(pathname)) refuse("must name the site's folder, not a file in it");
  return origin + pathname.replace(/\/*$/, '/');
}
