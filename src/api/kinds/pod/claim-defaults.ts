/**
 * Defaults of a claim spec, in claims, StatefulSet templates and ephemeral volumes. Follows
 * SetDefaults_PersistentVolumeClaimSpec and the conversions in pkg/apis/core/v1.
 */
import type { PersistentVolumeClaimSpec } from '../../types.gen.ts';
import { fillAbsent, mapField } from '../path-copy.ts';
import { canonicalResources } from '../resource-list.ts';

export function claimSpecDefaults(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const next = fillAbsent(spec, { volumeMode: 'Filesystem', resources: {} });
  const mapped = mapField(next, 'resources', (resources) =>
    mapField(mapField(resources, 'limits', canonicalResources), 'requests', canonicalResources),
  );
  // The newer `dataSourceRef` defaults to the older `dataSource`.
  return mapped.dataSource === undefined
    ? mapped
    : fillAbsent(mapped, {
        dataSourceRef: mapped.dataSource,
      });
}
