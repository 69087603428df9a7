/** Lets queries read a world that runs without an engine, as in `lesson check`. */
import { defaultEpoch as epoch } from '../world/definition.ts';
import { type World, worldByName } from '../world/index.ts';
import type { ObservedWorld } from './observed-world.ts';
import { Observer } from './observer/observer.ts';
import { runMachineQuery } from './queries/machine-query.ts';

export function observerFor(name: string): Observer {
  const definition = worldByName(name);
  if (definition === undefined) throw new Error(`there is no world "${name}"`);
  return new Observer(definition, epoch);
}

export const observedWorld = (
  world: World,
  observer: Observer,
  lessonOf?: () => ObservedWorld['lesson'],
): ObservedWorld => ({
  definition: observer.definition,
  epoch,
  observer,
  machines: world.machines,
  get lesson() {
    return lessonOf?.();
  },
  get now() {
    return world.now;
  },
  async queryMachine(name, request) {
    const machine = world.machines.get(name);
    return machine && runMachineQuery(machine, request);
  },
});
