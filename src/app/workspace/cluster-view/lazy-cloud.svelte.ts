/** Loads the code for zones and disks when a world has a provider. */
import type { SceneModel } from '../../../scene/model.ts';
import { providerIn } from '../../../worker/protocol.ts';

let loaded = $state.raw<typeof import('./cloud-chunk.ts')>();
let isRequested = false;

export const cloudView = {
  /** The module, or undefined until it has loaded. */
  get module() {
    return loaded;
  },
  /** Returns the module if the model has a provider, and starts to load it if necessary. */
  moduleFor({ machines }: SceneModel): typeof loaded {
    if (providerIn(machines) === undefined) return undefined;
    if (!isRequested) void import('./cloud-chunk.ts').then((module) => (loaded = module));
    isRequested = true;
    return loaded;
  },
};
