/** Files on machines and in containers, with the services and settings that read them. */
import { say } from '../../../../lib/picture/words/files.ts';
import type { Form } from '../../form.ts';
import { arrange } from './arrange.ts';
import { placesOf } from './places.ts';
import { Sheet } from './sheet.ts';

export const files: Form = {
  title: say('title'),
  // Only a lesson says which files matter.
  appliesTo: () => false,
  async draw(context) {
    const sheet = new Sheet(context);
    return { ...arrange(sheet, await placesOf(context)), moments: sheet.moments };
  },
};
