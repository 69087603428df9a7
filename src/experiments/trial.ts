/** One run of an experiment. It counts the visitors' requests, and collects the losses by their cause. */
import { type Ms, second } from '../kernel/index.ts';
import type { FailedVisits, Loss } from '../lib/experiments/report.ts';
import { visitorStreamId } from '../lib/traffic/visitor-input.ts';
import { type VisitorRequest, visitorTimeoutMs } from '../lib/traffic/visitors.ts';
import { type Application, startMarginOf, waitWhileChanging } from './application.ts';
import { type Blame, Blamer, type Disturbance } from './blame.ts';
import type { Visits } from './cluster-copy.ts';
import type { Entry, ReachedService } from './entries.ts';
import { type DataDirectory, findLostFile, writeTestFile } from './stored-data.ts';
import type { Workload } from './workloads.ts';
import type { Work } from '../lib/work.ts';

export interface TrialLoss {
  readonly blame: Blame;
  readonly loss: Loss;
  readonly at: Ms;
  /** The way on which the first failed request reaches the workload. */
  readonly way?: ReachedService | undefined;
  readonly data?: DataDirectory;
}

interface Failures {
  readonly blame: Blame;
  readonly entry: Entry;
  readonly first: VisitorRequest;
  /** The request that the finding's moment shows. */
  readonly shown: VisitorRequest;
  readonly last: VisitorRequest;
  readonly count: number;
  readonly durationMs: Ms;
}

/** Without a failed request for this long, visitors are served again. */
const quietMs: Ms = visitorTimeoutMs + second;

/** The first requests of an outage fail at the Pod that stops. After this time, they show the outage itself. */
const settlingMs: Ms = 1_500;

const isUnexplained = (blame: Blame): boolean =>
  'weakness' in blame && blame.weakness === 'unexplained';

export class Trial {
  readonly application: Application;
  readonly blamer: Blamer;
  /** The number of its copy among the test's runs. */
  readonly run: number;
  readonly startedAt: Ms;
  sent = 0;
  failed = 0;
  private readonly disturbance: Disturbance;
  private readonly failures = new Map<string, Failures>();
  private readonly others: TrialLoss[] = [];
  private readonly testFiles = new Map<Workload, readonly DataDirectory[]>();
  private failedAt: Ms = -Infinity;
  private endedAt: Ms = Infinity;

  constructor(application: Application, disturbance: Disturbance, run: number) {
    this.application = application;
    this.run = run;
    this.disturbance = disturbance;
    this.startedAt = application.copy.now;
    this.blamer = new Blamer(application, disturbance);
  }

  /** The workloads whose Pods it stops. */
  get workloads(): readonly Workload[] {
    return this.disturbance.workloads;
  }

  get losses(): TrialLoss[] {
    const requests = [...this.failures.values()].map(
      ({ blame, entry, first, shown, last, count, durationMs }) => {
        const way = [...entry.reached.values()].find(({ backends }) =>
          backends.some((each) => each === blame.workload),
        );
        const { status, problem } = first;
        const loss: FailedVisits = {
          ...{ is: 'requests', failed: count, sent: this.sent },
          durationMs: Math.round(durationMs),
          isLasting: this.endedAt - last.endedAt < second,
          ...(status !== undefined && { status }),
          ...(problem !== undefined && { problem }),
          path: way?.path ?? [entry.target.name],
        };
        return { blame, loss, at: shown.endedAt, way };
      },
    );
    const all = [...this.others, ...requests];
    // The first requests of a loss may fail before its cause can be seen.
    return all.filter(
      ({ blame }) =>
        !isUnexplained(blame) ||
        !all.some(
          (other) => other.blame.workload === blame.workload && !isUnexplained(other.blame),
        ),
    );
  }

  get isQuiet(): boolean {
    return this.application.copy.now - this.failedAt >= quietMs;
  }

