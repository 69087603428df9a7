/**
 * Finds the line whose indentation or dash causes an error. A parser only notices the consequence,
 * often lines later, so this tries small changes and keeps the one that leaves the fewest errors.
 */
import { fieldsOf, type Schema } from '../../api/schema.ts';
import {
  applyEdits,
  indentOf,
  type OutlineLine,
  parentAt,
  readLine,
  readOutline,
  schemaAtPath,
} from './lines.ts';
import type { LineEdit, YamlCause, YamlProblem } from './problem.ts';

/** The state of a document after a change. */
export interface Rating {
  /** 0 if the document has no error. */
  readonly cost: number;
  /** The parsed value as JSON, or undefined after a syntax error. */
  readonly meaning: string | undefined;
  readonly emptyFields: number;
}

interface Repair {
  readonly at: OutlineLine;
  readonly change: 'move' | 'add-dash' | 'remove-dash';
  readonly fix: readonly LineEdit[];
  /** Orders repairs that are equally good: the smaller is more likely. */
  readonly size: number;
}

/** One search parses at most about this many characters. */
const SEARCH_BUDGET = 600_000;

/** Returns the problem that explains an error at `errorLine`, if a small change removes that error. */
export function findIndentationProblem(
  lines: readonly string[],
  errorLine: number,
  root: Schema | undefined,
  rate: (fix: readonly LineEdit[]) => Rating,
): YamlProblem | undefined {
  const outline = readOutline(lines);
  const before = rate([]);
  const isParsed = before.meaning !== undefined;
  const repairs = suspectsNear(outline, errorLine).flatMap((at) => repairsOf(at, outline, lines));
  const limit = SEARCH_BUDGET / lines.join('\n').length;
  const rated = repairs
    .slice(0, limit)
    .map((repair) => ({ ...repair, ...rate(repair.fix) }))
    // A syntax error that only moves to the next line is not removed.
    .filter(({ cost, meaning }) => before.cost - cost > (meaning === undefined ? 2 : 0.5))
    .flatMap((repair) => {
      const after = readOutline(applyEdits(lines, repair.fix));
      const moved = after.find(({ line }) => line === repair.at.line);
      // A line that became part of a text is hidden, not corrected.
      if (moved === undefined || after.length < outline.length) return [];
      const fits = fitsSchema(moved, outline, root);
      const next = readLine(lines[moved.line] ?? '', 0);
      const isJoined = moved.key === undefined && !next.hasDash && next.indent >= repair.at.indent;
      if (repair.change === 'add-dash' && isJoined) return [];
      if (isParsed && (!fits || repair.emptyFields > before.emptyFields)) return [];
      return [{ ...repair, moved, cost: repair.cost + (fits ? 0 : 0.01) }];
    })
    .toSorted((a, b) => a.cost - b.cost || a.size - b.size);
  const [best] = rated;
  if (best === undefined) return undefined;
  const hasRival = rated.some(
    ({ cost, meaning, size }) =>
      cost === best.cost &&
      (meaning === undefined || meaning !== best.meaning) &&
      size < best.size + 1,
  );
  const { line } = best.at;
  if (!hasRival) return { line, cause: causeOf(best, best.moved), fix: best.fix };
  return isParsed ? undefined : { line, cause: { key: 'misaligned' } };
}

/** Whether the schema expects a line here. A map accepts any key, so it counts only if it was empty. */
function fitsSchema(moved: OutlineLine, outline: readonly OutlineLine[], root?: Schema): boolean {
  const schema = schemaAtPath(root, moved.path);
  if (schema?.type === 'map')
    return moved.parent?.line === outline.findLast(({ line }) => line < moved.line)?.line;
  return schema !== undefined && (moved.key === undefined || fieldsOf(schema).has(moved.key));
}

function causeOf({ at, change }: Repair, moved: OutlineLine): YamlCause {
  const parent = parentAt(moved.path);
  const field = at.key ?? at.value;
  if (change === 'add-dash') return { key: 'missingDash', field: parent.field };
  if (change === 'remove-dash')
    return parent.isItem || parent.field === ''
      ? { key: 'dashInItem', field }
      : { key: 'dashInMap', field: parent.field };
  return {
    key: 'indentation',
    field: at.hasDash ? `- ${field}` : field,
    found: at.indent,
    wanted: moved.indent,
    parent: at.hasDash ? parentAt(moved.path.slice(0, -1)) : parent,
  };
}

