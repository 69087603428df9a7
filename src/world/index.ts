/** The public interface of worlds. */
export { type ApiResponder, ApiPort } from './inputs/api-port.ts';
export { suggestWorldNames, worldByName, type WorldDefinition } from './definition.ts';
export { mainTerminal } from './inputs/input-handler.ts';
export { type Fault, type Input, isInput, type TimedInput } from './inputs/input.ts';
export { World, type WorldOptions } from './world.ts';
