<script lang="ts">
  /** The table of learners by tasks. It is one stop for the Tab key; the arrow keys move between its marks. */
  import {
    type Cell,
    cellNotes,
    type Column,
    percentOf,
    rowNotes,
    type TableRow,
  } from '../../../worker/for-gradebook.ts';
  import Button from '../../ui/Button.svelte';
  import { shortDay } from './labels.ts';
  import { markBook, type MarkEntry } from './mark-book.svelte.ts';
  import { markMessages } from './messages.ts';

  let { onopen }: { onopen: (learner: string, column: string) => void } = $props();

  /** `all`, `no-file`, `attention`, or the id of a column for those who lack that task. */
  let filter = $state('all');
  /** -1 for all weeks. */
  let shownWeek = $state(-1);
  let focused = $state({ row: 0, column: 0 });
  let body = $state<HTMLTableSectionElement>();
  const words = $derived(markMessages.current);
  const { table, plan } = $derived(markBook);
  const weeks = $derived(
    (plan?.weeks ?? []).flatMap(({ title }, week) =>
      table.columns.some((column) => column.week === week) ? { title, week } : [],
    ),
  );
  const isShown = ({ week }: Column): boolean =>
    week === shownWeek || !weeks.some((each) => each.week === shownWeek);
  const columns = $derived(table.columns.filter(isShown));
  const cellsOf = ({ cells }: TableRow<MarkEntry>): Cell<MarkEntry>[] =>
    cells.filter(({ column }) => isShown(column));

  const lacks = ({ state }: Cell): boolean => state === 'missing' || state === 'open';
  const needsLook = (cell: Cell): boolean =>
    !lacks(cell) && !cell.override && cellNotes(cell).length > 0;
  const filters = $derived(
    new Map<string, (row: TableRow) => boolean>([
      ['all', () => true],
      ['no-file', (row) => !row.hasFiles],
      [
        'attention',
        (row) => row.isUnlisted || row.unreadable.length > 0 || row.cells.some(needsLook),
      ],
      ...table.columns.map(
        ({ id }, at) => [id, (row: TableRow) => lacks(row.cells[at] as Cell)] as const,
      ),
    ]),
  );
  const rowsOf = (name: string): TableRow<MarkEntry>[] =>
    table.rows.filter(filters.get(name) ?? (() => true));
  const rows = $derived(rowsOf(filter));
  const stop = $derived({
    row: Math.min(focused.row, rows.length - 1),
    column: Math.min(focused.column, columns.length - 1),
  });
  const groups = $derived(
    columns.flatMap(({ week, due }, at) =>
      at > 0 && columns[at - 1]?.week === week
        ? []
        : {
            title: week === undefined ? words.notInPlan : (plan?.weeks[week]?.title ?? ''),
            span: columns.filter((each) => each.week === week).length,
            due,
          },
    ),
  );

  const startsGroup = (at: number): boolean =>
    at === 0 || columns[at - 1]?.week !== columns[at]?.week;

  const pointsOf = ({ kind, points }: Column): string =>
    kind === 'required' ? words.points(points) : words.notCounted;

  function textOf({ points, state }: Cell): string {
    if (points !== undefined) return String(points);
    return { unmarked: '…', missing: '—' }[state as string] ?? '·';
  }

  function move(event: KeyboardEvent): void {
    const [down, right] =
      {
        ...{ ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] },
      }[event.key as 'ArrowUp'] ?? [];
    if (down === undefined || right === undefined) return;
    event.preventDefault();
    body?.rows[stop.row + down]?.querySelectorAll('button')[stop.column + right]?.focus();
  }
</script>

