/** Merges `-f` and the `--set` flags into user values. Follows Helm's pkg/cli/values/options.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { parseJsonWithinDepth } from '../../../lib/depth.ts';
import { ChartError, withPrefix } from '../chart/chart.ts';
import { wrapError } from '../errors.ts';
import { type ValueSyntax, parseSetInto, typedValue } from './set-parser.ts';
import { type Values, mergeMaps, parseValuesFile } from './values.ts';

/** The arguments of each flag, in the order in which they were given. */
export interface ValueOptions {
  /** `-f` and `--values`. */
  readonly files?: readonly string[];
  readonly set?: readonly string[];
  readonly setString?: readonly string[];
  readonly setJson?: readonly string[];
  readonly setFile?: readonly string[];
  readonly setLiteral?: readonly string[];
}

/**
 * Returns the user's values. Throws a ChartError.
 * @param read returns the text at a path, at a URL or, for `-`, on standard input. It throws if
 *   there is none, as `readFile` in chart/load.ts does.
 */
export function* mergeValueOptions(
  options: ValueOptions,
  read: (path: string) => Coroutine<string>,
): Coroutine<Values> {
  let values: Values = {};
  for (const path of options.files ?? []) {
    const text = yield* read(path);
    values = mergeMaps(
      values,
      withPrefix(`failed to parse ${path}`, () => parseValuesFile(text)),
    );
  }
  for (const text of options.setJson ?? []) values = withJson(values, text);
  const apply = (flag: string, texts: readonly string[] | undefined, syntax: ValueSyntax) =>
    withPrefix(`failed parsing ${flag} data`, () => {
      for (const text of texts ?? []) parseSetInto(values, text, syntax);
    });
  apply('--set', options.set, typedValue);
  apply('--set-string', options.setString, (text) => text);
  // The parser cannot wait for a file. So it runs twice, and the first run finds the paths.
  const contents = new Map<string, string>();
  apply('--set-file', options.setFile, (path) => (contents.set(path, ''), ''));
  try {
    for (const path of contents.keys()) contents.set(path, yield* read(path));
  } catch (error) {
    throw wrapError('failed parsing --set-file data', error);
  }
  apply('--set-file', options.setFile, (path) => contents.get(path));
  apply('--set-literal', options.setLiteral, 'literal');
  return values;
}

function withJson(values: Values, text: string): Values {
  const isObject = text.trim().startsWith('{');
  try {
    if (isObject) return mergeMaps(values, parseJsonWithinDepth(text) as Values);
    parseSetInto(values, text, 'json');
    return values;
  } catch (error) {
    if (!(error instanceof ChartError || error instanceof SyntaxError)) throw error;
    throw new ChartError(`failed parsing --set-json data ${isObject ? 'JSON: ' : ''}${text}`);
  }
}
