/**
 * What the kubelet knows of its container runtime: it asks every five seconds, and only after half
 * a minute without an answer says that the runtime is down. Until that is over, it leaves its Pods
 * alone. Upstream: pkg/kubelet/runtime.go, kubelet.go (updateRuntimeUp, syncLoop), pkg/kubelet/pleg.
 */
import { goQuote } from '../../lib/go/text.ts';
import { rpcText, unavailable } from '../../host/runtime/index.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';

export class RuntimeHealth {
  private readonly kubelet: NodeContext;
  /** The last question that was answered, in simulated ms; undefined while all is well. */
  private answeredAt: number | undefined;
  private readonly waiting: (() => void)[] = [];

  constructor(kubelet: NodeContext) {
    this.kubelet = kubelet;
  }

  /** Returns the way to stop it. */
  start(): () => void {
    return this.kubelet.runtime.onUp((isUp) => {
      if (isUp || this.answeredAt !== undefined) return;
      this.answeredAt = this.now - this.sinceLastCheck;
      this.askAgain();
    });
  }

  /** Why the node is not ready because of its runtime; undefined when it is not. */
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

  /** Does it now, or in its turn when the runtime is found to answer again. */
  whenWell(work: () => void): void {
    if (this.waiting.length === 0 && this.problem === undefined) work();
    else this.waiting.push(work);
  }

  private get now(): number {
    return this.kubelet.machine.site.now;
  }

  private get sinceLastCheck(): number {
    return (this.now - this.kubelet.process.startedAt) % timing.runtimeStatusPeriod;
  }

  private askAgain(): void {
    const left = timing.runtimeStatusPeriod - this.sinceLastCheck;
    this.kubelet.alarms.after(left, 'runtime status', () => this.ask());
  }

  private ask(): void {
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
    this.askAgain();
  }
}
