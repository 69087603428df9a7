/** How the editor differs under exam conditions. */
import { parseTaskName } from '../../../worker/for-lessons.ts';
import { world } from '../../state/world.svelte.ts';

export const examEditor = {
  /** Makes vim the default editor, and turns off all help with YAML and the ordinary editor. */
  get isOn(): boolean {
    return parseTaskName(world.lessonId ?? '')?.conditions?.includes('vim') === true;
  },
};
