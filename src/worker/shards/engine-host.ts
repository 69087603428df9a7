/** Holds the engine that is shown, and moves its nodes to shard workers when playback is steady. */
import type { DirectorEnvironment } from '../director-environment.ts';
import { type Engine, InlineEngine } from '../engine.ts';
import type { HistoryFingerprint } from '../protocol.ts';
import { Handover } from './handover.ts';
import { ParallelEngine } from './parallel-engine.ts';
import { type HandoverContext, type ShardWorkers, shardWorkersFor } from './shard-workers.ts';

export class EngineHost {
  engine: Engine | undefined;
  /** Set while the shards are busy. */
  advancing: Promise<void> | undefined;
  private readonly environment: DirectorEnvironment;
  private readonly onError: (error: unknown) => void;
  private readonly handover = new Handover();
  private isReleased = false;
  private shardWorkers: ShardWorkers;

  constructor(environment: DirectorEnvironment, onError: (error: unknown) => void) {
    this.environment = environment;
    this.onError = onError;
    this.shardWorkers = shardWorkersFor(environment);
  }

  get isParallel(): boolean {
    return this.engine instanceof ParallelEngine;
  }

  /** Whether playback must wait for the last steps of a handover. */
  get isHolding(): boolean {
    return this.handover.isHolding;
  }

  install(engine: Engine): void {
    this.engine = engine;
    this.isReleased = false;
  }

  /** Stops the shards. Returns the engine if it can still serve as a checkpoint. */
  release(): InlineEngine | undefined {
    const { engine } = this;
    if (this.isReleased) return undefined;
    this.isReleased = true;
    if (engine instanceof ParallelEngine) engine.close();
    return engine instanceof InlineEngine ? engine : undefined;
  }

  /** Drops the engine and its workers, for another session. */
  reset(): void {
    this.shardWorkers.terminate();
    this.shardWorkers = shardWorkersFor(this.environment);
    this.engine = undefined;
  }

  terminateShards(): void {
    if (this.isParallel) this.shardWorkers.terminate();
  }

  /** Reports an error of the engine's task. Any shards count as busy until it ends. */
  track(task: Promise<void>): void {
    const advancing = task.catch(this.onError).finally(() => {
      if (this.advancing === advancing) this.advancing = undefined;
    });
    if (this.isParallel) this.advancing = advancing;
  }

  /** Returns the history's fingerprint. Waits for the shards to stop, and keeps them stopped meanwhile. */
  async fingerprintOf(engine: Engine): Promise<HistoryFingerprint | undefined> {
    if (engine instanceof InlineEngine) return engine.fingerprint();
    while (this.advancing !== undefined) await this.advancing;
    const marked = engine.fingerprint();
    this.track(marked.then(() => undefined));
    return marked;
  }

  /** Hands the nodes over to shard workers, if playback has been steady for long enough. */
  async considerShards(
    passed: number,
    isSteady: boolean,
    context: Pick<HandoverContext, 'isWanted' | 'inputs'>,
  ): Promise<void> {
    const { engine } = this;
    const isWanted = (): boolean => context.isWanted() && this.engine === engine;
    const candidate = isSteady && engine instanceof InlineEngine ? engine : undefined;
    const taken = await this.handover.consider(passed, this.shardWorkers, candidate, {
      ...context,
      isWanted,
      now: () => this.environment.now(),
    });
    if (taken === undefined) return;
    if (isWanted()) this.engine = taken;
    else taken.close();
  }
}
