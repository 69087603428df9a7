/** Going to lessons, dialogs and other sessions, and using the browser's own buttons. */
import type { Locator } from '@playwright/test';
import { advance, storeText } from '../page.ts';
import { names } from './names.ts';
import { expectSameView, readView } from './same-view.ts';
import { goToLatest, isInWhatIf, replayButton } from './time-travel.ts';
import { runCommand } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readWorld, waitForTurn } from './world.ts';
import { earlierLink } from '../earlier-link.ts';

declare const kubarium: { readonly world: { readonly lessonId: string | undefined } };
declare const navigation: { readonly canGoBack: boolean; readonly canGoForward: boolean };

export const firstLesson = 'what-is-kubernetes';

const catalogueExit = (user: User): Locator =>
  user
    .button(names.catalogue((m) => m.backToLesson))
    .or(user.button(names.catalogue((m) => m.backToCluster)));

const isCatalogue = (hash: string): boolean => /^#(lessons|path|plans?|marks)\b/.test(hash);

const isCatalogueOpen = async ({ page }: User): Promise<boolean> =>
  isCatalogue(await page.evaluate(() => location.hash));

/** Waits until the page shows what its address names. */
async function arrive(user: User): Promise<void> {
  await user.until('the page follows its address', async () => {
    const hash = await user.page.evaluate(() => location.hash);
    const isCovered = await isShown(catalogueExit(user));
    if (isCatalogue(hash)) return isCovered;
    const { lessonId, session } = await readWorld(user.page);
    const wanted = /^#lesson=(.*)/.exec(hash)?.[1];
    return (
      (!isCovered && lessonId === wanted && session.lesson?.id === wanted) ||
      `“${hash}” shows ${lessonId}`
    );
  });
  await user.settle();
}

/** A draft that has been saved belongs to its session, and need not outlast a visit as a draft. */
async function forgetSavedDraft(user: User): Promise<void> {
  const { session } = await readWorld(user.page);
  if (user.draft && JSON.stringify(session).includes(user.draft.word)) user.draft = undefined;
}

export async function leave(user: User, gesture: () => Promise<unknown>): Promise<void> {
  await forgetSavedDraft(user);
  user.halfLine = undefined;
  await gesture();
  await arrive(user);
}

export async function openCatalogue(user: User): Promise<void> {
  await user.click(user.page.getByRole('link', { name: names.page((m) => m.catalogue) }));
  await user.see('the catalogue opens', catalogueExit(user));
}

/** Opens a learning path, and follows or leaves it. */
export async function visitPath(user: User, aim: string): Promise<void> {
  await openCatalogue(user);
  await user.click(user.page.locator(`a[href="#path=${aim}"]`));
  await user.see('a path opens', user.page.locator('#path-title'));
  if (aim === 'teach') return;
  const follow = user.button(names.catalogue((m) => m.followPath));
  await user.click(follow.or(user.button(names.catalogue((m) => m.leavePath))));
}

export async function closeCatalogue(user: User): Promise<void> {
  if (!(await isCatalogueOpen(user))) return;
  await user.click(catalogueExit(user));
  await arrive(user);
}

const addressOf = ({ page }: User, id: string): string => new URL(`#lesson=${id}`, page.url()).href;

export async function goToLesson(user: User, id: string): Promise<void> {
  await leave(user, () => user.page.goto(addressOf(user, id)));
}

/** Chooses a lesson, and goes back or to another one without waiting for its cluster. */
export async function changeMind(user: User, next: string): Promise<void> {
  const { page } = user;
  const { lessonId } = await readWorld(page);
  const abandoned = lessonId === 'nobody-lives-here' ? 'your-first-pod' : 'nobody-lives-here';
  await leave(user, async () => {
    await page.goto(addressOf(user, abandoned));
    await page.waitForFunction((id) => kubarium.world.lessonId === id, abandoned);
    await (next === 'back' ? page.goBack() : page.goto(addressOf(user, next)));
  });
}

export async function goToSandbox(user: User): Promise<void> {
  await openCatalogue(user);
  await leave(user, () => user.click(user.button(names.catalogue((m) => `${m.ownCluster}*`))));
}

export async function chooseInSessionMenu(user: User, name: RegExp): Promise<void> {
  await user.click(user.button(names.page((m) => m.session)));
  await user.click(user.choice(name));
}

/** Opens the world `cloud`, and may add or remove a node. Later actions then seek across that change. */
export async function goToCloud(user: User, variant: string): Promise<void> {
  user.commands.delete(undefined);
  await leave(user, async () => {
    await chooseInSessionMenu(
      user,
      names.page((m) => `${m.worldCloud}*`),
    );
    await user.until('the world cloud opens', async () => {
      const { session } = await readWorld(user.page);
      return !session.lesson && session.world.startsWith('cloud') && session.inputs.length === 0;
    });
  });
  if (variant === 'stay') return;
  await runCommand(user, 'nodepool autoscale --off');
  await runCommand(user, `(nodepool resize ${variant === 'grow' ? 4 : 2} > /dev/null &)`);
  await advance(user.page, 40_000);
}

