/** Resets the step, the lesson or all progress. Each shows a notice with an Undo button. */
import { removeLessons, saveSession, LESSON_KEY_PREFIX } from '../../session/store.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { progress } from './progress.svelte.ts';
import { messages } from '../lesson/messages.ts';

function notifyWithUndo(text: string, restore: () => Promise<void>): void {
  const action = { text: i18n.current.undo, run: () => void restore() };
  world.notice = { text, kind: 'good', action, closesOnInput: true };
}

export async function resetStep(): Promise<void> {
  const { branch, until, isPlaying } = world.playback;
  const at = until - world.now > 50 ? world.now : undefined;
  await world.restartStep();
  notifyWithUndo(messages.current.stepReset, async () => {
    await world.switchBranch(branch, at);
    if (isPlaying) world.play();
  });
}

export async function resetLesson(): Promise<void> {
  const id = world.lessonId ?? '';
  const session = await world.director?.export();
  lesson.reset();
  await world.openLesson(id, true);
  const restore = progress.resetLesson(id);
  notifyWithUndo(messages.current.lessonReset, async () => {
    restore();
    await world.openLesson(id, false, session);
  });
}

/** Resets all lessons. The user's own cluster and the settings are kept. */
export async function resetAll(): Promise<void> {
  const { lessonId } = world;
  const session = lessonId === undefined ? undefined : await world.director?.export();
  const removed = await removeLessons().catch(() => new Map<string, never>());
  const restore = progress.reset();
  lesson.reset();
  if (lessonId !== undefined) await world.openLesson(lessonId, true);
  notifyWithUndo(messages.current.allReset, async () => {
    restore();
    for (const [tab, kept] of removed) {
      if (tab !== LESSON_KEY_PREFIX + lessonId)
        await saveSession(tab, kept.session).catch(() => undefined);
    }
    if (lessonId !== undefined) await world.openLesson(lessonId, false, session);
  });
}
