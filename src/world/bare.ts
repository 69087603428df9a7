/**
 * Worlds: what is in them, how they start, what can be done to them, what must always hold. kubectl
 * is not fetched with them: whoever imports this installs it before the first command.
 */
export { type Answer, ApiPort } from './inputs/api-port.ts';
export {
  defaultWorld,
  suggestWorldNames,
  worldByName,
  type WorldDefinition,
} from './definition.ts';
export { mainTerminal } from './inputs/input-handler.ts';
export { type Fault, type Input, isInput, type TimedInput } from './inputs/input.ts';
export { World, type WorldOptions } from './world.ts';
