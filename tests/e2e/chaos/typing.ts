/** Typing in the terminals and the editors. */
import type { Locator } from '@playwright/test';
import { advance } from '../page.ts';
import { names } from './names.ts';
import { isShown, type User } from './user.ts';
import { readSessionKey, readWorld } from './world.ts';

interface Terminal {
  readonly number: number;
  /** The visible rows, without white space, so that wrapping does not matter. */
  readonly text: string;
  readonly isEditing: boolean;
  readonly isVisible: boolean;
}

const terminals = ({ page }: User): Locator => page.locator('.slot[id^=terminal-]');
const activeTerminal = ({ page }: User): Locator => page.locator('[id^=terminal-].active');
const commandEditor = ({ page }: User): Locator => page.locator('[data-keys]:visible');
export const editorText = ({ page }: User): Locator => page.locator('.view-lines:visible');
export const fileList = ({ page }: User): Locator =>
  page.getByRole('combobox', { name: names.page((m) => m.file) });

export const readTerminal = (user: User): Promise<Terminal> =>
  activeTerminal(user).evaluateAll(([element]) => ({
    number: Number(element?.id.at(-1)),
    text: element?.querySelector('.xterm-rows')?.textContent.replaceAll(/\s/g, '') ?? '',
    isEditing: !!element?.querySelector('.editor-cover'),
    isVisible: !!element?.clientHeight,
  }));

export const isAtPrompt = ({ text }: Terminal): boolean => /\$(echow\d+x)?$/.test(text);

/** Gets an empty prompt in the active terminal, which may be running a command or an editor. */
export async function reachPrompt(user: User): Promise<void> {
  await user.showPane('console');
  let turns = 0;
  await user.until('the console answers', async () => {
    const terminal = await readTerminal(user);
    if (terminal.isEditing) await saveAndClose(user);
    else if (isAtPrompt(terminal)) return true;
    else if (++turns % 5 === 0) await advance(user.page, 1_000);
    return `no prompt after: ${terminal.text.slice(-100)}`;
  });
  await activeTerminal(user).locator('textarea').press('Control+u');
  if (user.halfLine?.terminal === (await readTerminal(user)).number) user.halfLine = undefined;
}

async function enterLine(user: User, line: string): Promise<void> {
  await reachPrompt(user);
  await user.page.keyboard.insertText(line);
  await user.enter('the console answers', () => user.page.keyboard.press('Enter'));
}

/** Runs a command to its end. Its exit code follows a new word. */
export async function runCommand(user: User, command: string): Promise<void> {
  const word = user.newWord();
  const line = `${command}; echo ${word}$?`;
  await enterLine(user, line);
  await user.playUntil('the console answers', async () => {
    const { text } = await readTerminal(user);
    return new RegExp(`${word}\\d.*\\$$`).test(text) || `it shows: ${text.slice(-100)}`;
  });
  const { lessonId } = await readWorld(user.page);
  user.commands.set(lessonId, [...(user.commands.get(lessonId) ?? []), line]);
}

export async function typeHalfLine(user: User): Promise<void> {
  await reachPrompt(user);
  const word = user.newWord();
  await user.page.keyboard.type(`echo ${word}`);
  user.halfLine = { terminal: (await readTerminal(user)).number, word };
}

async function expectSaved(user: User, print: string, word: string): Promise<void> {
  await runCommand(user, `${print} | grep -q ${word}`);
  await user.until('an editor saves', async () => {
    const { text } = await readTerminal(user);
    return /w\d+x0[^$]*\$$/.test(text) || `${print} does not print ${word}`;
  });
}

/** Opens an editor with a command, types a word, and leaves it unsaved. */
export async function startEditing(user: User, program: 'vim' | 'kubectl'): Promise<void> {
  const { page } = user;
  const [name, word] = [user.newWord(), user.newWord()];
  const isVim = program === 'vim';
  await enterLine(
    user,
    isVim ? `vim ${name}` : `kubectl create cm ${name}; kubectl edit cm ${name}`,
  );
  await advance(page, 2_000);
  await user.until('an editor opens', async () => (await readTerminal(user)).isEditing);
  await user.see('an editor opens', commandEditor(user).locator('.monaco-editor.focused'));
  if (isVim) await page.keyboard.type(`i${word}`);
  else await page.keyboard.insertText(`data: {a: ${word}} `);
  await user.see('an editor takes keys', editorText(user).filter({ hasText: word }));
  const { session, now: typedAt } = await readWorld(page);
  const input = JSON.stringify(session.inputs.findLast((each) => each.input.type === 'line'));
  const print = isVim ? `cat ${name}` : `kubectl get cm ${name} -o yaml`;
  const { number: terminal } = await readTerminal(user);
  user.unsaved = [...user.unsaved, { terminal, word, input, typedAt, print }];
}

