/** Course plans and the gradebook, which cover the open session and must leave it as it is. */
import { packText } from '../../../src/app/session/share.ts';
import { packOfPlan, samplePlan } from '../sample-plan.ts';
import { names } from './names.ts';
import { leave } from './navigation.ts';
import type { User } from './user.ts';

const result = 'tests/sessions/681b9d90/formats/incident.result.json';

const openPage = (user: User, name: string): Promise<void> =>
  leave(user, () => user.page.goto(new URL(`#${name}`, user.page.url()).href));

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
    const chooser = user.page.waitForEvent('filechooser');
    await user.click(user.button(names.marks((m) => m.chooseFiles)));
    await (await chooser).setFiles(result);
    await user.page.locator('.grades tbody tr').first().waitFor();
  },
};

export const teachingVariants = Object.keys(variants);

export const teach = (user: User, variant: string): Promise<void> => variants[variant]!(user);
