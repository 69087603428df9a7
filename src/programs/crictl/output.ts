/** crictl's formats for `--output`. */
import { TemplateError, TemplateRunner, parseTemplate } from '../../lib/go-template/index.ts';
import { type Json, isList, isObject } from '../../lib/json.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import { CrictlError } from './errors.ts';

/** Sorts the keys of all objects, as Go does when it encodes maps. */
function sortKeys(value: Json): Json {
  if (isList(value)) return value.map(sortKeys);
  if (!isObject(value)) return value;
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sortKeys(value[key] ?? null)]));
}

/** Formats a value as JSON, as YAML, or with a Go template. */
export function formatOutput(value: Json, words: UrfaveArgs): string {
  const format = words.value('output') ?? 'json';
  if (format === 'json') return `${JSON.stringify(sortKeys(value), undefined, 2)}\n`;
  if (format === 'yaml') return `${yamlText(value)}\n`;
  if (format !== 'go-template') throw new CrictlError(`unsupported format: "${format}"`);
  try {
    return `${new TemplateRunner(parseTemplate(words.value('template') ?? ''), false).run(value)}\n`;
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CrictlError(`execute template: ${error.message}`);
  }
}

/** Formats one status as an object and several as a list. `--quiet` leaves out their `info`. */
export function formatStatuses(
  all: readonly { readonly status: Json; readonly info: Json }[],
  words: UrfaveArgs,
): string {
  const shown = all.map(({ status, info }) => (words.has('quiet') ? { status } : { info, status }));
  const [first] = shown;
  return first === undefined ? '' : formatOutput(shown.length === 1 ? first : shown, words);
}
