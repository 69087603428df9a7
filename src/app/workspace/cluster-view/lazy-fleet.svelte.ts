/** Loads the code for hollow nodes when a world has some. */
import type { SceneModel } from '../../../scene/model.ts';

let loaded = $state.raw<typeof import('./fleet-chunk.ts')>();
let isRequested = false;

export const fleetView = {
  /** The module, or undefined until it has loaded. */
  get module() {
    return loaded;
  },
  /** Returns the module if the model has hollow nodes, and starts to load it if necessary. */
  moduleFor({ machines }: SceneModel): typeof loaded {
    if (![...machines.values()].some(({ role }) => role === 'hollow-host')) return undefined;
    if (!isRequested) void import('./fleet-chunk.ts').then((module) => (loaded = module));
    isRequested = true;
    return loaded;
  },
};
