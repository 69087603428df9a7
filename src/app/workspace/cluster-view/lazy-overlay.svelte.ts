/**
 * Loads the setup overlay when a machine first needs it. A healthy, ready-made cluster never does.
 */
import type { SceneModel } from '../../../scene/model.ts';

let loaded = $state.raw<typeof import('./overlay-chunk.ts')>();
let isRequested = false;

export const setupOverlay = {
  /** The module, or undefined until it has loaded. */
  get module() {
    return loaded;
  },
  /** Loads the module if any machine needs it. */
  loadIfNeeded({ machines }: SceneModel): void {
    for (const {
      inventory,
      kubeadm,
      notReady,
      raft,
      containers,
      components,
    } of machines.values()) {
      const hasOthers = components.some(({ name }) => /^(swarm|borg)/.test(name));
      if (isRequested || !(inventory ?? kubeadm ?? notReady ?? raft ?? containers ?? hasOthers))
        continue;
      isRequested = true;
      void import('./overlay-chunk.ts').then((module) => (loaded = module));
    }
  },
};