  /** Whether requests have failed lately only because a workload was down. */
  get hasOnlyOutages(): boolean {
    const { now } = this.application.copy;
    return [...this.failures.values()].every(
      ({ blame, last }) => blame.workload !== undefined || now - last.endedAt >= quietMs,
    );
  }

  *sendVisitors(visits: readonly Visits[]): Work {
    const { copy, entries } = this.application;
    copy.onRequest = (request) => {
      const entry = entries.find(({ target }) => visitorStreamId(target) === request.stream);
      if (entry !== undefined && request.sentAt > this.startedAt) this.count(request, entry);
    };
    // kube-proxy may apply a short outage only after it has ended.
    copy.onPodChange = (pod) => this.blamer.watch(pod);
    yield* copy.setVisits(visits);
    // The chart shows served requests before the first failure.
    yield* copy.user.wait(2 * second);
  }

  /** Waits for a condition while the disturbed Pods change. Returns whether it was met. */
  *waitFor(condition: () => boolean): Work<boolean> {
    return yield* waitWhileChanging(this.application.copy, this.workloads, condition);
  }

  /** Lets the visitors go on until they are served again, or for at most this time. */
  *stopVisitors(limitMs = startMarginOf(this.application.copy, this.disturbance.workloads)): Work {
    const { copy } = this.application;
    yield* copy.user.wait(Math.min(limitMs, quietMs));
    yield* copy.user.waitUntil(() => this.isQuiet, limitMs);
    this.endedAt = copy.now;
    copy.onRequest = copy.onPodChange = undefined;
    yield* copy.setVisits([]);
  }

  *writeData(): Work {
    const { copy, data } = this.application;
    for (const workload of this.workloads) {
      const written: DataDirectory[] = [];
      for (const each of data.get(workload) ?? [])
        if ((yield* writeTestFile(copy, workload, each)) === undefined) written.push(each);
      this.testFiles.set(workload, written);
    }
  }

  *checkData(): Work {
    const { copy } = this.application;
    for (const [workload, directories] of this.testFiles) {
      const data = workload.isSettled
        ? yield* findLostFile(copy, workload, directories)
        : undefined;
      if (data === undefined) continue;
      const { container, directory, volume } = data;
      const isOnNode = volume?.hostPath ?? volume?.persistentVolumeClaim;
      const detail = volume?.hostPath ? 'hostPath' : volume?.emptyDir ? 'emptyDir' : '';
      this.others.push({
        blame: { workload, weakness: isOnNode ? 'node-storage' : 'no-claim', detail },
        loss: { is: 'data', container, directory },
        at: copy.now,
        data,
      });
    }
  }

  /** Records that an operation has got nowhere since the start. */
  addBlocked(blame: Blame): void {
    const at = this.application.copy.now;
    this.others.push({
      blame,
      at,
      loss: { is: 'blocked', waitedMs: Math.round(at - this.startedAt) },
    });
  }

  private count(request: VisitorRequest, entry: Entry): void {
    this.sent += 1;
    if (request.isServed) return;
    this.failed += 1;
    this.failedAt = request.endedAt;
    for (const blame of this.blamer.blame(request, entry)) {
      const key = `${blame.workload?.id} ${'reason' in blame ? blame.reason : blame.weakness}`;
      const known = this.failures.get(key) ?? {
        blame,
        entry,
        first: request,
        shown: request,
        last: request,
        count: 0,
        durationMs: 0,
      };
      // Requests that time out end later than those that are refused.
      const gapMs = Math.max(0, request.sentAt - known.last.sentAt);
      this.failures.set(key, {
        ...known,
        shown:
          known.durationMs < settlingMs && known.durationMs + gapMs >= settlingMs && gapMs < quietMs
            ? request
            : known.shown,
        last: gapMs > 0 ? request : known.last,
        count: known.count + 1,
        durationMs: known.durationMs + (gapMs < quietMs ? gapMs : 0),
      });
    }
  }
}
