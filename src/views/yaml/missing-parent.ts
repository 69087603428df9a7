/** Finds a line such as `metadata:` that was left out above its content. */
import { fieldsOf, type Schema } from '../../api/schema.ts';
import { UNLIKELY_PARENT } from './check.ts';
import { type Rating, suspectsNear } from './indentation.ts';
import { applyEdits, readOutline, schemaAtPath } from './lines.ts';
import type { LineEdit, YamlProblem } from './problem.ts';

/** Returns a problem only if exactly one field removes all errors. */
export function findMissingParent(
  lines: readonly string[],
  errorLine: number,
  root: Schema | undefined,
  rate: (fix: readonly LineEdit[]) => Rating,
): YamlProblem | undefined {
  const problems = suspectsNear(readOutline(lines), errorLine).flatMap(
    ({ line, indent, hasDash, key = '' }) =>
      // A list may start in the column of its field.
      [indent - 2, ...(hasDash ? [indent] : [])]
        .filter((column) => column >= 0)
        .flatMap((column) => {
          const insert = (name: string): LineEdit[] => [
            { line, text: `${' '.repeat(column)}${name}:\n${lines[line - 1]}` },
          ];
          const outline = readOutline(applyEdits(lines, insert('parent')));
          const { path = [] } = outline.find((each) => each.line === line) ?? {};
          const schema = schemaAtPath(root, path);
          return (
            [...(schema ? fieldsOf(schema) : [])]
              // A map accepts any key.
              .flatMap(([name, { type }]) =>
                type === 'map' || UNLIKELY_PARENT.test(name) ? [] : name,
              )
              .filter((name) => schemaAtPath(schema, hasDash ? [name, 0, key] : [name, key]))
              .map((name) => ({
                line,
                cause: { key: 'missingParent', field: key, name } as const,
                fix: insert(name),
              }))
          );
        }),
  );
  const [first, ...others] = problems.filter(({ fix }) => rate(fix).cost === 0);
  return others.every(({ cause }) => cause.name === first?.cause.name) ? first : undefined;
}
