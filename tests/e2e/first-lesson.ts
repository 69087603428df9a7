/** Plays the first lesson as a newcomer does. */
import { expect, type Page } from '@playwright/test';
import {
  answerQuestions,
  atStep,
  crashTheWebsite,
  finishStep,
  guess,
  inPanel,
  press,
} from './lesson-panel.ts';
import { advanceUntil, run, untilFinished } from './page.ts';

/** Goes from Begin to the recap. The clock must be held. */
export async function finishFirstLesson(page: Page): Promise<void> {
  await inPanel(page, '.welcome .big').click();

  await atStep(page, 0);
  await expect(page).toHaveURL(/#lesson=what-is-kubernetes$/);
  await run(page, 'kubectl get nodes');
  await finishStep(page);
  await atStep(page, 1);
  await guess(page);
  await untilFinished(page, () => press(page, '.task .command'));
  await run(page, 'kubectl get pods');
  await finishStep(page);
  await crashTheWebsite(page);
  await finishStep(page);
  await atStep(page, 4);
  await answerQuestions(page);
  await finishStep(page);
  await atStep(page, 5);
  await run(page, 'kubectl run cache --image=redis');
  await advanceUntil(page, inPanel(page, '.outcome'));
  await expect(inPanel(page, '.task-review')).toContainText(/nothing broke|没有出现故障/);
  await finishStep(page);
  await expect(inPanel(page, '.listing')).toContainText('kubectl get nodes');
}
