/** Plays the present of a served world, with one clock for all pages. */
import type { Input, Playback } from '../../worker/protocol.ts';
import type { PacedWorld } from '../paced-world.ts';
import type { SharedWorld } from './shared-world.ts';

/** The playback state of a served world: no undo and no branches. */
export const oneHistory = {
  branch: 'b1',
  branches: [],
  canUndo: false,
  isServed: true,
} as const;

/** Real ms between two updates. */
const frameMs = 33;

export class LivePlayback {
  readonly world: SharedWorld;
  private readonly paced: PacedWorld;
  private pace: number;
  private isPlaying = true;
  private readonly timer: NodeJS.Timeout;

  constructor(world: SharedWorld, paced: PacedWorld, pace: number) {
    this.world = world;
    this.paced = paced;
    this.pace = pace;
    this.timer = setInterval(() => world.broadcast(this.playback), frameMs);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  act(input: Input): void {
    this.paced.enter(input);
    this.play();
  }

  play(): void {
    this.isPlaying = true;
    this.applyPace();
  }

  pause(): void {
    this.isPlaying = false;
    this.applyPace();
  }

  /** @param pace simulated ms per real ms. */
  setPace(pace: number): void {
    if (!(pace > 0 && pace <= 1000))
      throw new Error(`the speed must be above 0 and at most 1000, not ${pace}`);
    this.pace = pace;
    this.applyPace();
  }

  get playback(): Playback {
    const { isPlaying, pace, world } = this;
    return {
      world: world.engine.definition.name,
      isPlaying,
      pace,
      factor: isPlaying ? pace : 0,
      openAt: world.engine.definition.openAt,
      until: world.now,
      isSeeking: false,
      ...oneHistory,
    };
  }

  private applyPace(): void {
    this.paced.speed = this.isPlaying ? this.pace : 0;
    this.world.touch();
  }
}
