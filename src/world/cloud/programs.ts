/** The provider's own programs. Each gets a systemd unit and a kubeconfig on the provider's machine. */
import type { Program } from '../../host/index.ts';
import { clusterAutoscaler } from '../../programs/cloud/autoscaler/program.ts';
import { cloudControllerManager } from '../../programs/cloud/controller-manager.ts';
import { nodePoolController } from '../../programs/cloud/node-pool/index.ts';
import { csiController } from '../../programs/cloud/csi-controller/program.ts';
import { fileService } from '../../programs/cloud/shared-volumes.ts';

export const providerPrograms: readonly Program[] = [
  // One on each line.
  cloudControllerManager,
  nodePoolController,
  csiController,
  fileService,
  clusterAutoscaler,
];
