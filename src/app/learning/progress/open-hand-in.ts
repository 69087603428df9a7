import { mount, unmount } from 'svelte';
import { can } from '../../route/capabilities.ts';
import { world } from '../../state/world.svelte.ts';
import { loadPlans, planOfLesson } from '../plan/plan-of-lesson.svelte.ts';

/** Opens the dialog that saves or sends the result of the open lesson, or the work on its course plan. */
export async function openHandIn(): Promise<void> {
  await loadPlans();
  // A live class receives each lesson's result by itself.
  const plan = can.joinClass ? undefined : planOfLesson(world.lessonId);
  if (plan === undefined) return openLessonHandIn();
  const { openPlanHandIn } = await import('../plan/open-hand-in.ts');
  openPlanHandIn(plan, () => void openLessonHandIn());
}

async function openLessonHandIn(): Promise<void> {
  const { default: HandIn } = await import('./HandIn.svelte');
  if (document.querySelector('dialog[open]') !== null) return;
  const onclose = (): void => void unmount(shown);
  const shown = mount(HandIn, { target: document.body, props: { onclose } });
}
