/** Compares what two pages show of a session. */
import { expect, type Locator, test } from '@playwright/test';
import { names } from './names.ts';
import { readTerminal } from './typing.ts';
import { isShown, User } from './user.ts';

/** The text of each part of the page. A part that the layout hides is undefined. */
type View = Readonly<Record<string, string | undefined>>;

export async function readView(user: User): Promise<View> {
  const { page } = user;
  const labelled = (name: RegExp) => page.getByLabel(name);
  const parts = {
    time: labelled(names.page((m) => m.simulatedTime)).locator('b'),
    objects: page.locator('#stage-tree [role=treeitem]'),
    narration: labelled(names.page((m) => m.narration)).and(page.locator('section.line')),
    visitors: labelled(names.traffic((m) => m.visitors)).locator('.total'),
    steps: page.locator('.reader .head li'),
    goals: page.locator('.reader .goals li'),
    editors: page.locator('.editor-cover'),
  };
  const view: Record<string, string | undefined> = {};
  for (const [name, part] of Object.entries(parts))
    view[name] = (await part.allTextContents()).join(' | ').replaceAll(/\s+/g, ' ');
  // Before the first request, only a page that has played the future has a chart.
  if (!/[1-9]/.test(view['visitors'] ?? '')) view['visitors'] = 'none';
  if (!(await isShown(page.locator('#stage-tree')))) view['objects'] = undefined;
  const { text, isEditing } = await readTerminal(user);
  // A half-typed line is not part of the session.
  view['console'] = isEditing ? undefined : text.replace(/echow\d+x$/, '');
  return view;
}

/** Consoles of different heights show more or less of the same text. */
const haveSameEnd = (one: string, other: string): boolean =>
  one !== '' && other !== '' && (one.endsWith(other) || other.endsWith(one));

export async function expectSameView(
  invariant: string,
  user: User,
  readExpected: () => Promise<View>,
): Promise<void> {
  await user.until(invariant, async () => {
    const expected = await readExpected();
    for (const [part, shown] of Object.entries(await readView(user))) {
      const wanted = expected[part];
      if (shown === undefined || wanted === undefined || shown === wanted) continue;
      if (part !== 'console' || !haveSameEnd(shown, wanted))
        return `${part}: “${shown}” instead of “${wanted}”`;
    }
    return true;
  });
}

/** Without some files, the copy's `ls` would print something else. */
async function includeAllFiles(dialog: Locator): Promise<void> {
  const share = dialog.getByRole('button', { name: names.page((m) => m.share) });
  await expect(share).toBeEnabled({ timeout: 120_000 });
  for (const group of await dialog.locator('legend input').all()) await group.check();
  await share.click({ timeout: 120_000 });
}

/** Shares the session, opens the link with empty storage, and compares the two pages. */
export async function compareWithCopy(user: User): Promise<void> {
  const { page } = user;
  await user.showPane('console');
  await user.click(user.choice(names.page((m) => m.views.nodes)));
  const readClipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await user.click(user.button(names.page((m) => m.share)));
  const dialog = page.getByRole('dialog', { name: names.sharedFiles((m) => m.title) });
  const hasLink = async (): Promise<boolean> => (await readClipboard()) !== '';
  await user.until('Share answers', async () => (await hasLink()) || isShown(dialog));
  if (await isShown(dialog)) await includeAllFiles(dialog);
  await user.until('Share copies a link', hasLink);
  const link = new URL(await readClipboard());
  link.search = `view=nodes&lang=${await page.evaluate(() => document.documentElement.lang.slice(0, 2))}`;
  const { number } = await readTerminal(user);
  const isDemo = await user.isInDemo();
  const copy = await User.create(page.context().browser()!, page.viewportSize());
  try {
    await copy.open(link.href);
    await copy.showPane('console');
    if (number > 1) await copy.click(copy.choice(names.page((m) => `${m.terminal(number)}*`)));
    await expectSameView('a fresh copy shows the same', copy, async () => ({
      ...(await readView(user)),
      ...(isDemo && { narration: undefined, visitors: undefined }),
    }));
  } catch (error) {
    await copy.page.screenshot({ path: test.info().outputPath('copy.png') });
    throw error;
  } finally {
    await copy.page.context().close();
  }
}
