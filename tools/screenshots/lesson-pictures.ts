/** The pictures of the lesson pages. Challenges have none, because the cluster would show the cause. */
import type { Page } from '@playwright/test';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { picturesFolder } from '../../src/cli/site/images.ts';
import { valueOf } from '../../src/lesson/exam/read/read-exam.ts';
import { type LessonSource, readLesson } from '../../src/lesson/read/index.ts';
import type { HeldPage } from './held-page.ts';
import { filesIn, type Picture } from './picture.ts';
import { picturedStep } from './pictured-step.ts';
import { solveStep } from './solve-step.ts';

const folder = new LessonFolder('lessons');

export const lessonNamed = (id: string): LessonSource => valueOf(readLesson(folder.read, id));

/** Opens a lesson, and solves its first `count` steps. */
export async function playLesson(
  held: HeldPage,
  url: URL,
  source: LessonSource,
  count: number,
): Promise<void> {
  await held.openLesson(url, source.lesson.id);
  for (const step of source.lesson.steps.slice(0, count)) await solveStep(held, source, step);
}

/** Gives a view the whole width of the main pane. */
export async function showView(page: Page, view: string): Promise<void> {
  await page.locator(`#tab-${view}`).dispatchEvent('click');
  const editor = page.locator('#toggle-editor[aria-pressed=true]');
  if ((await editor.count()) > 0) await editor.dispatchEvent('click');
}

/** An assignment has no page of its own on the site. */
const ids = folder.ids('lessons').filter((id) => lessonNamed(id).lesson.kind !== 'assignment');

export const lessonPictures: readonly Picture[] = ids.map((id) => ({
  name: id,
  files: filesIn(picturesFolder, id),
  viewport: { width: 1120, height: 760 },
  crop: '[data-area=main], main > .chart',
  async arrange({ held, page, url }) {
    const source = lessonNamed(id);
    const { steps } = source.lesson;
    const index = picturedStep(steps);
    await playLesson(held, url, source, index + 1);
    await held.advance(2_000);
    const { show = 'nodes' } = steps[Math.max(index, 0)]?.subject ?? {};
    await showView(page, show === 'picture' ? 'close-up' : show === 'none' ? 'nodes' : show);
    await held.waitUntilDrawn();
  },
}));
