/** Downloads everything that the panel needs to show a lesson, all at once. */

/** Never rejects. Only a built-in lesson is downloaded, because the others are read by the worker. */
export async function preloadText(id: string): Promise<void> {
  const lesson = import('../learning/library/lessons.ts').then(({ hasLesson, loadLesson }) =>
    hasLesson(id) ? loadLesson(id) : undefined,
  );
  await Promise.allSettled([lesson, import('./PanelContent.svelte')]);
}
