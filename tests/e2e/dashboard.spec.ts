import { expect, test } from '@playwright/test';
import { advanceUntil, collectErrors, consoleText, openHeld, readyPods, run } from './page.ts';
import { expectShownWhole, laptop } from './shown-whole.ts';

test.use(laptop);

test('a token from the console signs in to the Dashboard, where a form scales a Deployment', async ({
  page,
}) => {
  const errors = collectErrors(page);
  const tab = (name: string) => page.getByRole('tab', { name }).click();
  const frame = page.frameLocator('.browser iframe');
  await openHeld(page);
  await run(
    page,
    'kubectl apply -f https://raw.githubusercontent.com/kubernetes/dashboard/v2.7.0/aio/deploy/recommended.yaml',
  );
  await run(page, 'kubectl create deployment web --image=nginx; kubectl create sa dev');
  await run(page, 'kubectl create rolebinding dev --clusterrole=edit --serviceaccount=default:dev');
  await run(page, 'D=kubernetes-dashboard; kubectl -n $D rollout status deployment $D');
  await run(page, 'kubectl -n $D port-forward service/$D 8443:443 > /dev/null & sleep 1');
  await run(page, 'clear; kubectl create token dev');
  await expect.poll(() => consoleText(page)).toMatch(/^eyJ/);
  // The token is wrapped, and this is its second row.
  await page.locator('div.screen').click({ position: { x: 60, y: 26 } });
  await expect(page.getByText('The token is copied.')).toBeVisible();

  await tab('Browser');
  await page.getByLabel('Address').fill('https://localhost:8443');
  await page.keyboard.press('Enter');
  const proceed = page.getByRole('button', { name: 'Proceed to localhost' });
  await advanceUntil(page, proceed);
  await proceed.click();
  const token = frame.getByLabel('Token');
  await advanceUntil(page, token);
  await token.press('ControlOrMeta+v');
  // The frame is built again after a look at the nodes, and keeps the text.
  await tab('Nodes');
  await tab('Browser');
  await expect(token).toHaveValue(/^eyJ[\w-]+\.[\w-]+\.[\w-]{86}$/);
  await token.press('Enter');

  const scale = frame.getByRole('link', { name: 'Scale web', exact: true });
  await advanceUntil(page, scale);
  await expect(page.getByTitle('Answered by the Pod')).toContainText('kubernetes-dashboard-');
  await expectShownWhole(page.locator('.browser iframe'));
  await scale.click();
  const replicas = frame.getByLabel('Desired replicas');
  await advanceUntil(page, replicas);
  await expectShownWhole(page.locator('.browser iframe'));
  await replicas.fill('2');
  await frame.getByRole('button', { name: 'Scale' }).click();
  await tab('Nodes');
  await advanceUntil(page, readyPods(page, 'web-').nth(1));
  await tab('Browser');
  await expect(frame.getByRole('heading', { name: 'Deployments' })).toBeVisible();
  await expect(page.locator('.browser iframe')).toHaveAttribute('sandbox', 'allow-same-origin');
  expect(errors).toEqual([]);
});
