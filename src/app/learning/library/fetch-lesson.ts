/** Downloads a lesson when it is opened: the first load has none. */
import type { LessonModule } from '../../../worker/protocol.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { showNotice } from '../../ui/notices.svelte.ts';

/** Returns undefined if there is no such lesson, or if it cannot be downloaded. */
export async function fetchLesson(id: string): Promise<LessonModule | undefined> {
  try {
    const { loadLesson } = await import('./lessons.ts');
    return await loadLesson(id);
  } catch {
    return undefined;
  }
}

/** The last lesson that was requested and could not be opened. */
export let missingLesson: string | undefined;

/** Explains why `fetchLesson` did not deliver a lesson. */
export async function reportMissingLesson(id: string): Promise<void> {
  missingLesson = id;
  const missing = await import('./unknown-lesson.ts').catch(() => undefined);
  showNotice(
    (await missing?.handleUnknownLesson(id)) ?? {
      text: i18n.current.noLesson,
      kind: 'bad',
    },
  );
}
