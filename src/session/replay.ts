/** Replays a session file in a new world. */
import type { Ms } from '../kernel/index.ts';
import { worldByName } from '../world/definition.ts';
import type { SessionFile } from './session-file.ts';
import { World, type WorldOptions } from '../world/world.ts';

/** Replays a session up to a time. Returns undefined if its world does not exist. */
export function replay(
  session: SessionFile,
  until: Ms,
  options: Pick<WorldOptions, 'sink' | 'answer' | 'descriptions'> = {},
): World | undefined {
  const definition = worldByName(session.world);
  if (definition === undefined) return undefined;
  const { seed, epoch, inputs, book } = session;
  const world = new World({ definition, seed, epoch, book, logsTransitions: false, ...options });
  for (const timed of inputs) if (timed.at <= until) world.enter(timed);
  world.runUntil(until);
  return world;
}