/** Returns the lines around an error and the lines that hold them, nearest first. */
export function suspectsNear(outline: readonly OutlineLine[], errorLine: number): OutlineLine[] {
  const index = outline.findLastIndex(({ line }) => line <= errorLine);
  const suspects = new Set([1, 0, -1, -2].flatMap((offset) => outline[index + offset] ?? []));
  for (const { parent } of suspects) if (parent) suspects.add(parent);
  return [...suspects];
}

function repairsOf(
  at: OutlineLine,
  outline: readonly OutlineLine[],
  lines: readonly string[],
): Repair[] {
  const index = outline.indexOf(at);
  const following = outline.slice(index + 1);
  const endBefore = (isOutside: (line: OutlineLine) => boolean): number =>
    (following.find(isOutside)?.line ?? lines.length + 1) - 1;
  // The line alone, with what it holds, and with its later siblings.
  const ends = new Set([
    endBefore(() => true),
    endBefore(({ indent, parent }) => indent <= at.indent && parent !== at),
    endBefore(
      ({ indent, hasDash }) =>
        indent < at.indent || (indent === at.indent && hasDash !== at.hasDash),
    ),
    endBefore(({ indent, value }) => indent !== at.indent || value === ''),
    endBefore(({ indent }) => indent < at.indent),
  ]);
  const columns = new Set([0, following[0]?.indent ?? 0, (following[0]?.indent ?? 0) - 2]);
  for (let above = outline[index - 1]; above; above = above.parent) {
    columns.add(above.indent).add(above.column);
    if (above.value === '') columns.add(above.column + 2);
  }
  const shifted = (end: number, by: number): LineEdit[] =>
    lines.slice(at.line, by === 0 ? 0 : end).flatMap((text, offset) => {
      const spaces = ' '.repeat(Math.max(0, indentOf(text) + by));
      return text.trim() === ''
        ? []
        : [{ line: at.line + offset + 1, text: spaces + text.trimStart() }];
    });
  const repairs = (change: Repair['change'], indent: number, dash: string): Repair[] => {
    if (indent < 0) return [];
    const by = indent + dash.length - at.column;
    const first = { line: at.line, text: ' '.repeat(indent) + dash + at.text.slice(at.column) };
    return [...ends].slice(0, by === 0 ? 1 : undefined).map((end, rank) => ({
      at,
      change,
      fix: [first, ...shifted(end, by)],
      size: (indent % 2) * 2 + (change === 'move' ? 0 : 1.5) + rank / 4 + Math.abs(by) / 100,
    }));
  };
  columns.delete(at.indent);
  return [
    ...[...columns].flatMap((indent) =>
      repairs('move', indent, at.text.slice(at.indent, at.column)),
    ),
    ...(at.hasDash
      ? [at.column, at.indent].flatMap((indent) => repairs('remove-dash', indent, ''))
      : [at.indent - 2, at.indent].flatMap((indent) => repairs('add-dash', indent, '- '))),
  ];
}

/** Finds indentation that is valid YAML, but silently drops or joins lines of a manifest. */
export function findSwallowedLines(lines: readonly string[]): YamlProblem[] {
  const outline = readOutline(lines);
  const move = (at: OutlineLine, to: OutlineLine): YamlProblem => {
    const fix = [{ line: at.line, text: ' '.repeat(to.indent) + at.text.trimStart() }];
    return { line: at.line, cause: causeOf({ at, change: 'move', fix, size: 0 }, to), fix };
  };
  // The parser ends a document at a line that is indented less than the first.
  const [first, second] = outline;
  if (first?.key !== undefined && second?.key !== undefined && first.indent > second.indent)
    return [move(first, second)];
  // An item that is indented more than a plain item before it continues that item's text.
  return outline.flatMap((item) => {
    if (!item.hasDash || item.key !== undefined || !/^[\w./-]\S*$/.test(item.value)) return [];
    const next = readLine(lines[item.line] ?? '', item.line + 1);
    if (!next.hasDash || next.indent <= item.indent) return [];
    return [
      item.indent % 2 === 1 ? move(item, { ...item, indent: next.indent }) : move(next, item),
    ];
  });
}