export async function goToStartingPoint(user: User): Promise<void> {
  user.commands.delete(undefined);
  await leave(user, async () => {
    await chooseInSessionMenu(
      user,
      names.starts((m) => `${m.web.title}*`),
    );
    await user.until('a starting point opens', async () => {
      const { session } = await readWorld(user.page);
      const inputs = JSON.stringify(session.inputs);
      return !session.lesson && inputs.includes('visitors') && !/w\d+x/.test(inputs);
    });
  });
}

/** Opens a link from 1.0.0, and stays in its cluster or continues in a new one. */
export async function goToEarlierSession(user: User, choice: string): Promise<void> {
  const { page } = user;
  const word = user.newWord();
  const hasOpened = async (isOld: boolean): Promise<boolean> => {
    const { session, playback } = await readWorld(page);
    return JSON.stringify(session.inputs).includes(word) && 'earlierRules' in playback === isOld;
  };
  user.commands.delete(undefined);
  await leave(user, async () => {
    await page.goto(new URL(earlierLink(`touch ${word}`), page.url()).href);
    await user.until('an earlier session opens', () => hasOpened(true));
  });
  if (choice === 'move')
    await leave(user, async () => {
      await chooseInSessionMenu(
        user,
        names.newCluster((m) => `${m.title}…`),
      );
      await user.click(user.button(names.newCluster((m) => m.action)));
      await user.until('a new cluster has the files', () => hasOpened(false));
    });
  // On a phone, a notice covers controls until it is closed.
  const dismiss = page.locator('.notice').getByRole('button').last();
  if (await isShown(dismiss)) await user.click(dismiss);
}

export async function visitDialog(user: User, which: string): Promise<void> {
  if (which === 'help') await user.click(user.button(names.page((m) => m.help)));
  else
    await chooseInSessionMenu(
      user,
      names.page((m) => m.storedWork),
    );
  const dialog = user.page.getByRole('dialog');
  await user.see('a dialog opens', dialog);
  await user.page.keyboard.press('Escape');
  await user.until('Escape closes a dialog', async () => !(await isShown(dialog)));
}

export async function goBack(user: User): Promise<void> {
  if (!(await user.page.evaluate(() => navigation.canGoBack))) await openCatalogue(user);
  await leave(user, () => user.page.goBack());
}

export async function goForward(user: User): Promise<void> {
  if (!(await user.page.evaluate(() => navigation.canGoForward))) await goBack(user);
  await leave(user, () => user.page.goForward());
}

export async function begin(user: User): Promise<void> {
  await user.open('./');
  await user.click(user.button(names.page((m) => m.begin)));
  await user.page.waitForURL(/#lesson=/);
  await arrive(user);
}

/** After an earlier reload, the last command would run again, so the moment would differ. */
async function waitForSave(user: User): Promise<void> {
  for (let turn = 0; turn < 20; turn++) await waitForTurn(user.page);
  const { session } = await readWorld(user.page);
  const lastWord = JSON.stringify(session.inputs).match(/w\d+x/g)?.at(-1) ?? '';
  await user.until('the session is stored', async () =>
    (await storeText(user.page)).includes(lastWord),
  );
}

export async function reload(user: User): Promise<void> {
  await waitForSave(user);
  const wasInWhatIf = await isInWhatIf(user);
  // A session without work is not stored.
  const hasWork = user.commands.has((await readWorld(user.page)).lessonId);
  const { time } = await readView(user);
  await forgetSavedDraft(user);
  await user.page.reload();
  await user.settle();
  if (wasInWhatIf) await user.see('What if? survives a reload', replayButton(user));
  if (hasWork)
    await expectSameView('a reload returns to the same moment', user, async () => ({ time }));
}

/** Solves the first lesson's first step, or else its second. */
export async function solveStep(user: User): Promise<void> {
  const { page } = user;
  if ((await readWorld(page)).lessonId !== firstLesson) await goToLesson(user, firstLesson);
  await goToLatest(user);
  const isSolved = async (index: number): Promise<boolean> =>
    (await readWorld(page)).lesson?.steps[index]?.solvedAt !== undefined;
  const index = (await isSolved(0)) ? 1 : 0;
  const step = (await readWorld(page)).lesson!.steps[index]!.id;
  await user.playUntil('F9 starts the next step', async () => {
    if ((await readWorld(page)).lesson?.step === step) return true;
    await page.keyboard.press('F9');
    return false;
  });
  await runCommand(
    user,
    index === 0 ? 'kubectl get nodes' : 'kubectl run web --image=nginx; kubectl get pods',
  );
  await user.playUntil('a solution solves its step', () => isSolved(index));
  user.solvedSteps.add(step);
}
