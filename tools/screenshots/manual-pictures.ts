/** The pictures of the manual and the README. Windows are small, so that text stays readable in a column. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { button, joinAs, serveClass, stop } from '../../tests/e2e/classroom.ts';
import { guess } from '../../tests/e2e/lesson-panel.ts';
import { holdClock, inClusterView, startCommand } from '../../tests/e2e/page.ts';
import { lessonNamed, playLesson, showView } from './lesson-pictures.ts';
import { filesIn, type Fixture, type Picture } from './picture.ts';
import { runCommand } from './solve-step.ts';

const picture = (name: string, details: Partial<Picture> & Pick<Picture, 'arrange'>): Picture => ({
  name,
  files: filesIn('docs/images', name),
  viewport: { width: 1100, height: 660 },
  width: 1100,
  ...details,
});

const playManifests = ({ held, url }: Fixture): Promise<void> =>
  playLesson(held, url, lessonNamed('your-first-manifest'), 4);

async function deployWebsite({ held, url }: Fixture): Promise<void> {
  await held.openHeld(url);
  for (const command of [
    'kubectl create deployment web --image=nginx:1.27 --replicas=3',
    'kubectl expose deployment web --port=80',
    'kubectl get pods',
  ]) {
    await held.advance(10_000);
    await runCommand(held, command);
  }
  await held.advance(2_000);
}

/** Starts a class whose learners solve different parts of the first lesson, and opens its board. */
async function teachClass({ page, url, addPage, onClose }: Fixture): Promise<void> {
  const data = mkdtempSync(join(tmpdir(), 'kubarium-class-'));
  onClose(() => stop().then(() => rmSync(data, { recursive: true })));
  const board = await serveClass(['--data', data]);
  const address = new URL(url.search, board);
  const source = lessonNamed('what-is-kubernetes');
  const { steps } = source.lesson;
  for (const [index, solved] of [steps.length, 3, 1].entries()) {
    const learner = await addPage();
    await learner.page.goto(address.href);
    await joinAs(learner.page, `Learner ${index + 1}`);
    await playLesson(learner, address, source, solved);
    const next = steps[solved];
    if (next) await learner.move({ do: 'begin', step: next.id });
    if (next?.predict) {
      const option = Object.keys(next.predict.options).at(-1) ?? '';
      await learner.move({ do: 'answer', prediction: next.predict.id, option });
    }
    await learner.advance(1_000);
    await learner.page.getByRole('button', { name: 'In class' }).click();
    await learner.page.getByText('Your teacher has all your work').waitFor();
  }
  await page.goto(board.href);
}

const assignmentTexts = {
  en: ['Publish a website', 'Give the Deployment `web` a Service on port 80.'],
  zh: ['发布网站', '为 Deployment `web` 创建一个使用 80 端口的 Service。'],
} as const;

