/** Worlds for tests of the diagnosis. */
import { Learner } from '../../lesson/check/learner.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import { Player } from '../../session/player.ts';
import { defaultEpoch as epoch } from '../../world/definition.ts';
import { observedWorld, observerFor } from '../observe-world.ts';
import type { ObservedWorld } from '../observed-world.ts';

export function observedPlayer(name = 'three-nodes'): { player: Player; world: ObservedWorld } {
  const observer = observerFor(name);
  const player = new Player({ world: name, seed: 1, epoch, sink: (entry) => observer.take(entry) });
  return { player, world: observedWorld(player.world, observer) };
}

/** Returns a learner in a lesson's world, before its setup. */
export function observedLearner(lesson: Lesson): { learner: Learner; world: ObservedWorld } {
  const observer = observerFor(lesson.world.name);
  const learner = new Learner(lesson, 0, (entry) => observer.take(entry));
  return { learner, world: observedWorld(learner.world, observer) };
}
