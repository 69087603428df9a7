/** A workload that is too much for the simulation: its note, and the way back. */
import { expect, type Page, test } from '@playwright/test';
import { consoleText, openPage, run, setSpeed, waitForPrompt } from './page.ts';

const flood = `kubectl run flood --image=busybox -- sh -c 'while true; do date; done'`;
const goBack = (page: Page) => page.getByRole('button', { name: 'Go back to before it started' });

async function expectOnlyEarlierWork(page: Page): Promise<void> {
  await expect(goBack(page)).toHaveCount(0);
  await waitForPrompt(page);
  await run(page, 'echo "found $(kubectl get pods,secrets -o name)."');
  await expect.poll(() => consoleText(page)).toContain('found secret/earlier.');
}

test('a flood is named, and the page goes back to before its command', async ({ page }) => {
  await openPage(page);
  await setSpeed(page, '5');
  await run(page, 'kubectl create secret generic earlier');
  await run(page, flood);
  await run(page, 'kubectl get pods');
  await expect(page.getByText('pod/flood is too much work')).toBeVisible({ timeout: 60_000 });
  await goBack(page).click();
  await expect(page.getByText(`Undone: ${flood}`)).toBeVisible();
  await expectOnlyEarlierWork(page);
});

test('the replay of a long flood can be cut short @release', async ({ page }) => {
  await openPage(page);
  const typed = (at: number, text: string) => ({
    at,
    input: { type: 'line', terminal: 'console', text },
  });
  const inputs = [
    typed(130_000, 'kubectl create secret generic earlier'),
    typed(135_000, flood),
    typed(7_200_000, 'echo later'),
  ];
  const header = { format: 'kubarium-session', version: 1, world: 'three-nodes', seed: 1 };
  const text = JSON.stringify({ ...header, epoch: Date.UTC(2026, 0, 5), inputs, until: 7_200_000 });
  await page.getByRole('button', { name: 'Session', exact: true }).click();
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Import a file' }).click();
  const file = { name: 'flood.json', mimeType: 'application/json', buffer: Buffer.from(text) };
  await (await chooser).setFiles(file);

  await expect(page.getByText('pod/flood makes this slow.')).toBeVisible({ timeout: 60_000 });
  await goBack(page).click();
  await expectOnlyEarlierWork(page);
});
