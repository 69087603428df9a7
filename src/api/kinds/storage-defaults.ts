/** Defaults of PersistentVolumes and claims. Follows pkg/apis/core/v1/defaults.go. */
import type { PersistentVolume, PersistentVolumeClaim } from '../types.gen.ts';
import { fill, fillAbsent, mapField, withField } from './path-copy.ts';
import { claimSpecDefaults } from './pod/claim-defaults.ts';
import { canonicalResources } from './resource-list.ts';
import { sourceDefaults } from './source-defaults.ts';

export function volumeDefaults(object: PersistentVolume): PersistentVolume {
  const spec = mapField(
    fillAbsent(fill(object.spec, { persistentVolumeReclaimPolicy: 'Retain' }), {
      volumeMode: 'Filesystem',
    }),
    'capacity',
    canonicalResources,
  );
  const status = fill(object.status ?? {}, { phase: 'Pending' });
  return withField(
    withField(object, 'spec', sourceDefaults(secretNamespace(spec))),
    'status',
    status,
  );
}

/** Go serializes this pointer even when it is nil. */
const secretNamespace = (spec: PersistentVolume['spec']): PersistentVolume['spec'] =>
  mapField(spec, 'azureFile', (source) =>
    'secretNamespace' in source ? source : { ...source, secretNamespace: null as never },
  );

export function claimDefaults(object: PersistentVolumeClaim): PersistentVolumeClaim {
  const status = fill(object.status ?? {}, { phase: 'Pending' });
  return withField(withField(object, 'spec', claimSpecDefaults(object.spec)), 'status', status);
}
