/**
 * meta.k8s.io/v1 Tables, which `kubectl get` prints. The columns come from the `Kind`. Follows
 * apiserver pkg/endpoints/handlers/response.go and pkg/printers/tablegenerator.go.
 */
import type { Cell, ColumnContext, Kind } from './kind.ts';
import type { ApiObject, ObjectMeta } from './object.ts';
import type { JsonObject } from '../lib/json.ts';
import { isInRange } from '../lib/kubernetes/differences.ts';

export interface TableColumn {
  readonly name: string;
  readonly type: string;
  readonly format: string;
  readonly description: string;
  readonly priority: number;
}

export interface TableRow {
  readonly cells: readonly Cell[];
  readonly object?: JsonObject;
}

export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: 'meta.k8s.io/v1';
  readonly metadata: JsonObject;
  readonly columnDefinitions: readonly TableColumn[];
  readonly rows: readonly TableRow[];
}

/** How much of each object a row includes. */
export type IncludeObject = 'None' | 'Metadata' | 'Object';

export interface TableOptions extends ColumnContext {
  /** The API server's release. */
  readonly release: string;
  readonly includeObject?: IncludeObject;
  /** The list's metadata: resourceVersion, continue, remainingItemCount. */
  readonly metadata?: JsonObject;
  /** Omits the column definitions, which a watch sends only in its first event. */
  readonly withoutColumns?: boolean;
}

type Columns = Kind['columns'];

export const columnsIn = (release: string, { columns }: Kind): Columns =>
  columns.filter((column) => isInRange(release, column));

const tableColumns = (columns: Columns): readonly TableColumn[] =>
  columns.map(({ name, type, format = '', description, priority }) => ({
    name,
    type,
    format,
    description,
    priority,
  }));

/** Builds a Table from objects of one kind. */
export function buildTable(
  kind: Kind,
  objects: readonly ApiObject[],
  options: TableOptions,
): Table {
  const { includeObject = 'Metadata', metadata = {}, withoutColumns = false } = options;
  const columns = columnsIn(options.release, kind);
  const context = { nowMs: options.nowMs, listed: objects };
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: withoutColumns ? [] : tableColumns(columns),
    rows: objects.map((object) => buildRow(columns, object, context, includeObject)),
  };
}

function buildRow(
  columns: Columns,
  object: ApiObject,
  context: ColumnContext,
  include: IncludeObject,
): TableRow {
  const cells = columns.map(({ cell }) => cell(object, context));
  if (include === 'None') return { cells };
  const whole = object as unknown as JsonObject;
  return { cells, object: include === 'Object' ? whole : partialObject(object.metadata) };
}

/** Returns a PartialObjectMetadata, which has only the object's metadata. */
export const partialObject = (metadata: ObjectMeta): JsonObject => ({
  kind: 'PartialObjectMetadata',
  apiVersion: 'meta.k8s.io/v1',
  metadata: metadata as unknown as JsonObject,
});
