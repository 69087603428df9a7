import type { ObservedWorld } from '../observed-world.ts';
import { chooseMessage } from './choose-message.ts';
import type { HelpMessage, HelpRequest } from './message.ts';
import { observeSituation } from './observe.ts';

/** Returns the message for the present state of a world. */
export const helpMessage = async (
  world: ObservedWorld,
  request: HelpRequest,
): Promise<HelpMessage | undefined> => chooseMessage(await observeSituation(world, request));
