/** Resets the step, the lesson or all progress. Each shows a notice with an Undo button. */
import { isSandboxKey } from '../../session/session-keys.ts';
import { slotOfLesson } from '../../session/session-slots.ts';
import { addSessions, removeSessions } from '../../session/store.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { openLesson } from '../../state/sessions/lesson-sessions.ts';
import { openDrafts } from '../../state/sessions/open-drafts.svelte.ts';
import { keeper, saver } from '../../state/sessions/saver.ts';
import { world } from '../../state/world.svelte.ts';
import { showNotice } from '../../ui/notices.svelte.ts';
import { lesson } from '../lesson/lesson.svelte.ts';
import { progress } from './progress.svelte.ts';
import { messages } from '../lesson/messages.ts';

function notifyWithUndo(text: string, restore: () => Promise<void>): void {
  const action = { text: i18n.current.undo, run: () => void restore() };
  showNotice({ text, kind: 'good', action, closesOnInput: true });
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

/** Starts the open lesson with a new cluster. Returns a function that reopens the learner's session. */
async function startAnew(id: string): Promise<() => Promise<void>> {
  await saver.saveNow();
  const slot = await slotOfLesson(id);
  const drafts = lifecycle.isForeign ? {} : openDrafts.current.all;
  const session = lifecycle.isForeign ? slot.stored?.session : await world.director?.export();
  lesson.reset();
  await openLesson(id, { isAnew: true });
  return async () => {
    await openLesson(id, { saved: session });
    if (lifecycle.lessonId === id) await openDrafts.add(drafts);
  };
}

/** Starts the open lesson again, for practice. Its progress and its best result stay. */
export async function restartLesson(): Promise<void> {
  notifyWithUndo(messages.current.lessonRestarted, await startAnew(world.lessonId ?? ''));
}

/** Restarts the open lesson and clears its progress. Its best result stays. */
export async function resetLesson(): Promise<void> {
  const id = world.lessonId ?? '';
  const reopen = await startAnew(id);
  const restore = progress.resetLesson(id);
  notifyWithUndo(messages.current.lessonReset, async () => {
    restore();
    await reopen();
  });
}

/** Resets all lessons, with their best results. The user's own cluster and the settings are kept. */
export async function resetAll(): Promise<void> {
  const { lessonId } = world;
  const reopen = lessonId === undefined ? undefined : await startAnew(lessonId);
  await saver.saveNow();
  const isRemoved = (key: string): boolean => !isSandboxKey(key) && key !== keeper.slot?.key;
  const removed = await removeSessions(isRemoved).catch(() => new Map<string, never>());
  const restore = progress.reset();
  notifyWithUndo(messages.current.allReset, async () => {
    restore();
    await addSessions(removed).catch(() => undefined);
    await reopen?.();
  });
}
