/** Loads the code that draws several clusters when a world has them. */
import type { SceneModel } from '../../../scene/model.ts';

let loaded = $state.raw<typeof import('./clusters-chunk.ts')>();
let isRequested = false;

export const clustersView = {
  /** The module, or undefined until it has loaded. */
  get module() {
    return loaded;
  },
  /** Returns the module if the model has several clusters, and starts to load it if necessary. */
  moduleFor({ machines }: SceneModel): typeof loaded {
    if (![...machines.values()].some(({ cluster }) => cluster)) return undefined;
    if (!isRequested) void import('./clusters-chunk.ts').then((module) => (loaded = module));
    isRequested = true;
    return loaded;
  },
};
