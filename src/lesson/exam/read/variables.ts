/** Gives a task the names and numbers of a seed: each `__NAME__` in its file is replaced. */
import type { Problems } from '../../read/problems.ts';
import { parseYamlFile, type YamlPart } from '../../read/yaml-part.ts';
import { drawNumber } from '../shuffle.ts';

const placeholder = /__([a-z][a-zA-Z0-9]*(?:\.[a-z][a-zA-Z0-9]*)?)__/g;

/** A file with its placeholders, and with a seed's values in their place. */
export interface Template {
  readonly written: YamlPart;
  readonly filled: YamlPart;
  /** The placeholders that `vary` defines and the file does not use, each with its definition. */
  readonly unused: ReadonlyMap<string, YamlPart>;
}

/** Returns a function that draws the number which chooses the value of a task's variable. */
export const drawerOf =
  (taskFile: string, seed: number) =>
  (variable: string): number =>
    drawNumber(seed, `${taskFile}/${variable}`);

export function parseTemplate(
  file: string,
  text: string,
  draw: (variable: string) => number,
  problems: Problems,
): Template {
  const written = parseYamlFile(file, text, problems);
  const values = new Map<string, string>();
  const unused = new Map<string, YamlPart>();
  for (const [name, part] of new Map(written.entries()).get('vary')?.entries() ?? []) {
    for (const [key, value] of choose(name, part, draw(name))) {
      values.set(key, value);
      if (!text.includes(`__${key}__`)) unused.set(`__${key}__`, part);
    }
  }
  const filled = fillVariables(file, text, values, 'vary', problems);
  return { written, unused, filled: parseYamlFile(file, filled, problems) };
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
  if (items.length < 2) part.reportBreach(`${name} needs at least two values`);
  const item = items[draw % items.length];
  if (item === undefined) return [];
  if (item.isText()) return [[name, item.text()]];
  return item.entries().map(([key, value]) => [`${name}.${key}`, value.text()]);
}
