/** Lets a node be erased: by `minikube delete`, or when its pool deletes it. */
import type { Machine } from '../../host/index.ts';
import type { ContainerRuntime } from '../../host/runtime/index.ts';
import { systemdOf } from '../../host/systemd/index.ts';

/** The kubelet mounts a file system of its own here, which the snapshot does not cover. */
const podsFolder = '/var/lib/kubelet/pods';

/** Sets `machine.erase`, which returns a newly installed node to its present state. */
export function makeErasable(machine: Machine, runtime: ContainerRuntime): void {
  const { files } = machine;
  const images = runtime.localImages;
  const restoreFiles = files.snapshot();
  machine.erase = () => {
    for (const id of [...runtime.sandboxes.keys()]) runtime.removePodSandbox(id);
    for (const store of runtime.namespaces.values()) store.byName.clear();
    for (const image of images) runtime.loadImage(image);
    const systemd = systemdOf(machine);
    systemd?.bootTimes.splice(0);
    for (const { journal } of systemd?.services.values() ?? []) journal.splice(0);
    for (const uid of files.list(podsFolder) ?? []) files.remove(`${podsFolder}/${uid}`);
    restoreFiles();
  };
}
