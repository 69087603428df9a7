/**
 * Three ways to begin again: the step, the lesson, everything. Each says what it takes away, and gives
 * it back when one has thought better of it.
 */
import { removeLessons, saveSession, LESSON_KEY_PREFIX } from '../session/store.ts';
import { words } from '../words/index.svelte.ts';
import { world } from '../state/world.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { progress } from './progress.svelte.ts';
import { messages } from '../lesson/words/index.ts';

function sayWithUndo(text: string, back: () => Promise<void>): void {
  const way = { text: words.now.undo, go: () => void back() };
  world.notice = { text, kind: 'good', way, isOfLast: true };
}

export async function resetStep(): Promise<void> {
  const { branch, until, isPlaying } = world.playback;
  const at = until - world.now > 50 ? world.now : undefined;
  await world.beginStepAgain();
  sayWithUndo(messages.current.stepReset, async () => {
    await world.switchBranch(branch, at);
    if (isPlaying) world.play();
  });
}

export async function resetLesson(): Promise<void> {
  const id = world.lessonId ?? '';
  const session = await world.director?.export();
  lesson.forget();
  await world.openLesson(id, true);
  const back = progress.resetLesson(id);
  sayWithUndo(messages.current.lessonReset, async () => {
    back();
    await world.openLesson(id, false, session);
  });
}

/** The own cluster and all settings stay. */
export async function resetAll(): Promise<void> {
  const { lessonId } = world;
  const session = lessonId === undefined ? undefined : await world.director?.export();
  const removed = await removeLessons().catch(() => new Map<string, never>());
  const back = progress.reset();
  lesson.forget();
  if (lessonId !== undefined) await world.openLesson(lessonId, true);
  sayWithUndo(messages.current.allReset, async () => {
    back();
    for (const [tab, kept] of removed) {
      if (tab !== LESSON_KEY_PREFIX + lessonId)
        await saveSession(tab, kept.session).catch(() => undefined);
    }
    if (lessonId !== undefined) await world.openLesson(lessonId, false, session);
  });
}
