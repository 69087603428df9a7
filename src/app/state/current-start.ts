import { applyCommandOf, type StartingPoint, startingPoints } from '../../lib/starting-points.ts';
import { world } from './world.svelte.ts';

/** A starting point applies its manifest within this many inputs. */
const SETUP_INPUTS = 4;

/** Returns the starting point of the open session, if it has one. */
export function currentStart(): StartingPoint | undefined {
  void world.version;
  const inputs = world.model.ticks.filter(({ kind }) => kind === 'input').slice(0, SETUP_INPUTS);
  return startingPoints.find((start) => inputs.some(({ what }) => what === applyCommandOf(start)));
}
