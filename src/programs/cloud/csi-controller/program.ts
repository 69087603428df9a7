/**
 * The controller plugin of the provider's CSI driver. It turns claims and VolumeAttachments into
 * calls of the disk service.
 */
import { diskDriver } from '../../../api/storage.ts';
import type { Program } from '../../../host/index.ts';
import { TaskGroup } from '../../../host/processes/task-group.ts';
import { CacheView, EventRecorder, releaseOf, resources } from '../../../k8s/client/index.ts';
import { diskServiceOf } from '../disks/service.ts';
import { connectProvider } from '../provider.ts';
import { attachmentWork, releaseWork } from './attacher.ts';
import { deletionWork } from './deleter.ts';
import { provisioningWork } from './provisioner.ts';
import { resizingWork } from './resizer.ts';
import { type Plugin, defineSidecar } from './sidecar.ts';

const watched = [
  'PersistentVolumeClaim',
  'PersistentVolume',
  'VolumeAttachment',
  'StorageClass',
  'CSINode',
] as const;

export const csiController: Program = {
  name: 'disk-csi-controller',
  *main(process) {
    const loop = yield* connectProvider(process);
    if (loop === undefined) return 1;
    for (const kind of watched) loop.watch(resources[kind]);
    const plugin: Plugin = {
      process,
      loop,
      view: new CacheView(loop.informers, () => process.site.clock, releaseOf(process)),
      disks: diskServiceOf(process.machine),
      tasks: new TaskGroup(process),
    };
    const provisioner = new EventRecorder(loop.client, { component: diskDriver });
    const resizer = new EventRecorder(loop.client, { component: `external-resizer ${diskDriver}` });
    const sidecars = [
      defineSidecar(plugin, 'PersistentVolumeClaim', (one) =>
        provisioningWork(plugin, provisioner, one),
      ),
      defineSidecar(plugin, 'PersistentVolume', (one) => deletionWork(plugin, provisioner, one)),
      defineSidecar(plugin, 'VolumeAttachment', (one) => attachmentWork(plugin, one)),
      defineSidecar(plugin, 'PersistentVolume', (one) => releaseWork(plugin, one)),
      defineSidecar(plugin, 'PersistentVolumeClaim', (one) => resizingWork(plugin, resizer, one)),
    ];
    // oxlint-disable-next-line require-yield -- the sidecars wait in tasks of their own
    return yield* loop.run(function* () {
      for (const startWork of sidecars) startWork();
    });
  },
};
