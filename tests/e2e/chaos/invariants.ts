/** The conditions that must hold after every action. */
import { names } from './names.ts';
import { editorText, expectedText, fileList, isAtPrompt, readTerminal } from './typing.ts';
import { isShown, type User } from './user.ts';
import { readSessionKey, readWorld } from './world.ts';

/** Each returns true, or else may return what is wrong. */
export const invariants: Readonly<Record<string, (user: User) => Promise<boolean | string>>> = {
  async 'no internal error'({ page }) {
    return !(await isShown(page.getByText(names.page((m) => m.saveBugReport))));
  },

  async 'a close-up catches up with the shown time'({ page }) {
    return !(await isShown(page.locator('.close-up[aria-busy=true]')));
  },

  async 'a half-typed line stays'(user) {
    if (!user.halfLine) return true;
    const terminal = await readTerminal(user);
    const { number, text, isVisible, isEditing } = terminal;
    if (number !== user.halfLine.terminal || !isVisible || isEditing || !isAtPrompt(terminal))
      return true;
    return text.endsWith(user.halfLine.word) || `the console shows: ${text.slice(-100)}`;
  },

  async "a command's editor keeps its text"(user) {
    const expected = await expectedText(user);
    return !expected || isShown(editorText(user).filter({ hasText: expected.word }));
  },

  async 'a draft stays'(user) {
    const { draft, page } = user;
    const list = fileList(user);
    if (!draft || draft.sessionKey !== (await readSessionKey(page)) || !(await isShown(list)))
      return true;
    const path = `${draft.word}.txt`;
    if ((await list.inputValue()) !== path) {
      await list.focus();
      if (!(await list.textContent())?.includes(path)) return `${path} is not listed`;
      await list.selectOption(path);
    }
    return isShown(editorText(user).filter({ hasText: draft.word }));
  },

  async 'a command stays on some branch'({ page, commands }) {
    const { lessonId, session } = await readWorld(page);
    const saved = JSON.stringify(session);
    return commands.get(lessonId)?.find((line) => !saved.includes(JSON.stringify(line))) ?? true;
  },

  async 'a solved step stays solved'({ page, solvedSteps }) {
    const progress = await page.evaluate(() => localStorage.getItem('kubarium.progress'));
    return [...solvedSteps].find((step) => !progress?.includes(step)) ?? true;
  },
};
