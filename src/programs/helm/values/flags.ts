/** The flags that give values, for `install`, `upgrade`, `template` and `lint`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { readInput } from '../../../shell/command.ts';
import type { HelmContext } from '../context.ts';
import { type FlagValues, arrayFlag, listFlag } from '../flags.ts';
import { download } from '../repo/download.ts';
import { mergeValueOptions } from './options.ts';
import type { Values } from './values.ts';

export const valueFlags = {
  set: arrayFlag('set values on the command line (key1=val1,key2=val2)'),
  'set-file': arrayFlag('set values from files (key1=path1,key2=path2)'),
  'set-json': arrayFlag('set JSON values on the command line (key1=jsonval1,key2=jsonval2)'),
  'set-literal': arrayFlag('set a literal STRING value on the command line'),
  'set-string': arrayFlag('set STRING values on the command line (key1=val1,key2=val2)'),
  values: listFlag('specify values in a YAML file or a URL (can specify multiple)', { short: 'f' }),
};

/** Returns the user's values. */
export function readValues(
  helm: HelmContext,
  flags: FlagValues<typeof valueFlags>,
): Coroutine<Values> {
  const options = {
    files: flags.values,
    set: flags.set,
    setFile: flags['set-file'],
    setJson: flags['set-json'],
    setLiteral: flags['set-literal'],
    setString: flags['set-string'],
  };
  return mergeValueOptions(options, function* (path) {
    if (path.trim() === '-') return yield* readInput(helm.process);
    return /^(https?|oci):/.test(path) ? yield* download(helm, path) : helm.readFile(path);
  });
}
