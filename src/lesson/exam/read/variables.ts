/** Gives a task the names and numbers of a seed: each `__NAME__` in its file is replaced. */
import type { Problems } from '../../read/problems.ts';
import { parseYamlFile, type YamlPart } from '../../read/yaml-part.ts';
import { drawNumber } from '../shuffle.ts';

const placeholder = /__([a-z][a-zA-Z0-9]*(?:\.[a-z][a-zA-Z0-9]*)?)__/g;

export function substituteVariables(
  file: string,
  text: string,
  seed: number,
  problems: Problems,
): string {
  const vary = new Map(parseYamlFile(file, text, problems).entries()).get('vary');
  const values = new Map<string, string>();
  for (const [name, part] of vary?.entries() ?? []) {
    for (const [key, value] of choose(name, part, drawNumber(seed, `${file}/${name}`))) {
      values.set(key, value);
      if (!text.includes(`__${key}__`)) part.report(`__${key}__ is not used`);
    }
  }
  return fillVariables(file, text, values, 'vary', problems);
}

/** @param key where a missing variable should have been defined, for the error message. */
export function fillVariables(
  file: string,
  text: string,
  values: ReadonlyMap<string, string>,
  key: string,
  problems: Problems,
): string {
  const lines = text.split('\n').map((line, i) =>
    line.replaceAll(placeholder, (whole, name: string) => {
      if (!values.has(name)) problems.add({ file, line: i + 1 }, `${whole} is not under "${key}"`);
      return values.get(name) ?? whole;
    }),
  );
  return lines.join('\n');
}

/** Chooses from `[a, b]`, `{from: 2, to: 5}`, or values that belong together: `[{x: a, y: b}]`. */
function choose(name: string, part: YamlPart, draw: number): [string, string][] {
  if (!part.isList()) {
    const { from, to } = part.fields(['from', 'to']);
    const count = to.count() - from.count() + 1;
    if (count < 2) part.report('"to" must be greater than "from"');
    return [[name, `${from.count() + (draw % count)}`]];
  }
  const items = part.items();
  if (items.length < 2) part.report(`${name} needs at least two values`);
  const item = items[draw % items.length];
  if (item === undefined) return [];
  if (item.isText()) return [[name, item.text()]];
  return item.entries().map(([key, value]) => [`${name}.${key}`, value.text()]);
}
