/**
 * Helpers for declaring printer columns, and cell formatters that several kinds share. Follows
 * pkg/printers/internalversion/printers.go.
 */
import { parseTime } from '../../kernel/calendar.ts';
import { humanDuration } from '../duration.ts';
import type { Cell, Column, ColumnContext } from '../kind.ts';
import type { ApiObject } from '../object.ts';
import type { Difference } from '../../lib/kubernetes/differences.ts';
import { ParseError } from '../../lib/parse-error.ts';
import {
  formatLabels as formatPairs,
  formatSelector as formatSelectorText,
  toSelector,
  type LabelSelectorObject,
} from '../selectors.ts';
import { describeColumn } from './column-descriptions.ts';

/** A column without its description, which `describeColumns` adds. */
export type PlainColumn<T> = Omit<Column<T>, 'description'>;

type CellOf<T> = (object: T, context: ColumnContext) => Cell;

/** A column that plain `kubectl get` shows. */
export const text = <T>(name: string, cell: CellOf<T>): PlainColumn<T> => ({
  name,
  type: 'string',
  priority: 0,
  cell,
});

/** An integer column. */
export const integer = <T>(name: string, cell: CellOf<T>): PlainColumn<T> => ({
  name,
  type: 'integer',
  priority: 0,
  cell,
});

export const boolean = <T>(name: string, cell: CellOf<T>): PlainColumn<T> => ({
  name,
  type: 'boolean',
  priority: 0,
  cell,
});

/** A column that only `-o wide` shows. */
export const wide = <T>(name: string, cell: CellOf<T>): PlainColumn<T> => ({
  ...text(name, cell),
  priority: 1,
});

/** Returns a column together with the one that replaces it in the releases with a difference. */
export const changedBy = <T>(
  difference: Difference,
  column: PlainColumn<T>,
  cell: CellOf<T>,
): PlainColumn<T>[] => [
  { ...column, until: difference },
  { ...column, since: difference, cell },
];

/** The first column of nearly every kind. */
export const nameColumn: PlainColumn<ApiObject> = {
  name: 'Name',
  type: 'string',
  format: 'name',
  priority: 0,
  cell: ({ metadata }) => metadata.name,
};

export const ageColumn: PlainColumn<ApiObject> = text('Age', ({ metadata }, { nowMs }) =>
  since(metadata.creationTimestamp, nowMs),
);

/** The column of kinds without their own printer. kubectl prints the full timestamp. */
export const creationTimeColumn: PlainColumn<ApiObject> = {
  name: 'Created At',
  type: 'date',
  priority: 0,
  cell: ({ metadata }) => metadata.creationTimestamp,
};

/** Adds a description to each column. `resource` is `plural.group`. */
export function describeColumns<T extends ApiObject>(
  resource: string,
  columns: readonly PlainColumn<T>[],
): readonly Column<T>[] {
  return columns.map((column) => ({
    ...column,
    description: describeColumn(resource, column.name),
  }));
}

/** Formats the time since an RFC 3339 timestamp as a short age. */
export function since(time: string | undefined | null, nowMs: number): string {
  if (time === undefined || time === null || time === '') return '<unknown>';
  const timeMs = parseTime(time);
  return timeMs === undefined ? '<unknown>' : humanDuration(nowMs - timeMs);
}

/** `app=web,tier=front`, sorted, or `<none>`. */
export const formatLabels = (labels: Readonly<Record<string, string>> | undefined): string =>
  formatPairs(labels) || '<none>';

/** Formats a label selector for a table cell. An empty selector is `<none>`. */
export { formatLabelSelector as formatSelector } from '../selectors.ts';

/** Formats a label selector for `labelSelector=`, with requirements sorted by key. */
export function selectorQuery(selector: LabelSelectorObject): string {
  try {
    return formatSelectorText(toSelector(selector));
  } catch (problem) {
    // This is how `get deployments -o wide` shows a malformed selector.
    if (problem instanceof ParseError) return '<invalid>';
    throw problem;
  }
}

/** Joins at most `max` items and appends the number of the remaining ones. */
export function listWithMore(items: readonly string[], max: number, empty: string): string {
  if (items.length === 0) return empty;
  const shown = items.slice(0, max).join(',');
  return items.length > max ? `${shown} + ${items.length - max} more...` : shown;
}

interface Template {
  readonly spec?:
    | { readonly containers: readonly { readonly name: string; readonly image?: string }[] }
    | undefined;
}

/** CONTAINERS and IMAGES of a Pod template. */
export function containerColumns<T>(
  templateOf: (object: T) => Template | undefined,
): readonly [PlainColumn<T>, PlainColumn<T>] {
  const containers = (object: T) => templateOf(object)?.spec?.containers ?? [];
  return [
    wide('Containers', (object) =>
      containers(object)
        .map(({ name }) => name)
        .join(','),
    ),
    wide('Images', (object) =>
      containers(object)
        .map(({ image }) => image ?? '')
        .join(','),
    ),
  ];
}
