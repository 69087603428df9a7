/** The module `#extras` in the page's worker. */
import { missingExtras } from './missing-extras.ts';

type Extras = typeof import('./extras.ts');

let loaded: Extras | undefined;

export const loadExtras = async (): Promise<Extras> => (loaded = await import('./extras.ts'));

export function extras(): Extras {
  if (loaded === undefined) throw missingExtras();
  return loaded;
}
