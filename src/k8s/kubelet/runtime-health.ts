/**
 * Tracks the health of the container runtime. The kubelet checks it every five seconds and reports
 * it as down after 30 s without a response. It then syncs no Pods until the runtime is back.
 * Upstream: pkg/kubelet/runtime.go, kubelet.go (updateRuntimeUp, syncLoop), pkg/kubelet/pleg.
 */
import { goQuote } from '../../lib/go/text.ts';
import { rpcText, unavailable } from '../../host/runtime/index.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';

export class RuntimeHealth {
  private readonly kubelet: NodeContext;
  /** The simulated time of the last successful check, in ms; undefined while the runtime is up. */
  private answeredAt: number | undefined;
  private readonly waiting: (() => void)[] = [];

  constructor(kubelet: NodeContext) {
    this.kubelet = kubelet;
  }

  /** Starts monitoring. Returns a function that stops it. */
  start(): () => void {
    return this.kubelet.runtime.onUp((isUp) => {
      if (isUp || this.answeredAt !== undefined) return;
      this.answeredAt = this.now - this.sinceLastCheck;
      this.scheduleCheck();
    });
  }

  /** The runtime error that makes the node NotReady, if any. */
  get problem(): string | undefined {
    if (this.answeredAt === undefined) return undefined;
    const silentMs = this.now - this.answeredAt;
    const { runtimeSyncThreshold, plegRelistThreshold } = timing;
    if (silentMs < runtimeSyncThreshold) return undefined;
    const isDown = 'container runtime is down';
    if (silentMs < plegRelistThreshold) return isDown;
    const seen = formatGoDuration(Math.round(silentMs));
    const threshold = formatGoDuration(plegRelistThreshold);
    return (
      `[${isDown}, PLEG is not healthy: pleg was last seen active ${seen} ago; ` +
      `threshold is ${threshold}]`
    );
  }

  /** Runs `work` now, or queues it until the runtime is healthy again. */
  whenHealthy(work: () => void): void {
    if (this.waiting.length === 0 && this.problem === undefined) work();
    else this.waiting.push(work);
  }

  private get now(): number {
    return this.kubelet.machine.site.now;
  }

  private get sinceLastCheck(): number {
    return (this.now - this.kubelet.process.startedAt) % timing.runtimeStatusPeriod;
  }

  private scheduleCheck(): void {
    const left = timing.runtimeStatusPeriod - this.sinceLastCheck;
    this.kubelet.timers.after(left, 'runtime status', () => this.check());
  }

  private check(): void {
    const { kubelet } = this;
    if (kubelet.runtime.isUp) {
      this.answeredAt = undefined;
      for (const work of this.waiting.splice(0)) work();
      return;
    }
    const error = goQuote(rpcText(unavailable.error));
    kubelet.log('E', 'kubelet.go:2815', `"Container runtime sanity check failed" err=${error}`);
    const { problem } = this;
    if (problem !== undefined) {
      kubelet.log('E', 'kubelet.go:2473', `"Skipping pod synchronization" err=${goQuote(problem)}`);
    }
    this.scheduleCheck();
  }
}
