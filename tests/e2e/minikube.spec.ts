import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, holdClock, readyPods, run } from './page.ts';

test('minikube service opens the Browser tab, and minikube delete empties the cluster view', async ({
  page,
}) => {
  const errors = collectErrors(page);
  await page.goto('./?lang=en&world=minikube');
  await expect(page.locator('[data-open=true]')).toBeAttached();
  await holdClock(page);
  await run(page, 'minikube start; kubectl run web --image=nginx');
  await advanceUntil(page, readyPods(page, 'web'));
  await run(
    page,
    'kubectl expose pod web --port=80 --type=NodePort; sleep 2; minikube service web; sleep 1',
  );
  await expect(page.frameLocator('iframe').getByRole('heading')).toHaveText('Welcome to nginx!');
  await run(page, 'minikube delete');
  await expect(page.locator('[data-tree]', { hasText: 'Pod web' })).toHaveCount(0);
  await expect(page.locator('.stage')).toContainText('There is no cluster yet.');
  expect(errors).toEqual([]);
});
