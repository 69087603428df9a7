/** Warns whoever copies a link that only this computer or this network can open it. */
import { messages as english } from '../locales/en/link-warning.ts';
import { translated } from '../locales/i18n.svelte.ts';
import { reachOf } from '../route/link-reach.ts';
import type { Notice } from './notice.ts';

export const linkMessages = translated(
  english,
  import.meta.glob('../locales/*/link-warning.ts', { eager: true }),
);

/** Returns undefined if anyone can open a link to this page. */
export function linkWarning(): string | undefined {
  const reach = reachOf(location);
  const words = linkMessages.current;
  return reach === 'internet' ? undefined : words[reach](location.hostname || words.file);
}

/** Returns the notice about a copied link, with the warning if there is one. */
export function withLinkWarning(notice: Notice): Notice {
  const warning = linkWarning();
  return warning ? { ...notice, text: `${notice.text}\n${warning}`, kind: 'bad' } : notice;
}
