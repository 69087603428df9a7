/** Tables for an object other than a Pod: its `kubectl get` row, and its contents. */
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { kindByGvk } from '../../../api/kinds/index.ts';
import type { ApiObject } from '../../../api/object.ts';
import type { ConfigMap, Ingress, IngressBackend, Secret } from '../../../api/types.gen.ts';
import type { Table } from './tables.ts';
import { columnsIn } from '../../../api/table.ts';
import { serverRelease } from '../../server-release.ts';

/** @param objects all objects of the cluster, for listing a Namespace's contents. */
export function objectTables(
  object: ApiObject,
  objects: Iterable<ApiObject>,
  clock: number,
): readonly Table[] {
  const all = [...objects];
  const held = contentTables[object.kind]?.(object as never, all);
  const tables = [rowOf(object, clock, serverRelease(all)), ...(held === undefined ? [] : [held])];
  return tables.filter(({ rows }) => rows.length > 0);
}

/** Returns the `kubectl get` row without the name, which the inspector's title shows. */
function rowOf(object: ApiObject, nowMs: number, release: string): Table {
  const kind = kindByGvk(object.apiVersion, object.kind);
  const known = kind === undefined ? [] : columnsIn(release, kind);
  const columns = known.filter(({ name, priority }) => priority === 0 && name !== 'Name');
  const cells = columns.map(({ cell }) => String(cell(object as never, { nowMs }) ?? ''));
  return { title: 'Columns', columns: columns.map(({ name }) => name), rows: [cells] };
}

const data = (rows: readonly (readonly string[])[]): Table => ({
  title: 'Data',
  columns: ['KEY', 'VALUE'],
  rows,
});

const contentTables: Readonly<
  Record<string, (object: never, objects: Iterable<ApiObject>) => Table | undefined>
> = {
  ConfigMap: ({ data: texts = {}, binaryData = {} }: ConfigMap) =>
    data([...Object.entries(texts), ...Object.entries(binaryData)]),
  Secret: ({ data: encoded = {} }: Secret) =>
    data(Object.entries(encoded).map(([key, value]) => [key, decodeBase64(value) ?? value])),
  Ingress: ({ spec }: Ingress) => ({
    title: 'Rules',
    columns: ['HOST', 'PATH', 'BACKEND'],
    rows: [
      ...(spec?.rules ?? []).flatMap(({ host = '*', http }) =>
        (http?.paths ?? []).map(({ path = '/', backend }) => [host, path, textOf(backend)]),
      ),
      ...(spec?.defaultBackend === undefined ? [] : [['*', '*', textOf(spec.defaultBackend)]]),
    ],
  }),
  Namespace: ({ metadata: { name } }: ApiObject, objects) => ({
    title: 'Contents',
    columns: ['KIND', 'COUNT'],
    rows: contentsOf(name, objects),
  }),
};

const textOf = ({ service, resource }: IngressBackend): string =>
  service === undefined
    ? `${resource?.kind ?? ''}/${resource?.name ?? ''}`
    : `${service.name}:${service.port?.name ?? service.port?.number ?? ''}`;

/** Counts a namespace's objects by kind, except Events. */
function contentsOf(namespace: string, objects: Iterable<ApiObject>): string[][] {
  const counts = new Map<string, number>();
  for (const { kind, metadata } of objects) {
    if (metadata.namespace !== namespace || kind === 'Event') continue;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return [...counts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([kind, n]) => [kind, String(n)]);
}