/** Returns the unsaved text that the active terminal's editor must have at the time that is shown. */
export async function expectedText(user: User): Promise<User['unsaved'][number] | undefined> {
  if (user.unsaved.length === 0) return undefined;
  const { session, now } = await readWorld(user.page);
  const { number } = await readTerminal(user);
  return user.unsaved.find(
    ({ terminal, input, typedAt }) =>
      terminal === number && now >= typedAt && JSON.stringify(session.inputs).includes(input),
  );
}

/** Saves and closes the visible editor of a command. */
export async function saveAndClose(user: User): Promise<void> {
  const { page } = user;
  await user.click(commandEditor(user).locator('[data-ready=true]'));
  const expected = await expectedText(user);
  const { number } = await readTerminal(user);
  user.unsaved = user.unsaved.filter(({ terminal }) => terminal !== number);
  const isVim = (await commandEditor(user).getAttribute('data-keys')) === 'vim';
  await user.enter('an editor saves', async () => {
    if (!isVim) return user.click(user.button(names.editor((m) => m.saveAndClose)));
    await page.keyboard.press('Escape');
    await page.keyboard.type(':wq\n');
  });
  await user.playUntil('an editor closes', async () => !(await readTerminal(user)).isEditing);
  if (expected) await expectSaved(user, expected.print, expected.word);
}

export async function closeCommandEditors(user: User): Promise<void> {
  while ((await user.page.locator('.editor-cover').count()) > 0) await saveAndClose(user);
}

export async function toggleEditor(user: User): Promise<void> {
  await user.click(user.button(names.page((m) => m.editor)));
}

/** Types a word into a new file of the editor. */
export async function editFile(user: User, isSaved: boolean): Promise<void> {
  const { page } = user;
  await closeCommandEditors(user);
  const toggle = user.button(names.page((m) => m.editor));
  if ((await toggle.getAttribute('aria-pressed')) !== 'true') await toggleEditor(user);
  const sheet = page.locator('.sheet[data-ready=true]:visible');
  await user.see('an editor opens', sheet);
  const word = user.newWord();
  await user.click(user.button(names.editor((m) => m.newFile)));
  await page.getByRole('textbox', { name: names.editor((m) => m.newFileName) }).fill(`${word}.txt`);
  await page.keyboard.press('Enter');
  await user.see('an editor opens', editorText(user).filter({ hasNotText: /\S/ }));
  await user.click(sheet);
  await page.keyboard.type(word);
  await user.see('an editor takes keys', editorText(user).filter({ hasText: word }));
  user.draft = { sessionKey: await readSessionKey(page), word };
  if (!isSaved) return;
  await user.enter('an editor saves', () => page.keyboard.press('ControlOrMeta+s'));
  await advance(page, 1_000);
  await expectSaved(user, `cat ${word}.txt`, word);
}

export async function openTerminal(user: User): Promise<void> {
  if ((await terminals(user).count()) === 4) await closeTerminal(user);
  await user.showPane('console');
  const count = await terminals(user).count();
  await user.enter('a terminal opens', () => user.page.keyboard.press('Alt+Shift+Enter'));
  await advance(user.page, 1_000);
  await user.until(
    'a terminal opens',
    async () => (await terminals(user).count()) > count && isAtPrompt(await readTerminal(user)),
  );
  forgetTerminal(user, (await readTerminal(user)).number);
}

function forgetTerminal(user: User, number: number): void {
  user.unsaved = user.unsaved.filter(({ terminal }) => terminal !== number);
  if (user.halfLine?.terminal === number) user.halfLine = undefined;
}

/** Shows at least two terminals' tabs, and returns their numbers. */
async function showTabs(user: User): Promise<number[]> {
  if ((await terminals(user).count()) < 2) await openTerminal(user);
  await user.showPane('console');
  return terminals(user).evaluateAll((all) => all.map(({ id }) => Number(id.at(-1))));
}

export async function closeTerminal(user: User): Promise<void> {
  const number = Math.max(...(await showTabs(user)));
  const close = user.page.getByLabel(names.console((m) => m.closeTerminal(number)));
  forgetTerminal(user, number);
  await user.enter('a terminal closes', () => user.click(close));
  await user.playUntil('a terminal closes', async () => !(await isShown(close)));
}

export async function switchTerminal(user: User): Promise<void> {
  const numbers = await showTabs(user);
  const { number } = await readTerminal(user);
  const next = numbers.find((each) => each > number) ?? 1;
  await user.click(user.choice(names.page((m) => `${m.terminal(next)}*`)));
  await user.until(
    'a tab shows its terminal',
    async () => (await readTerminal(user)).number === next,
  );
}
