/** Finds the lines of violations and of duplicate keys. kubectl's parser keeps no positions. */
import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument, visit } from 'yaml';
import type { Violation } from './check.ts';
import type { LineEdit, YamlProblem } from './problem.ts';

/** Returns the problems of a document that has no syntax error. */
export function locateProblems(
  lines: readonly string[],
  violations: readonly Violation[],
): YamlProblem[] {
  const lineCounter = new LineCounter();
  const document = parseDocument(lines.join('\n'), {
    lineCounter,
    schema: 'failsafe',
    uniqueKeys: false,
  });
  const lineOf = (node: unknown): number =>
    lineCounter.linePos((isNode(node) && node.range?.[0]) || 0).line;

  function replace(node: unknown, next: string | undefined): LineEdit[] | undefined {
    if (next === undefined || !isScalar(node) || !node.range) return undefined;
    const [from, to] = [lineCounter.linePos(node.range[0]), lineCounter.linePos(node.range[1])];
    if (from.line !== to.line) return undefined;
    const text = lines[from.line - 1] ?? '';
    // A key or a name in JSON keeps its quotes.
    const quote = node.type === 'QUOTE_DOUBLE' && next !== node.value ? '"' : '';
    const edited = text.slice(0, from.col - 1) + quote + next + quote + text.slice(to.col - 1);
    return [{ line: from.line, text: edited }];
  }

  function locate({ path, cause, newKey, newValue }: Violation): YamlProblem {
    let value: unknown = document.contents;
    let key = value;
    for (const part of path) {
      const pair = isMap(value)
        ? value.items.findLast((each) => isScalar(each.key) && each.key.value === part)
        : undefined;
      const item: unknown = isSeq(value) ? value.items[Number(part)] : undefined;
      // The rest of the path is behind an alias.
      if (pair === undefined && item === undefined) return { line: lineOf(key), cause };
      [key, value] = pair ? [pair.key, pair.value] : [item, item];
    }
    const line = lineOf(key);
    if ((cause.key === 'unquoted' || cause.key === 'unknownValue') && isScalar(value)) {
      // The text as it was written: `yes` or `1.10`, not `true` or `1.1`.
      const found = String(value.value);
      const fix = cause.key === 'unquoted' ? replace(value, `"${found}"`) : undefined;
      return { line, cause: { ...cause, found }, fix };
    }
    return { line, cause, fix: replace(key, newKey) ?? replace(value, newValue) };
  }

  const duplicates: YamlProblem[] = [];
  visit(document, {
    Map(place, { items }) {
      const seen = new Map<string, number>();
      for (const { key } of items) {
        if (!isScalar(key) || key.value === '<<') continue;
        const field = String(key.value);
        const firstLine = seen.get(field);
        const isInItem = typeof place === 'number';
        if (firstLine === undefined) seen.set(field, lineOf(key));
        else
          duplicates.push({
            line: lineOf(key),
            cause: { key: 'duplicate', field, firstLine, isInItem },
          });
      }
    },
  });
  // A duplicate hides the first value, so violations may only be its consequences.
  return (duplicates.length > 0 ? duplicates : violations.map(locate)).toSorted(
    (a, b) => a.line - b.line,
  );
}
