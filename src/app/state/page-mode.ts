/** The page's mode, from its address. Without a mode parameter it is a learner's own page. */

const hasParameter = (word: string): boolean => new URLSearchParams(location.search).has(word);

/** Whether this page comes from `kubarium serve`. */
export const isServed = (): boolean => hasParameter('served');

/** Whether this is the audience window, which mirrors the presenter's world. */
export const isAudience = (): boolean => hasParameter('audience');

/** Whether the page is embedded in another one, which chooses its language and theme. */
export const isEmbedded = (): boolean => hasParameter('embed');

/** Whether this is a printable handout, which plays a lesson to draw its picture. */
export const isHandout = (): boolean => hasParameter('handout');

/** Whether this is a live figure in another page: only a picture and a few buttons. */
export const isFigure = (): boolean => hasParameter('figure');

/** Whether this is the teacher's board of `kubarium classroom`, or a learner's copy on it. */
export const isBoard = (): boolean => hasParameter('board');

/** Whether this page comes from `kubarium classroom`. */
export const isClassroom = (): boolean => hasParameter('class') || isBoard();

/** Whether the page shows a world that it neither opens nor saves itself. */
export const isGuest = (): boolean =>
  isServed() || isAudience() || isHandout() || isBoard() || isFigure();

/** Whether this is the frame in which a teacher looks at a learner's session. */
export const isReview = (): boolean => hasParameter('review');

/** Whether this is a learner's page of `kubarium classroom`, whether or not they have joined. */
export const isInClass = (): boolean => hasParameter('class') && !isGuest();

/** Whether the address asks for nothing in particular. `?empty` asks for the empty cluster. */
export const isPlainAddress = (): boolean =>
  location.hash === '' &&
  !['empty', 'world', 'view', 'embed', 'class', 'review', 'pack', 'profile', 'fixture'].some(
    hasParameter,
  );

/** The fragment with which the page was loaded. */
export const openingFragment = globalThis.location?.hash ?? '';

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
  new URLSearchParams(location.search).get('profile') ??
  (isInClass() ? (classProfile ??= readClassProfile()) : '');

/** Returns the key of a learner's stored data. A review or a figure stores nothing: there it throws, as blocked storage does. */
export function storageKey(key: string, owner = profile()): string {
  if (isReview() || isFigure()) throw new Error('no storage');
  return owner ? `${key}/${owner}` : key;
}
