/** One run of an experiment. It counts the visitors' requests, reads the data back, and collects the losses. */
import { isPodActive } from '../api/kinds/pod/queries.ts';
import { type Ms, second } from '../kernel/index.ts';
import type {
  FailedVisits,
  Loss,
  Moment,
  Symptom,
  UnavoidableLoss,
} from '../lib/experiments/report.ts';
import { visitorStreamId } from '../lib/traffic/visitor-input.ts';
import {
  type VisitorCall,
  type VisitorRequest,
  visitorTimeoutMs,
} from '../lib/traffic/visitors.ts';
import type { Work } from '../lib/work.ts';
import type { Application } from './application.ts';
import { type Blame, Blamer } from './blame.ts';
import { suspectsOf } from './causes/suspects.ts';
import type { Visits } from './cluster-copy.ts';
import type { Entry } from './entries.ts';
import { drawTrial, type TrialLanes } from './finding-lanes.ts';
import type { Measurement, Observation, ScopedRemark } from './observed.ts';
import type { PlannedExperiment } from './plan.ts';
import { type DataDirectory, hasTestFile, writeTestFile } from './stored-data.ts';
import { startMarginOf, waitWhileChanging } from './waiting.ts';
import type { Workload } from './workloads.ts';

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

/** The time for which requests are counted before and after the disturbance. */
const sampleMs: Ms = 2 * second;

type Sighting = Pick<Observation, 'symptom' | 'detail' | 'loss' | 'moment' | 'premises' | 'data'>;

export class Trial {
  readonly application: Application;
  readonly blamer: Blamer;
  readonly observations: Observation[] = [];
  readonly unavoidable: UnavoidableLoss[] = [];
  readonly measurements: Measurement[] = [];
  readonly remarks: ScopedRemark[] = [];
  sent = 0;
  failed = 0;
  hasRecovered = false;
  private readonly planned: PlannedExperiment;
  private readonly started: Moment;
  private readonly testFile: string;
  private readonly failures = new Map<string, Failures>();
  private readonly testFiles = new Map<Workload, readonly DataDirectory[]>();
  private before: ReadonlyMap<Workload, number> = new Map();
  private failedAt: Ms = -Infinity;
  private endedAt: Ms = Infinity;

  constructor(application: Application, planned: PlannedExperiment) {
    this.application = application;
    this.planned = planned;
    this.started = application.copy.moment;
    this.testFile = `.kubarium-test-${Math.floor(this.started.at / second)}`;
    this.blamer = new Blamer(application, planned);
  }

