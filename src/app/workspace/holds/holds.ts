/** Lists the held components, and decides whether this page may hold components and skip timers. */
import type { HoldAction, HoldView } from '../../../lib/holds.ts';
import { holdsIn } from '../../../scene/model.ts';
import { can } from '../../route/capabilities.ts';
import { world } from '../../state/world.svelte.ts';
import { guide, offersAids } from '../guide.ts';

export const currentHolds = (): readonly HoldView[] => (void world.version, holdsIn(world.model));

export const mayHold = (): boolean =>
  can.interact && offersAids.current && guide.current.allowsHolds === true;

/** Others share a served world's clock. */
export const maySkip = (): boolean => mayHold() && !world.playback.isServed;

export function actOnHold(
  verb: HoldAction['do'],
  { component, cluster }: { readonly component: string; readonly cluster?: string | undefined },
): void {
  void world.act({ type: 'fault', fault: { do: verb, component, ...(cluster && { cluster }) } });
}
