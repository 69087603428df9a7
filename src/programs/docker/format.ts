/** Tables, `--format` templates, ages and sizes. Follows docker/cli's formatter and docker/go-units. */
import { CommandError } from '../../lib/command-error.ts';
import { compactJson } from '../../lib/go/json.ts';
import { TabWriter } from '../../lib/go/tab-writer.ts';
import { TemplateError, TemplateRunner, parseTemplate } from '../../lib/go-template/index.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Flavor } from './engine/errors.ts';
import { headingFunctions, templateFunctions } from './template-functions.ts';
import { gapNoteAt, isMisspelt } from '../../lib/language-subset.ts';

/** The flag `--format` of the commands that print a list. */
export const listFormatFlag = {
  'format=string': "How to print: a Go template, 'table TEMPLATE' or 'json'",
};

/** Formats a duration as `5 seconds`, `About a minute`, `3 weeks`. */
export function humanDuration(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.round(ms / 3_600_000);
  if (seconds < 1) return 'Less than a second';
  if (seconds < 60) return seconds === 1 ? '1 second' : `${seconds} seconds`;
  if (minutes < 60) return minutes === 1 ? 'About a minute' : `${minutes} minutes`;
  if (hours < 48) return hours === 1 ? 'About an hour' : `${hours} hours`;
  const days = Math.floor(hours / 24);
  if (days < 14) return `${days} days`;
  if (days < 60) return `${Math.floor(days / 7)} weeks`;
  return days < 730 ? `${Math.floor(days / 30)} months` : `${Math.floor(days / 365)} years`;
}

/** Formats a size in powers of 1000, such as `187MB`. */
export function humanSize(bytes: number, digits = 3): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  let [size, unit] = [bytes, 0];
  for (; size >= 1000 && unit < units.length - 1; unit++) size /= 1000;
  return `${Number(size.toPrecision(digits))}${units[unit]}`;
}

/** Aligns lines of tab-separated cells. */
export function alignColumns(flavor: Flavor, text: string): string {
  const isDocker = flavor === 'docker';
  const writer = new TabWriter({ minWidth: isDocker ? 10 : 12, padding: isDocker ? 3 : 2 });
  writer.write(text);
  return writer.flush();
}

/** Applies a `--format` template to a value. `json` stands for `{{json .}}`. */
export function runTemplate(
  flavor: Flavor,
  template: string,
  value: Json,
  functions = templateFunctions(),
): string {
  if (template === 'json') return compactJson(value);
  try {
    return new TemplateRunner(parseTemplate(template, '', functions), false).run(value);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    const text = error.text + missingFieldNote(flavor, error.text, value);
    throw flavor === 'docker'
      ? new CommandError(`template parsing error: ${text}`)
      : new CommandError(`Error: ${text}`, 125);
  }
}

/** Returns a note for a missing field, unless the value has it elsewhere or in another spelling. */
function missingFieldNote(flavor: Flavor, error: string, value: Json): string {
  const field = /no entry for key "([A-Z]\w*)"/.exec(error)?.[1];
  if (field === undefined) return '';
  const fields =
    JSON.stringify(value)
      .toLowerCase()
      .match(/(?<=")\w+(?=":)/g) ?? [];
  const isMistake =
    fields.some((one) => one === field.toLowerCase()) || isMisspelt(field.toLowerCase(), fields);
  return isMistake ? '' : gapNoteAt(`${flavor} --format`, `.${field}`);
}

/**
 * Formats a list with a template such as `{{.ID}}` or `table {{.ID}}\t{{.Names}}`.
 * @param headings the heading of each field that the rows have.
 */
export function formatList(
  flavor: Flavor,
  format: string,
  headings: Readonly<Record<string, string>>,
  rows: readonly JsonObject[],
): string {
  if (format === 'json' && flavor === 'podman') return `${JSON.stringify(rows, undefined, 2)}\n`;
  const isTable = format.startsWith('table');
  const template = (isTable ? format.slice('table'.length).trim() : format)
    .replaceAll('\\t', '\t')
    .replaceAll('\\n', '\n');
  const text = (isTable ? [headings, ...rows] : rows)
    .map(
      (row) =>
        `${runTemplate(flavor, template, row, row === headings ? headingFunctions() : undefined)}\n`,
    )
    .join('');
  return isTable ? alignColumns(flavor, text) : text;
}

/** Returns the template of a table with these fields. */
export const tableOf = (fields: string): string =>
  `table ${fields.replaceAll(/\w+/g, '{{.$&}}').replaceAll(' ', '\t')}`;

/** Formats the result of `inspect`: a JSON list, or one line of the template for each object. */
export function formatInspected(
  flavor: Flavor,
  format: string | undefined,
  objects: readonly JsonObject[],
): string {
  if (format === undefined || (format === 'json' && flavor === 'podman'))
    return `${JSON.stringify(objects, undefined, flavor === 'docker' ? 4 : 5)}\n`;
  if (format === 'json') return `${JSON.stringify(objects)}\n`;
  // The JSON's field `Id` is called `ID` in Go, and both names work.
  const template = format.replaceAll(/(?<![\w)])\.ID\b/g, '.Id');
  return objects.map((object) => `${runTemplate(flavor, template, object)}\n`).join('');
}
