/** The chaos test skips what the page hides. So a renamed element would silently turn a check off. */
import { expect, test } from '@playwright/test';
import { invariants } from './chaos/invariants.ts';
import { firstLesson } from './chaos/navigation.ts';
import { readView } from './chaos/same-view.ts';
import { toggleVisitors } from './chaos/time-travel.ts';
import { editFile, startEditing, typeHalfLine } from './chaos/typing.ts';
import { User } from './chaos/user.ts';

test('the chaos test notices lost work, and reads every part of the page @release', async ({
  browser,
}) => {
  const user = await User.create(browser, { width: 1366, height: 650 });
  const expectBroken = async (name) => expect(await invariants[name](user), name).not.toBe(true);
  await user.open(`./#lesson=${firstLesson}`);
  await toggleVisitors(user);
  await expect
    .poll(() => readView(user))
    .toEqual({
      time: expect.stringMatching(/\d:\d\d/),
      objects: expect.stringContaining('Service web'),
      narration: expect.stringMatching(/\w/),
      visitors: expect.stringMatching(/[1-9]/),
      steps: expect.stringContaining('Step 1'),
      goals: expect.stringContaining('nodes'),
      editors: '',
      console: expect.stringContaining('exposed'),
    });

  const word = 'neverTyped';
  user.solvedSteps.add(word);
  await expectBroken('a solved step stays solved');
  user.commands.set(firstLesson, [word]);
  await expectBroken('a command stays on some branch');

  await typeHalfLine(user);
  await expect(user.page.locator('.xterm-rows')).toContainText(user.halfLine.word);
  user.halfLine = { ...user.halfLine, word };
  await expectBroken('a half-typed line stays');

  await editFile(user, false);
  user.draft = { ...user.draft, word };
  await expectBroken('a draft stays');

  await startEditing(user, 'vim');
  expect((await readView(user)).editors).toContain('editor');
  user.unsaved = [{ ...user.unsaved[0], word }];
  await expectBroken("a command's editor keeps its text");
  await user.page.context().close();
});
