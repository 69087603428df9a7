/** Solving exam tasks and the vim lesson with key presses in vim. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { parse } from 'yaml';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { chooseHelp, atStep, finishStep, guess, inPanel, press } from './lesson-panel.ts';
import {
  advanceUntil,
  collectErrors,
  consoleField,
  consoleText,
  openLesson,
  releaseClock,
  run,
  startCommand,
  waitForPrompt,
} from './page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const specialKeys: Record<string, string> = {
  '<Enter>': 'Enter',
  '<Esc>': 'Escape',
  '<BS>': 'Backspace',
  '<C-v>': 'Control+v',
};

const vimOf = (page: Page) => page.locator('[data-keys=vim] .monaco-editor');

/** Presses each key in the vim that has the focus, and waits until it has quit. */
async function pressInVim(page: Page, keys: readonly string[]): Promise<void> {
  await expect(vimOf(page)).toHaveClass(/focused/);
  for (const part of keys.join('').split(/(<[\w-]+>)/)) {
    const special = specialKeys[part];
    await (special ? page.keyboard.press(special) : page.keyboard.type(part));
  }
  await expect(vimOf(page)).toHaveCount(0);
}

test('three exam tasks are solved in vim, without the mouse @release', async ({ page }) => {
  test.slow();
  const errors = collectErrors(page);
  const { keyboard } = page;
  const enter = async (line: string, output: string): Promise<void> => {
    await keyboard.type(`${line}\n`);
    await expect.poll(() => consoleText(page)).toContain(output);
  };
  const edit = async (command: string, ...keys: string[]): Promise<void> => {
    await keyboard.type(`${command}\n`);
    await pressInVim(page, keys);
    await expect.poll(() => consoleText(page)).toMatch(/\$\s*$/);
  };
  let current = 1;
  /** Opens a task and logs in. Returns the names and values in its text. */
  const openTask = async (number: number): Promise<string[]> => {
    while (current < number) {
      await keyboard.press('Alt+Shift+N');
      await expect(page.locator('.position')).toContainText(`Task ${++current} of`);
    }
    await expect.poll(() => consoleText(page)).toMatch(/^learner@laptop:~\$\s*$/);
    await expect(consoleField(page)).toBeFocused();
    await enter('kubectl get nodes', 'command not found');
    await enter('ssh control-plane', 'candidate@control-plane');
    return page.locator('.body :is(p:not(.host), li) code').allInnerTexts();
  };

  await page.goto('./?lang=en#exam=cka-1&seed=7');
  const start = page.getByRole('button', { name: 'Start the exam' });
  await expect(start).toBeEnabled();
  while (!(await start.evaluate((button) => button === document.activeElement)))
    await keyboard.press('Tab');
  await keyboard.press('Enter');

  await test.step('kubectl edit, with automatic indentation', async () => {
    const [, app, namespace, , portName, , service, , nodePort] = await openTask(1);
    const k = `k -n ${namespace}`;
    await edit(
      `${k} edit deploy ${app}`,
      '/name: server<Enter>',
      `oports:<Enter>- name: ${portName}<Enter>containerPort: 8080<Esc>`,
      ':wq<Enter>',
    );
    await enter(
      `${k} expose deploy ${app} --name ${service} --type NodePort --port 80 --target-port ${portName}`,
      'exposed',
    );
    await edit(`${k} edit svc ${service}`, '/nodePort<Enter>', `$ciw${nodePort}<Esc>`, 'ZZ');
  });

  await test.step('new manifests, with a vimrc, shifts, copies and undo', async () => {
    const [path, , volume, size, , , namespace, claim] = await openTask(4);
    await edit('vim ~/.vimrc', 'iset et ts=2 sw=2<Esc>', ':x<Enter>');
    await edit(
      'vim storage.yaml',
      `i---\napiVersion: v1\nkind: PersistentVolume\nmetadata: {name: ${volume}}\nspec:\n`,
      'storageClassName: manual\naccessModes: [ReadWriteOnce]\n',
      `capacity: {storage: ${size}}\nhostPath: {path: ${path}}<Esc>`,
      'V3k>',
      'gg7yyGp',
      '5ddu',
      `12GAClaim<Esc>j:s/${volume}/${claim}/<Enter>`,
      `GovolumeName: ${volume}\nresources: {requests: {storage: 500Mi}}<Esc>`,
      '0<C-v>kI  <Esc>',
      ':wq<Enter>',
    );
    await edit(
      'k run reader --image nginx:1.30 --dry-run=client -o yaml > pod.yaml; vim pod.yaml',
      '/resources<Enter>',
      'CvolumeMounts: [{name: data, mountPath: /data, readOnly: true}]<Esc>',
      `ovolumes: [{name: data, persistentVolumeClaim: {claimName: ${claim}}}]<Esc>`,
      '>>',
      ':wq<Enter>',
    );
    await enter(`k -n ${namespace} apply -f storage.yaml -f pod.yaml`, 'pod/reader created');
  });

  await test.step('a static Pod, with sudo', async () => {
    await openTask(17);
    await enter('cat /etc/kubernetes/manifests/kube-scheduler.yaml', 'Permission denied');
    await edit('sudo vim !$', 'gg20dd:q!<Enter>');
    await edit(
      '!!',
      ':%s/leader-election/leader-elect/<Enter>',
      'gg/--kubeconfig<Enter>',
      '$T/Cscheduler.conf<Esc>',
      ':wq<Enter>',
    );
  });

  await keyboard.press('Alt+Shift+H');
  await keyboard.type('Ada\n');
  const solved = page.locator('.exam-review summary:has(.full) > span.number');
  await expect(solved).toHaveText(['1', '4', '17'], { timeout: 240_000 });
  await expect(page.locator('.exam-review .habit')).toHaveCount(0);
  expect(errors).toEqual([]);
});

const id = 'edit-yaml-with-vim';
type Solution = Record<string, (string | { vim: string; keys: string[] })[]>;
const solutions: Record<string, Solution> = parse(
  readFileSync(new LessonFolder('lessons').locate(`${id}/lesson.yaml`), 'utf8'),
).solutions;

// `lesson check` has no vim, and runs each edit's `same` command instead.
for (const [number, [name, solution]] of Object.entries(solutions).entries()) {
  const tag = number === 0 ? '' : ' @release';
  test(`the keys of the solution ${name} solve the vim lesson${tag}`, async ({ page }) => {
    const errors = collectErrors(page);
    await openLesson(page, id);
    for (const [index, [step, actions]] of Object.entries(solution).entries()) {
      await atStep(page, index);
      if (step === 'edit-an-object') await guess(page);
      await releaseClock(page, 1);
      for (const action of actions) {
        if (typeof action !== 'string') {
          await startCommand(page, action.vim);
          await pressInVim(page, action.keys);
          await waitForPrompt(page);
        } else if (action.endsWith('# terminal 2')) {
          await press(page, '.command:has-text("In terminal 2")');
          await expect(page.locator('.xterm-rows').nth(1)).toContainText('Running');
        } else await run(page, action);
      }
      if (index < Object.keys(solution).length - 1) await finishStep(page);
    }
    await advanceUntil(page, inPanel(page, '.outcome'));
    expect(errors).toEqual([]);
  });
}

test('Show me presses the keys in vim @release', async ({ page }) => {
  await openLesson(page, id);
  await chooseHelp(page, 'Show me');
  await expect(inPanel(page, '.keys')).toContainText(':wq<Enter>');
  await releaseClock(page, 5);
  await expect.poll(() => consoleText(page)).toContain('deployment.apps/web configured');
  expect(await consoleText(page)).not.toContain('sed');
});
