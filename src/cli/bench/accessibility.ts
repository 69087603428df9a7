/**
 * Counts axe's violations in each state of the lesson panel: two languages, two themes, three
 * widths.
 */
import type { Page } from 'playwright';
import { measureBuiltPage } from './chromium.ts';
import type { Measurement } from './measure.ts';

const sizes = [
  { width: 1_440, height: 900 },
  { width: 1_024, height: 768 },
  { width: 390, height: 844 },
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
  await part('.big').waitFor();
  yield 'welcome';
  await part('.big').click();
  await part('.option').waitFor();
  await page.locator('.pace select').selectOption('5');
  await part('.foot .button').click();
  yield 'question and hint';
  const steps = await page.locator('.reader .head li').count();
  for (let step = 0; step < steps; step += 1) {
    await part('.option:enabled').click();
    await part('.body > :is(.command, .fault)').click();
    await part('.outcome').waitFor();
    if (step === 0) yield 'solved';
    await part('.foot .big').click();
  }
  await part('.ended').waitFor();
  yield 'end';
  await part('.course').click();
  await part('.entry').waitFor();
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
