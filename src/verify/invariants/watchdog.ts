/**
 * Checks a world's invariants, and records each violation with its time and the trace before it.
 */
import type { Ms, TraceEntry, TraceSink } from '../../kernel/index.ts';
import type { Invariant, LivenessInvariant, SafetyInvariant } from './invariant.ts';
import { InvariantView, type WatchedWorld } from './view.ts';

/** One violation of an invariant. */
export interface Violation {
  readonly at: Ms;
  readonly invariant: string;
  readonly what: string;
  /** The last lines of the trace before it. */
  readonly tail: readonly string[];
}

/** The interval between liveness checks, and the number of trace lines kept. */
const checkIntervalMs = 1_000;
const tailMax = 30;
/** Record types that do not help to explain a violation. */
const noisyTypes: ReadonlySet<string> = new Set([
  'flight',
  'response',
  'call',
  'probe',
  'retry',
  'transition',
]);
/** Further violations are not recorded. */
const maxViolations = 20;

/**
 * A reflector's backoff grows to a minute, and resets only after two. If an API server starts twice
 * in that time, a controller may wait once to watch, get "too old resource version", and wait again
 * to list. With several API servers, one restart is enough: the others go on writing, and a control
 * plane node's kubelet uses only its own.
 */
const backOffMemoryMs = 120_000;
const twoBackOffsMs = 120_000;

export interface WatchdogOptions {
  readonly invariants: readonly Invariant[];
  /** Invariants are not checked before this time, while the cluster starts. */
  readonly from?: Ms;
}

export class Watchdog {
  readonly violations: Violation[] = [];
  private view: InvariantView | undefined;
  private readonly safeties: readonly SafetyInvariant[];
  private readonly livenesses: readonly LivenessInvariant[];
  private readonly from: Ms;
  private readonly reported = new Set<string>();
  /** The time since which each liveness problem has existed. */
  private wrongSince = new Map<string, Ms>();
  /** When each site's API server last started, and when all controllers will have reconnected. */
  private readonly serverStarts = new Map<number, Ms>();
  private caughtUpAt: Ms = 0;
  private nextCheckAt: Ms = 0;
  private readonly recent: TraceEntry[] = [];

  constructor({ invariants, from = 0 }: WatchdogOptions) {
    this.safeties = invariants.filter((each) => each.holds === 'always');
    this.livenesses = invariants.filter((each) => each.holds === 'settles');
    this.from = from;
  }

  /** Sets the world to watch. Its sink must be `watchdog.sink`, or call it. */
  attach(world: WatchedWorld): InvariantView {
    this.view = new InvariantView(world);
    return this.view;
  }

  readonly sink: TraceSink = (entry) => {
    const { view, recent } = this;
    if (view === undefined) return;
    if (!noisyTypes.has(entry.record.type)) recent.push(entry);
    if (recent.length > 8 * tailMax) recent.splice(0, recent.length - tailMax);
    if (entry.record.type === 'daemon') this.noteStart(entry);
    const change = view.handleEntry(entry);
    // The world survives a panic, but it is still a bug.
    if (entry.record.type === 'panic') this.report({ name: 'no program panics' }, traceLine(entry));
    if (change !== undefined && entry.at >= this.from) {
      for (const safety of this.safeties) {
        for (const what of safety.check(view, change)) this.report(safety, what);
      }
    }
    if (entry.at >= this.nextCheckAt) this.checkLiveness();
  };

  private noteStart({ at, site, record }: TraceEntry): void {
    if (record['name'] !== 'kube-apiserver' || record['isRunning'] !== true) return;
    const before = this.serverStarts.get(site) ?? -Infinity;
    const isBehindOthers = this.serverStarts.has(site) && this.serverStarts.size > 1;
    if (isBehindOthers || at - before < backOffMemoryMs) this.caughtUpAt = at + twoBackOffsMs;
    this.serverStarts.set(site, at);
  }

  /** Checks all liveness invariants. */
  checkLiveness(): void {
    const { view } = this;
    if (view === undefined) return;
    this.nextCheckAt = view.now + checkIntervalMs;
    view.noteHealth();
    if (view.now < this.from) return;
    const wrong = new Map<string, Ms>();
    for (const liveness of this.livenesses) {
      for (const what of liveness.check(view)) {
        const key = `${liveness.name}: ${what}`;
        const since = this.wrongSince.get(key) ?? view.now;
        wrong.set(key, since);
        const excused = liveness.holdsDuringFaults ? 0 : Math.max(view.brokenAt, this.caughtUpAt);
        const deadline = liveness.withinMs + Math.max(since, excused, this.from);
        if (view.now > deadline) this.report(liveness, what);
      }
    }
    this.wrongSince = wrong;
  }

  private report({ name }: Pick<Invariant, 'name'>, what: string): void {
    const key = `${name}: ${what}`;
    if (this.reported.has(key) || this.violations.length >= maxViolations) return;
    this.reported.add(key);
    const tail = this.recent.slice(-tailMax).map(traceLine);
    this.violations.push({ at: this.view?.now ?? 0, invariant: name, what, tail });
  }
}

/** Formats a trace entry as one line. */
function traceLine({ at, site, record }: TraceEntry): string {
  const { type, object, ...fields } = record;
  const pairs = Object.entries(fields)
    .filter(([, value]) => typeof value !== 'object')
    .map(([name, value]) => `${name}=${String(value)}`);
  const kind = object === undefined ? '' : ` ${(object as { kind: string }).kind}`;
  return `${at.toFixed(3)} #${site} ${type}${kind} ${pairs.join(' ')}`.slice(0, 240);
}

/** Formats a violation with the trace before it. */
export function formatViolation({ at, invariant, what, tail }: Violation): string {
  const before = tail.map((line) => `    ${line}\n`).join('');
  return `at ${(at / 1000).toFixed(3)} s: ${invariant}: ${what}\n${before}`;
}
