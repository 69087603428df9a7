/** A booted world that runs scripts and keeps its inputs, for `kubarium run` and the library. */
import { type Ms, roundTime, timeResolution } from '../kernel/index.ts';
import { HeadlessEngine } from '../session/headless-engine.ts';
import type { SessionFile } from '../session/session-file.ts';
import { ConsoleNotes } from '../trace/console-notes.ts';
import { withSavedState } from '../worker/sessions/with-saved-state.ts';
import { defaultEpoch } from '../world/definition.ts';
import type { ApiResponder, Input, TimedInput, World } from '../world/index.ts';
import { descriptions } from './descriptions.ts';
import { type OpenWorldOptions, type SelectedWorld, sessionOf } from './open-world.ts';
import { ScriptRunner } from './script-runner.ts';

export class ScriptWorld {
  readonly engine: HeadlessEngine;
  readonly world: World;
  readonly scripts: ScriptRunner;
  /** The inputs so far. */
  readonly inputs: TimedInput[] = [];
  /** Receives the API server's responses to real clients. */
  answer: ApiResponder | undefined;
  private readonly opening: OpenWorldOptions;

  constructor(selected: SelectedWorld & Pick<OpenWorldOptions, 'book'>) {
    this.opening = { ...selected, epoch: defaultEpoch };
    this.scripts = new ScriptRunner((input) => this.enter(input), 0, new ConsoleNotes());
    const answer: ApiResponder = (client, message) => this.answer?.(client, message);
    this.engine = new HeadlessEngine({ ...this.opening, answer, descriptions, inputs: [] });
    this.world = this.engine.world;
    this.world.runUntil(selected.definition.openAt);
    this.engine.onEntry = (entry) => this.scripts.handleEntry(entry, this.engine.observer.cluster);
  }

  /** Schedules an input. */
  enter(input: Input, at: Ms = this.world.now + timeResolution): void {
    this.inputs.push({ at, input });
    this.world.enter({ at, input });
  }

  /** Enters an input, and runs until the world has received it. */
  apply(input: Input): void {
    this.enter(input);
    this.advance(timeResolution);
  }

  advance(ms: Ms): void {
    this.world.runUntil(this.world.now + roundTime(ms));
  }

  /** Returns the history so far, without a saved state. This also works after a crash. */
  session(): SessionFile {
    return sessionOf(this.opening, this.inputs, this.world.now);
  }

  recordedSession(): SessionFile {
    this.world.runUntil(Math.max(this.world.now, this.inputs.at(-1)?.at ?? 0));
    return withSavedState(this.session(), this.engine);
  }
}
