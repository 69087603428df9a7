/** The flags that give values, for `install`, `upgrade`, `template` and `lint`. */
import type { Coroutine } from '../../../kernel/index.ts';
import { readInput } from '../../../shell/command.ts';
import type { HelmContext } from '../context.ts';
import { type FlagValues, arrayFlag, listFlag } from '../flags.ts';
import { download } from '../repo/download.ts';
import { mergeValueOptions } from './options.ts';
import type { Values } from './values.ts';
import { hasCorrection } from '../../../lib/corrections.ts';
import { withoutInvalidBytes } from '../chart/load.ts';

export const valueFlags = {
  set: arrayFlag('override values, such as replicaCount=2,image.tag=v2'),
  'set-file': arrayFlag('set values from files (key1=path1,key2=path2)'),
  'set-json': arrayFlag("like --set, with values in JSON, such as 'ports=[80,443]'"),
  'set-literal': arrayFlag('override one value with exactly this text, including commas'),
  'set-string': arrayFlag('like --set, but numbers and true or false stay strings'),
  values: listFlag('override values from this file or URL; if repeated, the last one wins', {
    short: 'f',
  }),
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
  function* read(path: string): Coroutine<string> {
    if (path.trim() === '-') return yield* readInput(helm.process);
    return /^(https?|oci):/.test(path) ? yield* download(helm, path) : helm.readFile(path);
  }
  const isLenient = !hasCorrection(helm.process.machine, 'helmNeedsUnicode');
  return mergeValueOptions(options, function* (path) {
    const text = yield* read(path);
    return isLenient && options.files?.includes(path) ? withoutInvalidBytes(text) : text;
  });
}
