import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { settings } from '../../state/settings.svelte.ts';
import { world } from '../../state/world.svelte.ts';

let loaded: typeof import('./monaco.ts') | undefined;

/** Loads Monaco with the page's language and Kubernetes' schema. */
export async function loadMonaco(): Promise<typeof import('./monaco.ts')> {
  if (loaded !== undefined) return loaded;
  // Monaco's menus use the language pack that is loaded before it.
  const packs = import.meta.glob('../../locales/*/monaco.ts');
  await packs[`../../locales/${settings.language}/monaco.ts`]?.();
  // The editor does not wait for a replay. It gets its schema afterwards.
  const { isResuming } = lifecycle;
  const [module, first] = await Promise.all([
    import('./monaco.ts'),
    isResuming ? undefined : lifecycle.started.then(() => world.director?.schema()),
  ]);
  let release = first?.release;
  module.configure(first?.schema, async () => {
    await lifecycle.started;
    // If the simulation does not respond, the editor keeps its schema.
    const changed = await world.director?.schema(release).catch(() => undefined);
    release = changed?.release ?? release;
    return changed?.schema;
  });
  return (loaded = module);
}
