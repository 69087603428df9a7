/** Course plans and the gradebook, which cover the open session and must leave it as it is. */
import { packText } from '../../../src/app/session/share.ts';
import { packOfPlan, samplePlan } from '../sample-plan.ts';
import { names } from './names.ts';
import { leave } from './navigation.ts';
import type { User } from './user.ts';

const result = 'tests/sessions/681b9d90/formats/incident.result.json';
const classList = 'tests/sessions/266323ca/formats/class-list-excel-1252.csv';

const openPage = (user: User, name: string): Promise<void> =>
  leave(user, () => user.page.goto(new URL(`#${name}`, user.page.url()).href));

async function chooseForMarks(user: User, file: string): Promise<void> {
  const chooser = user.page.waitForEvent('filechooser');
  await user.click(user.button(names.marks((m) => m.chooseFiles)));
  await (await chooser).setFiles(file);
}

const variants: Readonly<Record<string, (user: User) => Promise<void>>> = {
  async plan(user) {
    const word = user.newWord();
    await openPage(user, 'plans');
    await user.click(user.button(names.planEditor((m) => m.newPlan)));
    await user.page.getByRole('textbox', { name: names.planEditor((m) => m.title) }).fill(word);
    await user.page.goBack();
    await user.see("a plan's title stays", user.page.getByRole('link', { name: word }));
  },

  async follow(user) {
    const link = new URL(`#pack=${packText(packOfPlan(samplePlan))}`, user.page.url()).href;
    await leave(user, async () => {
      await user.page.goto(link);
      await user.see('a plan opens', user.page.getByRole('heading', { name: samplePlan.title }));
    });
  },

  /** The verification goes on during the next actions. */
  async marks(user) {
    await openPage(user, 'marks');
    await chooseForMarks(user, result);
    await user.page.locator('.grades tbody tr').first().waitFor();
    const download = user.page.waitForEvent('download');
    await user.click(user.button(names.marks((m) => m.downloadWorkbook)));
    await download;
    await chooseForMarks(user, classList);
    const dialog = user.page.getByRole('dialog');
    await dialog.getByRole('combobox').selectOption('windows-1252');
    await user.see('a class list is shown in the chosen encoding', dialog.getByText('Léarner'));
    await user.page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
  },
};

export const teachingVariants = Object.keys(variants);

export const teach = (user: User, variant: string): Promise<void> => variants[variant]!(user);
