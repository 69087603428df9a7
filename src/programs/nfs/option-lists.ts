/** Lists of options such as `rw,vers=4.1`. */
import type { GivenSetting } from '../../lib/settings.ts';

export const settingsOf = (options: readonly string[]): readonly GivenSetting[] =>
  options.map((option) => {
    const [name = '', value = 'true'] = option.split(/=(.*)/);
    return [name, value];
  });
