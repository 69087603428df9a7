/** The texts for a learner and a time in the gradebook. */
import type { ListedLearner } from '../../../worker/for-gradebook.ts';
import { i18n } from '../../locales/i18n.svelte.ts';

export const nameWithNumber = ({ name, id, email }: ListedLearner): string =>
  (id ?? email) && id !== name ? `${name} (${id ?? email})` : name;

/** Returns a time in the teacher's time zone, or '' if it is invalid. */
export const localTime = (at = ''): string =>
  Number.isNaN(Date.parse(at)) ? '' : i18n.current.date(Date.parse(at));

/** Returns a day such as `2027-03-14` without its year. */
export const shortDay = (day: string): string =>
  new Date(`${day}T12:00`).toLocaleDateString(i18n.lessonLanguage, {
    month: 'short',
    day: 'numeric',
  });
