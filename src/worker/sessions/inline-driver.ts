/** Connects the session migration to the engine that runs a world in this thread. */
import { type AdvanceLimits, type EngineOptions, InlineEngine } from '../engine.ts';
import type { ReplayDriver } from '../../session/migration/replay-engine.ts';

export const inlineDriver = (
  options: EngineOptions,
  limits: () => AdvanceLimits,
): ReplayDriver<InlineEngine> => ({
  inputs: options.inputs,
  book: options.book,
  open: (book) => new InlineEngine({ ...options, book }),
  advance: (engine, until) => engine.replay(until, limits()),
});
