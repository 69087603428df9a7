/**
 * The add-on nfs-subdir-external-provisioner, which creates volumes on the user's own NFS server.
 *
 * Simplified (Volumes): nfs-subdir-external-provisioner elects no leader, so all its replicas are active.
 */
import type { Daemon, Process, Program } from '../../host/index.ts';
import { componentImage } from '../../images/component-image.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import {
  ApiClient,
  ControllerRunner,
  exitingDaemon,
  InformerFactory,
  klog,
} from '../../k8s/client/index.ts';
import type { Addon } from '../addon.ts';
import { nfsSubdirManifestAt, provisionerRepository } from './manifest.ts';
import { nfsProvisioner } from './provisioner.ts';

const programName = 'nfs-subdir-external-provisioner';

function start(process: Process): Daemon {
  const fatal = (message: string): Daemon => {
    klog(process, 'F', 'provisioner.go:180', message);
    return exitingDaemon(process, 255);
  };
  const { NFS_SERVER: server, NFS_PATH: path, PROVISIONER_NAME: name } = process.env;
  if (!server) return fatal('NFS_SERVER not set');
  if (!path) return fatal('NFS_PATH not set');
  if (!name) return fatal('environment variable PROVISIONER_NAME is not set! Please set it.');
  const config = inClusterConfig(process);
  if (typeof config === 'string') return fatal(`Failed to create config: ${config}`);
  const client = new ApiClient(process, { ...config, userAgent: programName });
  const informers = new InformerFactory(client);
  const storage = { name, server, path, files: process.files, localPath: '/persistentvolumes' };
  new ControllerRunner({ client, informers }, nfsProvisioner(storage)).start();
  informers.start();
  klog(process, 'I', 'controller.go:820', `Starting provisioner controller ${name}!`);
  return {};
}

const program: Program = { name: programName, onSigterm: 'go', start };

export const nfsSubdirAddon: Addon = {
  images: [
    {
      ...componentImage({
        repository: provisionerRepository,
        tags: { 'v4.0.2': {} },
        programs: { [`/${programName}`]: program },
        entrypoint: [`/${programName}`],
        sizeMegabytes: 18,
        cpuMillis: 2,
        memoryMegabytes: 9,
      }),
      yieldsToStandIn: true,
    },
  ],
  manifestAt: nfsSubdirManifestAt,
};
