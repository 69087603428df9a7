import { translateNotes } from '../../../lib/notes/format.ts';
import { messages as english } from '../../locales/en/notes.ts';
import { i18n, translated } from '../../locales/i18n.svelte.ts';
import { manualAddress } from '../../route/manual.ts';
import { formatLink, noteTarget } from './note-links.ts';

const messages = translated(english, import.meta.glob('../../locales/*/notes.ts', { eager: true }));

/** Returns a console's text with Kubarium's notes in the page's language. */
export const withTranslatedNotes = (text: string): string => translateNotes(text, messages.current);

function linkFor(line: string): string {
  const target = noteTarget(line);
  if (target === undefined) return '';
  return ` ${formatLink(manualAddress(target, i18n.lessonLanguage), `[${i18n.current.manual}]`)}`;
}

/** Translates the notes in a console's text, and ends each with a link to the manual. */
export const withLinkedNotes = (text: string): string =>
  translateNotes(text, messages.current, linkFor);
