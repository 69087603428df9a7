/** Downloads a lesson when it is opened: the first load has none. */
import type { LessonModule } from '../../worker/protocol.ts';
import type { Notice } from '../ui/notice.ts';
import { i18n } from '../words/index.svelte.ts';

/** Returns undefined if there is no such lesson, or if it cannot be downloaded. */
export async function fetchLesson(id: string): Promise<LessonModule | undefined> {
  try {
    const { loadLesson } = await import('../state/lessons.ts');
    return await loadLesson(id);
  } catch {
    return undefined;
  }
}

/** Returns the message for a lesson that `fetchLesson` did not deliver. */
export async function missingLessonNotice(id: string): Promise<Notice> {
  const list = await import('../state/lessons.ts').catch(() => undefined);
  if (list?.hasLesson(id) !== false) return { text: i18n.current.noLesson, kind: 'bad' };
  const action = { text: i18n.current.browseLessons, run: () => void (location.hash = 'lessons') };
  return { text: i18n.current.unknownLesson(id.slice(0, 60)), kind: 'bad', action };
}

/** Returns the id of the first lesson of the path. */
export async function firstLesson(): Promise<string> {
  const { courses } = await import('../state/lessons.ts');
  return courses[0].lessons[0]?.id ?? '';
}