export const manualPictures: readonly Picture[] = [
  {
    name: 'kubarium',
    files: new Map([['en', 'docs/kubarium.png']]),
    viewport: { width: 1366, height: 650 },
    setUp: playManifests,
    arrange: ({ held }) => held.waitForEditor(),
  },
  picture('editor', {
    viewport: { width: 1240, height: 720 },
    crop: '[data-area=editor], [data-area=main]',
    setUp: playManifests,
    arrange: ({ held }) => held.waitForEditor(),
  }),
  picture('lesson', {
    viewport: { width: 1024, height: 640 },
    width: 1024,
    arrange: ({ held, url }) => playLesson(held, url, lessonNamed('what-is-kubernetes'), 2),
  }),
  picture('help-message', {
    crop: '[data-area=console], .help-message',
    async arrange({ held, page, url }) {
      const source = lessonNamed('what-is-kubernetes');
      await playLesson(held, url, source, 1);
      await held.move({ do: 'begin', step: source.lesson.steps[1]?.id ?? '' });
      await guess(page);
      await runCommand(held, 'kubectl run nginx --image=web');
      await held.advance(3_000);
      await page.locator('.help-message').waitFor();
    },
  }),
  picture('presenting', {
    viewport: { width: 1280, height: 720 },
    async arrange({ held, page, url }) {
      await playLesson(held, url, lessonNamed('one-goes-one-comes'), 1);
      const [projector] = await Promise.all([
        page.waitForEvent('popup'),
        button(page, 'Open a window for the class').click(),
      ]);
      await inClusterView(projector, /^Deployment web$/).waitFor({ state: 'attached' });
      return projector;
    },
  }),
  picture('close-up', {
    viewport: { width: 1366, height: 650 },
    crop: '[data-area=main]',
    arrange: ({ held, url }) => playLesson(held, url, lessonNamed('cut-off'), 1),
  }),
  picture('node-view', {
    viewport: { width: 1280, height: 720 },
    crop: '[data-area=main]',
    setUp: deployWebsite,
    arrange: ({ page }) => showView(page, 'nodes'),
  }),
  picture('application-view', {
    crop: '[data-area=main]',
    setUp: deployWebsite,
    arrange: ({ page }) => showView(page, 'application'),
  }),
  picture('timeline', {
    crop: '[data-area=main], .playback',
    setUp: deployWebsite,
    arrange: ({ page }) => showView(page, 'nodes'),
    async beforeCapture({ page }) {
      await page.locator('.timeline .slider').hover({ position: { x: 270, y: 9 } });
      await page.locator('.peek > *').first().waitFor();
    },
  }),
  picture('inspector', {
    viewport: { width: 760, height: 660 },
    crop: '.inspector',
    setUp: deployWebsite,
    async arrange({ page }) {
      await showView(page, 'nodes');
      await inClusterView(page, /^Pod web/)
        .first()
        .press('Enter');
      await page.locator('.inspector .maximise').click();
      await page.locator('#inspect-why').click();
      await page.locator('#inspector-panel li').first().waitFor();
    },
  }),
  picture('assignment', {
    viewport: { width: 1100, height: 860 },
    crop: 'dialog.assignment',
    setUp: deployWebsite,
    async arrange({ page }) {
      await button(page, 'Session').click();
      await button(page, 'Make an assignment…').click();
      await page.getByLabel('Sentence of goal 1').waitFor();
    },
    async beforeCapture({ page }, language) {
      const dialog = page.locator('dialog.assignment');
      const [title, task] = assignmentTexts[language];
      await dialog.locator('.row select').selectOption(language);
      await dialog.locator('.row input').fill(title);
      await dialog.locator('.task').fill(task);
    },
  }),
  picture('visitors', {
    crop: '[data-area=main], main > .chart',
    arrange: ({ held, url }) => playLesson(held, url, lessonNamed('rollout-without-errors'), 1),
  }),
  picture('catalogue', {
    viewport: { width: 1024, height: 670 },
    width: 1024,
    setUp: ({ held, url }) => held.openHeld(url),
    async arrange({ page }) {
      await page.getByRole('link', { name: 'Lessons', exact: true }).click();
      await page.getByRole('searchbox').waitFor();
    },
  }),
  picture('legend', {
    viewport: { width: 1024, height: 1100 },
    crop: 'dialog[open] .columns ul',
    width: 440,
    setUp: ({ held, url }) => held.openHeld(url),
    arrange: ({ page }) => button(page, 'Help and shortcuts').click(),
  }),
  picture('exam', {
    viewport: { width: 1024, height: 640 },
    async setUp({ page, url }) {
      await page.goto(new URL('#exam=ckad-1&seed=7', url).href);
      await button(page, 'Start the exam').click();
      await page.locator('.exam-room .xterm-rows', { hasText: '$' }).waitFor();
      await holdClock(page);
    },
    async arrange({ held, page }) {
      for (const command of ['ssh control-plane', 'kubectl get nodes', 'kubectl get namespaces']) {
        await startCommand(page, command);
        await held.advance(3_000);
      }
    },
  }),
  picture('board', {
    viewport: { width: 1024, height: 340 },
    setUp: teachClass,
    arrange: ({ page }) => page.locator('article').first().waitFor(),
  }),
  picture('marks', {
    viewport: { width: 1024, height: 660 },
    crop: '.marks > *',
    setUp: teachClass,
    async arrange({ page }) {
      await page.locator('article').first().waitFor();
      await page.locator('.board .tools button').first().click();
      await page.locator('.status progress').waitFor({ state: 'attached' });
      await page.locator('.status button').waitFor({ state: 'detached' });
    },
  }),
];
