/** The cases that `tests/golden/volumes` lacks: a flag, and a restart of the controller. */
import { expect, test } from 'vitest';
import type { PersistentVolume } from '../../../api/types.gen.ts';
import { meta, nowMs, runReconcile } from '../testing.ts';
import { attachDetachController } from './attach-detach.ts';
import { attachmentName } from './volumes.ts';

const key = 'kubernetes.io/csi/example.com^disk';
const clusterWide = (name: string): object => meta(name, { namespace: undefined });
const volume = {
  kind: 'PersistentVolume',
  metadata: clusterWide('disk'),
  spec: { csi: { driver: 'example.com', volumeHandle: 'disk' } },
} as PersistentVolume;
const name = attachmentName(volume, 'dead');
const objects = [
  volume,
  { kind: 'Node', metadata: clusterWide('dead'), spec: {}, status: { volumesInUse: [key] } },
  {
    kind: 'VolumeAttachment',
    metadata: clusterWide(name),
    spec: { nodeName: 'dead', source: { persistentVolumeName: 'disk' } },
    status: { attached: true },
  },
];

test.each([
  [true, [`delete VolumeAttachment ${name}`]],
  [false, []],
])(
  'with forcesDetach %s, a new controller waits six minutes and writes %j',
  (forcesDetach, last) => {
    const controller = attachDetachController({ forcesDetach });
    const writes = [0, 359, 361].map(
      (seconds) => runReconcile(controller, key, objects, nowMs + seconds * 1000).writes,
    );
    expect(writes).toEqual([[], [], last]);
  },
);
