/** Reads nano's settings from ~/.nanorc and its arguments. */
import { parseOptions } from '../../../../lib/flags/getopt.ts';
import { nanoOptions } from '../../../../lib/terminal/nano-options.ts';
import type { KeyModeFile } from '../key-mode.ts';

/** The settings that are on or off, with their options. */
const FLAGS = { tabstospaces: 'E', autoindent: 'i', linenumbers: 'l', constantshow: 'c' } as const;

export type NanoFlag = keyof typeof FLAGS;

export interface NanoSettings extends Partial<Record<NanoFlag, boolean>> {
  tabsize: number;
  /** The lines of ~/.nanorc that are not simulated. */
  readonly ignored: string[];
}

export function readSettings({ rc = '', args }: Pick<KeyModeFile, 'rc' | 'args'>): NanoSettings {
  const settings: NanoSettings = { tabsize: 8, ignored: [] };
  for (const line of rc.split('\n').map((each) => each.trim())) {
    const [, unset, name = '', size] = /^(un)?set\s+(\w+)(?:\s+"?([1-9]\d?)"?)?$/.exec(line) ?? [];
    if (name === 'tabsize' && size !== undefined) settings.tabsize = Number(size);
    else if (Object.hasOwn(FLAGS, name)) settings[name as NanoFlag] = unset === undefined;
    // These three are always on.
    else if (!/^(#|$|set\s+(mouse|nowrap|softwrap)$)/.test(line)) settings.ignored.push(line);
  }
  const options = parseOptions(args, nanoOptions, () => undefined);
  if ('problem' in options) return settings;
  for (const name of Object.keys(FLAGS) as NanoFlag[]) settings[name] ||= options.has(FLAGS[name]);
  settings.tabsize = Number(options.value('T') ?? settings.tabsize);
  return settings;
}
