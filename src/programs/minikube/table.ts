/** Formats minikube's tables, which come from olekukonko/tablewriter. */

/** Formats a table with borders. Headers are centered and numbers align right. A cell may have several lines. */
export function formatTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell) => cell.split('\n'));
    const length = Math.max(...cells.map((cell) => cell.length));
    return Array.from({ length }, (_, line) => header.map((__, at) => cells[at]?.[line] ?? ''));
  });
  const widths = header.map((title, at) =>
    lines.reduce((width, line) => Math.max(width, line[at]?.length ?? 0), title.length),
  );
  const format = (cells: readonly string[], shareOnLeft: (cell: string) => number) => {
    const padded = cells.map((cell, at) => {
      const gap = (widths[at] ?? 0) - cell.length;
      const left = Math.floor(gap * shareOnLeft(cell));
      return `${' '.repeat(left)}${cell}${' '.repeat(gap - left)}`;
    });
    return `| ${padded.join(' | ')} |\n`;
  };
  const border = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|\n`;
  const body = lines.map((line) => format(line, (cell) => (/^\d+$/.test(cell) ? 1 : 0)));
  return [border, format(header, () => 0.5), border, ...body, border].join('');
}
