/** Using the timeline, branches, visitors and What if?. */
import type { Locator } from '@playwright/test';
import { advance, inClusterView } from '../page.ts';
import { names } from './names.ts';
import { closeCommandEditors, runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld, waitForTurn } from './world.ts';

export const createWebsite =
  'kubectl create deploy web --image=nginx; kubectl expose deploy web --port=80';

export const replayButton = (user: User): Locator => user.button(names.whatIf((m) => m.replay));

export const isInWhatIf = async ({ page }: User): Promise<boolean> =>
  (await readWorld(page)).playback.whatIf?.isRequested === true;

/** Creates an object, and returns its name. */
async function changeCluster(user: User): Promise<string> {
  const name = user.newWord();
  await runCommand(user, `kubectl create cm ${name}`);
  return name;
}

/** Drags the timeline from its end to a percentage of its width. */
export async function drag(user: User, percent: number): Promise<void> {
  const { page } = user;
  const slider = page.getByRole('slider', { name: names.page((m) => m.position) });
  await user.see('a control is offered', slider);
  await user.until('the timeline reaches the latest moment', async () => {
    const { until } = (await readWorld(page)).playback;
    return Math.abs(Number(await slider.getAttribute('aria-valuemax')) - until) < 2;
  });
  const { x, y, width, height } = (await slider.boundingBox())!;
  await page.mouse.move(x + width - 7, y + height / 2);
  await page.mouse.down();
  for (const stop of [60, 30, percent]) {
    await page.mouse.move(x + 7 + ((width - 14) * stop) / 100, y + height / 2);
    await waitForTurn(page);
  }
  await page.mouse.up();
  await page.mouse.move(0, 0);
  await user.settle();
}

export async function goToLatest(user: User): Promise<void> {
  const isLatest = async (): Promise<boolean> => {
    const { now, playback } = await readWorld(user.page);
    return now >= playback.until - 1;
  };
  const button = user.button(names.page((m) => m.toNow));
  if (await isShown(button)) await user.click(button);
  else await user.page.getByRole('slider', { name: names.page((m) => m.position) }).press('End');
  await user.until('the timeline reaches the latest moment', isLatest);
  await user.settle();
}

/** Clicks a button of the playback bar. A small bar shows some only beside the narration's list. */
async function clickInBar(user: User, name: RegExp): Promise<void> {
  if (!(await isShown(user.button(name))))
    await user.click(user.button(names.page((m) => m.narrationMore)));
  await user.click(user.button(name));
}

async function changeBranch(user: User, gesture: () => Promise<void>): Promise<void> {
  const readBranch = async (): Promise<string> => (await readWorld(user.page)).playback.branch;
  const before = await readBranch();
  await gesture();
  await user.until('the branch changes', async () => (await readBranch()) !== before);
  await user.settle();
  const closeList = user.button(names.page((m) => m.narrationLess));
  if (await isShown(closeList)) await user.click(closeList);
}

export async function undo(user: User): Promise<void> {
  if (
    !(await readWorld(user.page)).playback.canUndo ||
    user.commands.size === 0 ||
    (await user.isInDemo())
  )
    await changeCluster(user);
  const name = names.page((m) => m.undo);
  await changeBranch(user, () => clickInBar(user, name));
}

/** Starts a fork loop, and takes the offer to go back. */
export async function goBackBeforeRunaway(user: User): Promise<void> {
  await changeCluster(user);
  await runCommand(user, `sh -c 'while :; do sleep 1 & done'`);
  const offer = user.button(names.page((m) => m.goBackBefore));
  await user.see('a control is offered', offer);
  await changeBranch(user, () => user.click(offer));
}

export async function typeInPast(user: User): Promise<void> {
  await drag(user, 40);
  await changeCluster(user);
}

const branchesName = names.page((m) => m.branches);

async function ensureBranches(user: User): Promise<void> {
  if ((await readWorld(user.page)).playback.branches.length > 1) return;
  await changeCluster(user);
  await undo(user);
}

export async function switchBranch(user: User): Promise<void> {
  await ensureBranches(user);
  await changeBranch(user, async () => {
    await clickInBar(user, branchesName);
    const menu = user.page.locator(':popover-open, [role=menu]');
    // Each branch starts with its time, and the current one is first.
    await user.click(menu.locator(user.choice(/^\d+:\d\d/)).nth(1));
  });
}

export async function toggleVisitors(user: User): Promise<void> {
  const { page } = user;
  await closeCommandEditors(user);
  await runCommand(user, createWebsite);
  await user.click(user.choice(names.page((m) => m.views.nodes)));
  const service = inClusterView(page, /^Service web/);
  await user.see('a new object is drawn', service);
  await service.first().press('Enter');
  await user.showPane('inspector');
  const toggle = user
    .button(names.traffic((m) => m.start))
    .or(user.button(names.traffic((m) => m.stop)));
  await user.enter('visitors start and stop', () => user.click(toggle));
  await advance(page, 2_000);
  await user.see(
    'visitors start and stop',
    page.getByRole('region', { name: names.traffic((m) => m.visitors) }),
  );
  await page.keyboard.press('Escape');
}

/** Opens the chart's details, and then folds it. */
export async function resizeChart(user: User): Promise<void> {
  const chart = user.page.getByRole('region', { name: names.traffic((m) => m.visitors) });
  if (!(await isShown(chart))) return;
  const details = chart.getByRole('button', { name: names.traffic((m) => m.details) });
  await user.click(details);
  await user.see('the chart opens', chart.getByRole('group'));
  await user.click(chart.getByRole('button').first());
}

export async function startWhatIf(user: User): Promise<void> {
  if (await isInWhatIf(user)) return;
  const button = user.choice(names.whatIf((m) => m.whatIf));
  if (!(await isShown(button))) await ensureBranches(user);
  const name = await changeCluster(user);
  await changeBranch(user, async () => {
    if (!(await isShown(button))) await clickInBar(user, branchesName);
    await user.click(button);
    await user.click(user.page.getByRole('dialog').getByRole('button', { name }));
  });
  await user.see('What if? starts', replayButton(user));
}

export async function compareWhatIf(user: User): Promise<void> {
  await goToLatest(user);
  await closeCommandEditors(user);
  await startWhatIf(user);
  await changeCluster(user);
  await user.click(replayButton(user));
  const dialog = user.page.getByRole('dialog', { name: names.whatIf((m) => m.comparison) });
  // The worker answers while it replays, so turns do not measure this wait.
  await user.page.getByRole('dialog').getByRole('progressbar').waitFor({ state: 'hidden' });
  await user.see('What if? compares', dialog);
  await user.page.keyboard.press('Escape');
}
