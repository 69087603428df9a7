/** `-o custom-columns=NAME:.metadata.name,…`. Follows kubectl pkg/cmd/get/customcolumn.go. */
import { type JsonObject, isList } from '../../../lib/json.ts';
import { cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { type PathFinder, compileJsonPath, relaxedJsonPath } from './json-path.ts';
import { JsonPathError } from './json-path-parse.ts';
import { TabWriter, tableTabs } from '../../../lib/go/tab-writer.ts';
import { goPlain } from '../../../lib/go/text.ts';

interface CustomColumn {
  readonly header: string;
  readonly find: PathFinder;
  /** The parse error of the path, if any. */
  readonly problem?: string;
}

export function customColumns(spec: string, noHeaders: boolean): (object: JsonObject) => string {
  const columns = spec.split(',').map(readColumn);
  const writer = new TabWriter(tableTabs);
  let hasHeaders = noHeaders;
  return (object) => {
    if (!hasHeaders) writer.write(`${columns.map(({ header }) => header).join('\t')}\n`);
    hasHeaders = true;
    const problem = columns.find((column) => column.problem !== undefined)?.problem;
    if (problem !== undefined) throw new CommandError(`error: ${problem}`, 1, writer.flush());
    const items = object['items'];
    const objects = isList(items) ? (items as readonly JsonObject[]) : [object];
    for (const one of objects) writer.write(`${columns.map((c) => cell(c, one)).join('\t')}\n`);
    return writer.flush();
  };
}

function readColumn(part: string): CustomColumn {
  const colon = part.indexOf(':');
  if (colon < 0) {
    throw cmdError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
  }
  const header = part.slice(0, colon);
  const path = relaxed(part.slice(colon + 1));
  try {
    return { header, find: compileJsonPath(path, true) };
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error;
    // kubectl parses the path only when it prints the first object, after the headers.
    return { header, problem: error.message, find: () => [] };
  }
}

function relaxed(path: string): string {
  try {
    return relaxedJsonPath(path);
  } catch (error) {
    throw error instanceof JsonPathError ? cmdError(error.message) : error;
  }
}

function cell({ find }: CustomColumn, object: JsonObject): string {
  let lists: readonly (readonly unknown[])[];
  try {
    lists = find(object);
  } catch (error) {
    throw error instanceof JsonPathError ? cmdError(error.message) : error;
  }
  const texts = lists.flatMap((values) => values.map((value) => goPlain(value as never)));
  return texts.length === 0 || lists[0]?.length === 0
    ? ['<none>', ...texts].join(',')
    : texts.join(',');
}