<div class="filters">
  {#if weeks.length > 1}
    <select aria-label={words.week} bind:value={shownWeek} onchange={() => (filter = 'all')}>
      <option value={-1}>{words.allWeeks}</option>
      {#each weeks as { title, week } (week)}<option value={week}>{title}</option>{/each}
    </select>
  {/if}
  <label>
    <span class="quiet">{words.show}</span>
    <select bind:value={filter}>
      <option value="all">{words.everyone(table.rows.length)}</option>
      <option value="no-file">{words.withoutFile(rowsOf('no-file').length)}</option>
      <option value="attention">{words.toCheck(rowsOf('attention').length)}</option>
      {#each columns as { id, title } (id)}
        <option value={id}>{words.withoutTask(title, rowsOf(id).length)}</option>
      {/each}
    </select>
  </label>
  {#if filter !== 'all'}
    <Button variant="underlined" onclick={() => (filter = 'all')}>{words.showAll}</Button>
  {:else if rowsOf('no-file').length > 0}
    <Button variant="underlined" onclick={() => (filter = 'no-file')}>
      {words.withoutFile(rowsOf('no-file').length)}
    </Button>
  {/if}
  <p class="legend quiet" aria-hidden="true">
    <span><span class="unverified">8?</span> {words.table.unverified}</span>
    <span><span class="overridden">8*</span> {words.table.overridden}</span>
    <span><span class="missing">—</span> {words.table.missing}</span>
    <span>· {words.notDue}</span>
  </p>
</div>
<div class="scroller">
  <table class="grades">
    <thead>
      {#if plan}
        <tr class="weeks">
          <td class="name"></td>
          {#each groups as { title, span, due }, index (index)}
            <th scope="colgroup" colspan={span} class="first" {title}>
              <div>
                {#if due}<b>{shortDay(due)} ·</b>{/if}
                {title}
              </div>
            </th>
          {/each}
          <td class="total"></td>
        </tr>
      {/if}
      <tr>
        <th scope="col" class="name">{words.learner}</th>
        {#each columns as column, at (column.id)}
          <th scope="col" class:first={startsGroup(at)} title={column.title}>
            <div class="title">{column.title}</div>
            <small>{pointsOf(column)}</small>
          </th>
        {/each}
        <th scope="col" class="total">
          {words.table.total}<small>{words.points(table.maxTotal)}</small>
        </th>
      </tr>
    </thead>
    <tbody bind:this={body}>
      {#each rows as row, line (row.learner.key)}
        {@const { key, name, id } = row.learner}
        {@const percent = percentOf(row, table)}
        <tr>
          <th scope="row" class="name">
            {name}
            {#if id !== name}<span class="quiet">{id}</span>{/if}
            {#each rowNotes(row, words.table) as note (note)}<small class="warning">
                {note}
              </small>{/each}
          </th>
          {#each cellsOf(row) as cell, at (cell.column.id)}
            {@const notes = cellNotes(cell, words.table)}
            <td class:first={startsGroup(at)}>
              <button
                class={cell.state}
                tabindex={line === stop.row && at === stop.column ? 0 : -1}
                aria-label={[
                  `${name}, ${cell.column.title}`,
                  cell.points !== undefined && words.count(cell.points, cell.column.points),
                  cell.state === 'open' && words.notDue,
                  ...notes,
                ]
                  .filter(Boolean)
                  .join(', ')}
                onclick={() => onopen(key, cell.column.id)}
                onfocus={() => (focused = { row: line, column: at })}
                onkeydown={move}
              >
                {textOf(cell)}{{ unverified: '?', overridden: '*' }[cell.state as string]}
                {#if cell.isCopy}<small>{words.flags.copy}</small>
                {:else if cell.state === 'unmarked' && cell.files.every(({ state }) => state === 'done')}
                  <small>{words.notMarked}</small>
                {:else if notes.length > Number(cell.isLate) && cell.state === 'verified'}
                  <small>{words.flags.note}</small>
                {/if}
                {#if cell.isLate}<small>{words.table.late}</small>{/if}
              </button>
            </td>
          {/each}
          <td class="total">
            <b class:unverified={row.cells.some(({ state }) => state === 'unverified')}>
              {row.total}
            </b>
            {#if percent !== undefined}<span class="quiet">{Math.round(percent)}%</span>{/if}
          </td>
        </tr>
      {/each}
    </tbody>
    <tfoot>
      <tr>
        <th scope="row" class="name">{words.notHandedIn}</th>
        {#each columns as { id }, at (id)}
          <td class:first={startsGroup(at)}>{rowsOf(id).length}</td>
        {/each}
        <td class="total"></td>
      </tr>
    </tfoot>
  </table>
</div>

<style>
  .filters,
  label,
  .legend {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s3);
    font-size: var(--type);
  }
  .filters {
    margin: var(--s2) 0;
  }
  select {
    width: 190px;
  }
  .legend {
    margin-left: auto;
  }
  .scroller {
    max-height: calc(100dvh - 80px);
    overflow: auto;
    scroll-padding: 110px 110px 0 200px;
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
  }
  table {
    min-width: 100%;
    border-spacing: 0;
    font-size: 14px;
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: 0;
    border-bottom: 1px solid var(--hairline);
    background: var(--paper);
    font-weight: inherit;
    text-align: center;
  }
  .first,
  .total {
    border-left: 1px solid var(--hairline);
  }
  thead {
    position: sticky;
    top: 0;
    z-index: 2;
  }
  thead :is(th, td),
  tfoot :is(th, td) {
    padding: var(--s1) 6px;
    background: var(--raised);
    font-size: var(--type-small);
    line-height: 1.3;
    vertical-align: bottom;
  }
  /* A week's title takes the width of its tasks. */
  .weeks div {
    width: 0;
    min-width: 100%;
    overflow: hidden;
    color: var(--quiet);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .title {
    display: -webkit-box;
    min-width: 84px;
    overflow: hidden;
    font-weight: 600;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
  small {
    display: block;
    font-size: var(--type-small);
    line-height: 1.2;
  }
  thead small,
  tfoot {
    color: var(--quiet);
  }
  table :is(.name, .total) {
    position: sticky;
    z-index: 1;
    padding: var(--s1) 10px;
  }
  table .name {
    left: 0;
    width: 190px;
    min-width: 190px;
    box-shadow: 1px 0 var(--hairline);
    text-align: left;
    overflow-wrap: anywhere;
  }
  .name span,
  .total span {
    font-size: var(--type-small);
  }
  .total span {
    display: inline-block;
    min-width: 36px;
  }
  .total {
    right: 0;
    width: 90px;
    text-align: right;
    white-space: nowrap;
  }
  button {
    width: 100%;
    min-height: 34px;
    padding: 2px;
    outline-offset: -2px;
  }
  button:hover {
    background: color-mix(in srgb, var(--ink) 8%, transparent);
  }
  button small {
    color: var(--warning);
    font-style: normal;
  }
  .unverified {
    color: var(--quiet);
    font-style: italic;
  }
  .overridden {
    color: var(--accent);
    font-weight: 620;
  }
  .missing {
    color: var(--failed);
  }
  .open {
    color: var(--quiet);
  }
  @media (--phone) {
    table .name {
      width: 96px;
      min-width: 96px;
    }
    table tr > .total {
      position: static;
    }
    .scroller {
      scroll-padding: 110px 0 0 120px;
    }
    .legend {
      margin-left: 0;
    }
  }
</style>
