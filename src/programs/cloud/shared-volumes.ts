/** The provider's file service: an NFS server, and the provisioner of the StorageClass `shared`. */
import { nfsProvisioner } from '../../addons/nfs-subdir/provisioner.ts';
import { type Program, select } from '../../host/index.ts';
import { activeExportsPath, formatExports } from '../../host/nfs/exports.ts';
import { NfsServer } from '../../host/nfs/server.ts';
import { ControllerRunner } from '../../k8s/client/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { connectProvider } from './provider.ts';

const name = 'nfs.kubarium.dev/shared';
const path = '/shared';

export const sharedStorageClass: JsonObject = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'shared' },
  provisioner: name,
  parameters: { onDelete: 'delete' },
  mountOptions: ['nfsvers=4.1'],
};

export const fileService: Program = {
  name: 'file-service',
  *main(process) {
    const { files, description } = process.machine;
    files.makeDirectory(path);
    files.makeDirectory('/var/lib/nfs');
    const options = ['rw', 'no_root_squash', 'insecure'];
    files.write(activeExportsPath, formatExports([{ path, client: '*', options }]));
    if (!NfsServer.start(process)) return 1;
    const loop = yield* connectProvider(process);
    if (loop === undefined) return 1;
    const storage = { name, server: description.ip, path, files, localPath: path };
    new ControllerRunner(loop, nfsProvisioner(storage)).start();
    loop.informers.start();
    for (;;) yield* select([]);
  },
};
