import { translateNotes } from '../../../lib/notes/format.ts';
import { messages as english } from '../../locales/en/notes.ts';
import { i18n, translated } from '../../locales/i18n.svelte.ts';
import { manualAddress } from '../../route/manual.ts';
import { imageCard } from '../image-card/image-card.svelte.ts';
import { cardAddressOf, formatLink, noteTarget } from './note-links.ts';

const messages = translated(english, import.meta.glob('../../locales/*/notes.ts', { eager: true }));

/** Returns a console's text with Kubarium's notes in the page's language. */
export const withTranslatedNotes = (text: string): string => translateNotes(text, messages.current);

function linkFor(line: string): string {
  const target = noteTarget(line);
  if (target === undefined) return '';
  const card = imageCard.isAvailable ? cardAddressOf(line) : undefined;
  const toCard = card === undefined ? '' : ` ${formatLink(card, `[${i18n.current.assumptions}]`)}`;
  return `${toCard} ${formatLink(manualAddress(target, i18n.lessonLanguage), `[${i18n.current.manual}]`)}`;
}

/** Translates the notes in a console's text, and ends each with its links. */
export const withLinkedNotes = (text: string): string =>
  translateNotes(text, messages.current, linkFor);
