/** Compares the `NAME: VALUE` lines that a goal's script prints with the values that the goal wants. */
import { exampleOf } from '../../lib/pattern-example.ts';

/** The regular expression that each value must match as a whole, by name. */
export type NamedValues = Readonly<Record<string, string>>;

export interface WrongValue {
  readonly name: string;
  readonly want: string;
  /** Absent if the script printed no line with this name. */
  readonly actual?: string;
}

/** In a pattern, this stands for the value of the line `wanted NAME: VALUE`. */
const computed = '$wanted';
const maxValueLength = 200;

export function firstWrongValue(values: NamedValues, output: string): WrongValue | undefined {
  const lines = output.split('\n').map((line) => `${line.trim()} `);
  // The first line counts, since a later one may come from the learner's file.
  const valueOf = (name: string): string | undefined =>
    lines
      .find((line) => line.startsWith(`${name}: `))
      ?.slice(name.length + 1)
      .trim();
  for (const [name, written] of Object.entries(values)) {
    // An empty answer must not match a value that could not be computed.
    const wanted = valueOf(`wanted ${name}`) || '?';
    const pattern = written.replaceAll(computed, () => wanted.replaceAll(/[^\w ]/g, '\\$&'));
    const actual = valueOf(name);
    if (actual !== undefined && new RegExp(`^(?:${pattern})$`).test(actual)) continue;
    const want = exampleOf(pattern);
    return { name, want, ...(actual !== undefined && { actual: actual.slice(0, maxValueLength) }) };
  }
  return undefined;
}
