/**
 * Defaults of the volume sources that Pods and PersistentVolumes share. Follows
 * pkg/apis/core/v1/defaults.go (SetDefaults_*VolumeSource).
 */
import type { PersistentVolume, Volume } from '../types.gen.ts';
import { fill, fillAbsent, mapField } from './path-copy.ts';

type Shared = 'hostPath' | 'iscsi' | 'rbd' | 'azureDisk' | 'scaleIO';

export function sourceDefaults<
  T extends Pick<Volume, Shared> | Pick<PersistentVolume['spec'], Shared>,
>(volume: T): T {
  const next = mapField(volume as Pick<Volume, Shared>, 'hostPath', (source) =>
    fillAbsent(source, { type: '' }),
  );
  return rareDefaults(next) as T;
}

/** Defaults of rarely used legacy sources. */
function rareDefaults(volume: Pick<Volume, Shared>): Pick<Volume, Shared> {
  let next = mapField(volume, 'iscsi', (source) => fill(source, { iscsiInterface: 'default' }));
  next = mapField(next, 'rbd', (source) =>
    fill(source, { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
  );
  next = mapField(next, 'azureDisk', (source) =>
    fillAbsent(source, {
      cachingMode: 'ReadWrite',
      kind: 'Shared',
      fsType: 'ext4',
      readOnly: false,
    }),
  );
  return mapField(next, 'scaleIO', (source) =>
    fill(source, { storageMode: 'ThinProvisioned', fsType: 'xfs' }),
  );
}
