/**
 * Counts axe's violations in each state of the lesson panel: two languages, two themes, three
 * widths.
 */
import type { Page } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import type { Measurement } from './measure.ts';

/** The lesson is played on in the last one. */
const sizes = [
  { width: 390, height: 844 },
  { width: 1_024, height: 768 },
  { width: 1_366, height: 650 },
];

/**
 * Prints each violation, and returns the total. Returns nothing without a built page or Chromium.
 */
export function measureAccessibility(root: string): Promise<readonly Measurement[]> {
  return measureBuiltPage(root, async (browser, url) => {
    const found: number[] = [];
    for (const query of ['en&theme=abyss', 'en&theme=chart', 'zh&theme=abyss', 'zh&theme=chart']) {
      const context = await browser.newContext({
        serviceWorkers: 'block',
        reducedMotion: 'reduce',
      });
      context.setDefaultTimeout(120_000);
      const page = await context.newPage();
      await page.goto(`${url}?lang=${query}`);
      for await (const state of statesOf(page)) {
        for (const size of sizes) {
          await page.setViewportSize(size);
          found.push(await violations(page, `${state}, ${query}, ${size.width} px`));
        }
      }
      await context.close();
    }
    const value = found.reduce((sum, each) => sum + each, 0);
    return [
      {
        name: `axe violations, in ${found.length} views`,
        value,
        unit: 'found',
        aim: '0',
        bareSteps: 0,
      },
    ];
  });
}

/** Plays the first lesson, and yields the name of each state that it reaches. */
async function* statesOf(page: Page): AsyncGenerator<string> {
  const part = (selector: string) => page.locator('.reader').locator(selector).first();
  const solve = async (command: string): Promise<void> => {
    await page.locator('.xterm').click();
    await page.keyboard.type(`${command}\n`);
    await part('.outcome').waitFor();
  };
  const goOn = async (): Promise<void> => {
    await part('.foot .big').waitFor();
    await part('.scroller').press('End');
    await part('.foot .big:not(.unread)').click();
  };
  await part('.big').waitFor();
  yield 'welcome';
  await part('.big').click();
  await page.locator('[data-open=true]').waitFor({ state: 'attached' });
  await part('.foot .stuck').click();
  await page.locator('.floating button').first().click();
  yield 'task and hint';
  await solve('kubectl get nodes');
  yield 'solved';
  await goOn();
  await part('.prediction').waitFor();
  yield 'guess';
  await part('.head li button').click();
  yield 'earlier step';
  await part('.earlier .big').click();
  await part('.prediction .option').click();
  await solve('kubectl run web --image=nginx; kubectl get pods');
  await goOn();
  await part('.task .visit').click();
  await goOn();
  await part('.prediction .option').click();
  await part('.task .fault').click();
  // The node refuses the connection until kube-proxy knows that the Pod is ready again.
  for (let tries = 0; tries < 60 && !(await part('.outcome').isVisible()); tries += 1) {
    await part('.task .visit').dispatchEvent('click');
    await page.waitForTimeout(2_000);
  }
  yield 'website';
  await goOn();
  await part('.ask').waitFor();
  yield 'question';
  for (const option of await page.locator('.reader .option').all()) {
    await option.click();
    await option.and(page.locator('[aria-pressed=true]')).waitFor();
    if (await part('.option.right').isVisible()) break;
  }
  await goOn();
  await part('.outcome').waitFor();
  await goOn();
  await part('.foot .stuck').waitFor();
  await solve('kubectl run cache --image=redis');
  await goOn();
  await part('.banner').waitFor();
  yield 'end';
  await page.evaluate(() => (location.hash = '#lessons'));
  await page.locator('.entry').first().waitFor();
  yield 'lessons';
}

async function violations(page: Page, where: string): Promise<number> {
  const { AxeBuilder } = await import('@axe-core/playwright');
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });
  const found = (await axe.analyze()).violations;
  for (const { id, nodes } of found) {
    process.stderr.write(
      `${where}: ${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}\n`,
    );
  }
  return found.length;
}
