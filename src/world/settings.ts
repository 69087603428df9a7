/** The options of the console's commands as declarations of settings, for the documentation. */
import { realCommand } from '../host/processes/real-options-data.ts';
import { declaredOptions, type OptionSpec, withDashes } from '../lib/flags/getopt.ts';
import type { SettingsDeclaration } from '../lib/settings.ts';
import { onNodes } from './software/extras.ts';

/** The names include their dashes, because a command has both `-x` and `--name`. */
function declarationOf(program: string, options: OptionSpec): SettingsDeclaration {
  const declared = declaredOptions(options).filter(({ isNoted }) => !isNoted);
  const names = declared.flatMap((option) => option.names.map(withDashes));
  const lines = declared.map(({ names: own, takes, values }) => {
    const words = own.map((name) => withDashes(name) + (values ? `=${values.join('|')}` : ''));
    return `${takes === 'nothing' ? 'bool' : 'text'} ${words.join(' ')}`;
  });
  return {
    program,
    kind: 'flag',
    prefix: '',
    simulated: lines.join('\n'),
    notSimulated: [
      'text',
      ...(realCommand(program)?.options.filter((one) => !names.includes(one)) ?? []),
    ].join(' '),
  };
}

export const commandSettings: readonly SettingsDeclaration[] = [...onNodes].flatMap(
  ([name, { options }]) => (options === undefined ? [] : declarationOf(name, options)),
);