  /** The workloads whose Pods it stops. */
  get workloads(): readonly Workload[] {
    return this.planned.workloads;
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

  get lanes(): TrialLanes {
    const { application, planned, started, endedAt } = this;
    return drawTrial(application, planned.kind, started, Math.min(endedAt, application.copy.now));
  }

  /** Writes the test files, and starts the visitors. */
  *start(visits: readonly Visits[]): Work {
    const { copy, entries, data } = this.application;
    for (const workload of this.workloads) {
      const written: DataDirectory[] = [];
      for (const each of data.get(workload) ?? [])
        if ((yield* writeTestFile(copy, workload, each, this.testFile)) === undefined)
          written.push(each);
      this.testFiles.set(workload, written);
    }
    const sample: VisitorRequest[] = [];
    const sampleEnd = copy.now + sampleMs + second;
    copy.onRequest = (request) => {
      const entry = entries.find(({ target }) => visitorStreamId(target) === request.stream);
      if (entry === undefined || request.sentAt <= this.started.at) return;
      if (request.endedAt <= sampleEnd) sample.push(request);
      this.count(request, entry);
    };
    // kube-proxy may apply a short outage only after it has ended.
    copy.onPodChange = (pod) => {
      this.blamer.watch(pod);
      if (this.planned.kind === 'rollout') this.watchWriters();
    };
    yield* copy.setVisits(visits);
    yield* copy.user.wait(sampleEnd - copy.now);
    this.before = this.countServed(sample);
  }

  /** Waits for a condition while the disturbed Pods change. Returns whether it was met. */
  *waitFor(condition: () => boolean): Work<boolean> {
    return yield* waitWhileChanging(this.application.copy, this.workloads, condition);
  }

  /** Lets the visitors go on until they are served again, or for at most this time. */
  *stopVisitors(limitMs = startMarginOf(this.application.copy, this.workloads)): Work {
    const { copy } = this.application;
    yield* copy.user.wait(Math.min(limitMs, quietMs));
    yield* copy.user.waitUntil(() => this.isQuiet, limitMs);
    this.endedAt = copy.now;
    copy.onRequest = copy.onPodChange = undefined;
    yield* copy.setVisits([]);
  }

  /** Records that an operation has got nowhere since the start. */
  addBlocked(workload: Workload, symptom: Symptom, detail: string): void {
    const { moment } = this.application.copy;
    const loss: Loss = { is: 'blocked', waitedMs: Math.round(moment.at - this.started.at) };
    this.observe(workload, { symptom, detail, loss, moment, premises: [] });
  }

  /** Turns the failed requests into losses, while the cluster is still as they left it. */
  suspectCauses(): void {
    const { experiment } = this.planned;
    const all = [...this.failures.values()];
    for (const { blame, entry, first, shown, last, count, durationMs } of all) {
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
      const moment = { run: this.started.run, at: shown.endedAt };
      if ('reason' in blame) {
        const { reason, workload } = blame;
        const own = workload && { workload: workload.name };
        this.unavoidable.push({ reason, ...own, experiment, loss, moment, alsoIn: [] });
        continue;
      }
      // The first requests of a loss may fail before its symptom can be seen.
      const hasClearer = all.some(
        (other) => other.blame !== blame && other.blame.workload === blame.workload,
      );
      if (blame.symptom !== 'errors' || !hasClearer)
        this.observe(blame.workload, { ...blame, loss, moment, premises: way?.premises ?? [] });
    }
  }

  /** Sends requests again, and reads the test files back. */
  *measureAgain(visits: readonly Visits[]): Work {
    const { copy, workloads } = this.application;
    const { experiment, kind } = this.planned;
    const sample: VisitorRequest[] = [];
    copy.onRequest = (request) => void sample.push(request);
    yield* copy.setVisits(visits);
    yield* copy.user.wait(sampleMs);
    yield* copy.setVisits([]);
    copy.onRequest = undefined;
    const after = this.countServed(sample);
    const unavoidable = this.unavoidable.reduce((sum, { loss }) => sum + loss.failed, 0);
    for (const workload of kind === 'load' ? workloads : this.workloads) {
      // Under load, an autoscaler may still be adding Pods.
      const isSettled = kind === 'load' ? !workload.isDown : workload.isSettled;
      this.measurements.push({
        ...{ workload: workload.id, experiment, start: this.started, isSettled },
        ...{
          sent: this.sent,
          failed: this.failed,
          unavoidable: Math.min(unavoidable, this.failed),
        },
        ...{ before: this.before.get(workload) ?? 0, after: after.get(workload) ?? 0 },
        directories: isSettled ? yield* this.readData(workload) : [],
      });
    }
  }

  /** Whether two Pods have used a database's files. That can damage them later, so its copy is of no more use. */
  get hasOverlap(): boolean {
    return this.observations.some(({ symptom }) => symptom === 'two-writers');
  }

  private watchWriters(): void {
    const [workload] = this.workloads;
    const data = (workload && this.testFiles.get(workload))?.find(
      ({ isDatabase, volume }) => isDatabase && (volume?.persistentVolumeClaim ?? volume?.nfs),
    );
    if (workload?.name.kind !== 'Deployment' || workload.replicas > 1 || !data || this.hasOverlap)
      return;
    const { container, directory, image } = data;
    const writers = workload.pods.filter(
      (pod) =>
        isPodActive(pod) &&
        pod.status?.containerStatuses?.some(
          ({ name, containerID }) => name === container && containerID,
        ),
    );
    if (writers.length < 2) return;
    this.observe(workload, {
      ...{ symptom: 'two-writers', loss: { is: 'overlap', container, directory }, detail: '' },
      ...{ moment: this.application.copy.moment, premises: [{ is: 'data', image, directory }] },
    });
  }

  /** Returns the directories whose test file is still there, and records the loss of the others. */
  private *readData(workload: Workload): Work<string[]> {
    const { copy } = this.application;
    const kept: string[] = [];
    for (const data of this.testFiles.get(workload) ?? []) {
      const { container, directory, image, volume } = data;
      if (yield* hasTestFile(copy, workload, data, this.testFile)) kept.push(directory);
      else
        this.observe(workload, {
          ...{ symptom: 'lost-data', loss: { is: 'data', container, directory }, data },
          detail: volume?.hostPath ? 'hostPath' : volume?.emptyDir ? 'emptyDir' : '',
          ...{ moment: copy.moment, premises: [{ is: 'data', image, directory }] },
        });
    }
    return kept;
  }

  private observe(
    workload: Workload,
    { symptom, detail, loss, moment, premises, data }: Sighting,
  ): void {
    const sighting = { symptom, detail, loss, moment, premises, data };
    this.observations.push({
      ...{ ...sighting, subject: workload.name, workloads: [workload.id] },
      ...(data && { about: data.directory }),
      experiment: this.planned.experiment,
      disturbed: this.workloads.map(({ id }) => id),
      suspects: suspectsOf(this.application, workload, this.planned, sighting),
    });
  }

  /** Counts for each workload the served requests that would have failed without its answer. */
  private countServed(requests: readonly VisitorRequest[]): Map<Workload, number> {
    const { copy, workloads } = this.application;
    const counts = new Map<Workload, number>();
    for (const { calls } of requests.filter(({ isServed }) => isServed)) {
      const isNeeded = ({ assumed, parent }: VisitorCall): boolean => {
        const caller = calls[parent ?? -1];
        return assumed !== 'optional' && (caller === undefined || isNeeded(caller));
      };
      const pods = calls
        .filter((call) => call.hasArrived && isNeeded(call))
        .flatMap((call) => copy.knownPods.get(call.pod?.uid ?? '') ?? []);
      for (const each of workloads)
        if (pods.some((pod) => each.owns(pod))) counts.set(each, (counts.get(each) ?? 0) + 1);
    }
    return counts;
  }

  private count(request: VisitorRequest, entry: Entry): void {
    this.sent += 1;
    if (request.isServed) return;
    this.failed += 1;
    this.failedAt = request.endedAt;
    for (const blame of this.blamer.blame(request, entry)) {
      const key = `${blame.workload?.id} ${'reason' in blame ? blame.reason : blame.symptom}`;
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
