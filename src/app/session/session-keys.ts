/**
 * The keys of stored sessions:
 *
 *     tab/RANDOM             one of the learner's own clusters
 *     lesson/ID              their session of a lesson
 *     lesson/ID/tab/RANDOM   another one, such as that of a second tab
 *     lesson/ID/best         a copy of the session that solved the most steps
 *     foreign/tab/RANDOM     a lesson's session from someone's link or file
 */

export const SANDBOX_KEY_PREFIX = 'tab/';
export const LESSON_KEY_PREFIX = 'lesson/';
export const FOREIGN_KEY_PREFIX = 'foreign/';

/** Returns the lesson's id, if the key is that of the learner's own work in a lesson. */
export const lessonOfKey = (key: string): string | undefined =>
  key.startsWith(LESSON_KEY_PREFIX) ? key.split('/')[1] : undefined;

export const isForeignKey = (key: string): boolean => key.startsWith(FOREIGN_KEY_PREFIX);
export const isSandboxKey = (key: string): boolean => !lessonOfKey(key) && !isForeignKey(key);
export const isBestKey = (key: string): boolean => key === bestKeyFor(key);

/** Returns the key of the best result that a session counts for. Tasks, whose ids end in a seed, have none. */
export function bestKeyFor(key: string): string | undefined {
  const lesson = lessonOfKey(key);
  return lesson && !/\.\d+$/.test(lesson) ? `${LESSON_KEY_PREFIX}${lesson}/best` : undefined;
}

/** Returns an unused key of the same kind as a key or a prefix. */
export function newKeyLike(key: string): string {
  const lesson = lessonOfKey(key);
  const name =
    SANDBOX_KEY_PREFIX + Date.now().toString(36) + Math.random().toString(36).slice(2, 8);
  if (lesson !== undefined) return `${LESSON_KEY_PREFIX}${lesson}/${name}`;
  return isForeignKey(key) ? FOREIGN_KEY_PREFIX + name : name;
}
