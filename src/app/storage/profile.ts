/** Names the stored data of each of the learners who share a browser. */
import { can } from '../route/capabilities.ts';
import { pageOptions } from '../route/page-options.ts';

/** The key of the profile in a class: this tab's in session storage, the last used in local storage. */
export const learnerKey = 'kubarium.learner';
/** This page's profile in a class. It is read once, so that no write goes to the next learner's. */
let classProfile: string | undefined;

function readClassProfile(): string {
  try {
    return sessionStorage.getItem(learnerKey) ?? localStorage.getItem(learnerKey) ?? '';
  } catch {
    return '';
  }
}

/** Returns the name under which one of several learners in this browser is stored, or else ''. */
export const profile = (): string =>
  pageOptions.profile ?? (can.joinClass ? (classProfile ??= readClassProfile()) : '');

/** Returns the key of a learner's stored data. A review or a figure stores nothing: there it throws, as blocked storage does. */
export function storageKey(key: string, owner = profile()): string {
  if (!can.useStorage) throw new Error('no storage');
  return owner ? `${key}/${owner}` : key;
}
