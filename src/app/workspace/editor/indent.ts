/** Decides where a new line of YAML starts. */

const STEP = 2;
const FIELD = /^("[^"]*"|'[^']*'|[^\s"'[{#].*?):( |$)/;
const BLOCK_START = /(:|^ *-) +([&!]\S* +)*[|>][-+\d]*$/;
const OPEN_FIELD = /:( +[&!]\S*)?$/;

const indentOf = (line: string): number => line.search(/[^ ]|$/);
/** Returns the column after the indentation and the dashes. */
const columnOf = (line: string): number => /^ *(- +)*/.exec(line)?.[0].length ?? 0;
const withoutComment = (line: string): string => line.replace(/(^|\s)#.*/, '').trimEnd();

/** Returns the lines that hold a line with this indentation, innermost first. */
function enclosingLines(above: readonly string[], indent: number): string[] {
  let limit = indent;
  return above
    .map(withoutComment)
    .toReversed()
    .filter((line) => {
      const isEnclosing = line !== '' && indentOf(line) < limit;
      if (isEnclosing) limit = indentOf(line);
      return isEnclosing;
    });
}

function isInBlockScalar(above: readonly string[], indent: number): boolean {
  const enclosing = enclosingLines(above, indent);
  return enclosing.some((line, index) => {
    const inner = index === 0 ? indent : indentOf(enclosing[index - 1] ?? '');
    // The other fields of the item `- key: |` are not part of its text.
    const isSibling = FIELD.test(line.slice(columnOf(line))) && inner <= columnOf(line);
    return BLOCK_START.test(line) && !isSibling;
  });
}

/**
 * Returns the indentation after Enter.
 * @param before the cursor's line, up to the cursor.
 */
export function indentAfterEnter(above: readonly string[], before: string): number {
  const indent = indentOf(before);
  const line = withoutComment(before);
  if (line === '' || isInBlockScalar(above, indent)) return indent;
  const column = columnOf(line);
  const content = line.slice(column);
  const isItem = column > indent;
  // A name never has fields of its own.
  if (isItem && content === 'name:') return column;
  if (content === '-' || OPEN_FIELD.test(content) || /[[{]$/.test(content)) return column + STEP;
  if (FIELD.test(content)) return BLOCK_START.test(line) ? column + STEP : column;
  return isItem && !BLOCK_START.test(line) ? line.lastIndexOf('-', column - 1) : column;
}

/** Returns the indentation for a dash that was typed at `indent`: that of the list it continues. */
export function indentOfDash(above: readonly string[], indent: number): number {
  if (isInBlockScalar(above, indent)) return indent;
  const previous = above.map(withoutComment).findLast((line) => line !== '') ?? '';
  const isOpen = OPEN_FIELD.test(previous) && !previous.endsWith('- name:');
  if ((isOpen || previous.trim() === '-') && indent >= columnOf(previous)) return indent;
  const item = enclosingLines(above, indent + 1).find((line) => /^ *-( |$)/.test(line));
  return item?.lastIndexOf('-', Math.min(indent, columnOf(`${item} `) - 1)) ?? indent;
}
