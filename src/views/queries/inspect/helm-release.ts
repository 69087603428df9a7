/** The inspector's table of the Helm release that an object, or its owner, belongs to. */
import type { ApiObject } from '../../../api/object.ts';
import type { Table } from './tables.ts';

/** How many owners are followed: a Pod's ReplicaSet, and its Deployment. */
const maxOwners = 2;

/** Returns the release's revisions, the newest first. @param objects all objects, by uid. */
export function helmReleaseTables(
  object: ApiObject,
  objects: ReadonlyMap<string, ApiObject>,
): Table[] {
  let { metadata } = object;
  for (let i = 0; i < maxOwners; i += 1)
    metadata = objects.get(metadata.ownerReferences?.[0]?.uid ?? '')?.metadata ?? metadata;
  const name = metadata.annotations?.['meta.helm.sh/release-name'];
  const namespace = metadata.annotations?.['meta.helm.sh/release-namespace'];
  if (name === undefined) return [];
  const rows = [...objects.values()]
    .filter((one) => one.kind === 'Secret' && one.metadata.namespace === namespace)
    .map((secret) => secret.metadata.labels ?? {})
    .filter((labels) => labels['owner'] === 'helm' && labels['name'] === name)
    .map((labels) => [name, labels['version'] ?? '', labels['status'] ?? ''])
    .sort((a, b) => Number(b[1]) - Number(a[1]));
  const columns = ['NAME', 'REVISION', 'STATUS'];
  return rows.length === 0 ? [] : [{ title: 'Helm release', columns, rows }];
}
