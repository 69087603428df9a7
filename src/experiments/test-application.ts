/** Tests an application: it runs the experiments on copies of the cluster, and then repeats them with remedies. */
import type { Ms } from '../kernel/index.ts';
import {
  type Experiment,
  type ExperimentKind,
  experimentKinds,
  type Finding,
  type Obstacle,
  type Remedy,
  type TestReport,
} from '../lib/experiments/report.ts';
import type { VisitorTarget } from '../lib/traffic/visitors.ts';
import type { TimedInput } from '../world/index.ts';
import { type Application, findApplication } from './application.ts';
import { ClusterCopy, type History } from './cluster-copy.ts';
import { reaches } from './entries.ts';
import { Findings } from './findings.ts';
import { perform, recover } from './perform.ts';
import { planExperiments, type PlannedExperiment, reasonToSkip, workloadsOn } from './plan.ts';
import { kindsOf, type ProposedRemedy, proposeRemedy } from './remedies.ts';
import type { Trial } from './trial.ts';
import { idOf, type Workload } from './workloads.ts';
import type { Work } from '../lib/work.ts';

export type { History };

export interface TestOptions {
  readonly kinds?: readonly ExperimentKind[] | undefined;
  /** The only targets that get visitors. */
  readonly entries?: readonly VisitorTarget[] | undefined;
}

/** A copy's inputs after the tested time. With those of the history, they replay its experiments. */
export interface ExperimentRun {
  readonly inputs: readonly TimedInput[];
  readonly until: Ms;
}

export interface TestState {
  readonly report: TestReport;
  readonly runs: readonly ExperimentRun[];
}

/** The experiments that one copy performs in turn. A drain comes last, because it moves many Pods. */
const order: readonly ExperimentKind[] = [
  'delete-pod',
  'rollout',
  'load',
  'lose-node',
  'lose-zone',
  'drain',
];

/** A change whose experiments are still to be repeated. */
interface Candidate extends ProposedRemedy {
  /** The findings for which it is offered. */
  readonly findings: readonly Finding[];
  passed?: Remedy['passed'];
  hasFailed?: true;
}

/** The commands that a copy types before its experiments, and the workloads that it tests. */
interface Variant {
  readonly commands: readonly string[];
  subjectsOf(application: Application, kind: ExperimentKind): readonly Workload[];
  /** Whether two nodes of a workload are drained at the same time. */
  drainsTogether(workload: Workload): boolean;
}

const unchanged: Variant = {
  commands: [],
  subjectsOf: ({ workloads }) => workloads,
  drainsTogether: ({ budgets }) =>
    budgets.every((each) => (each.status?.disruptionsAllowed ?? 0) > 1),
};

class ApplicationTest {
  state: TestState;
  private readonly history: History;
  private readonly until: Ms;
  private readonly options: TestOptions;
  private readonly findings = new Findings();
  private readonly runs: ExperimentRun[] = [];
  /** The copy that is in use. The others are dropped, since each is a whole world. */
  private copy: ClusterCopy | undefined;

  constructor(history: History, until: Ms, options: TestOptions) {
    this.history = history;
    this.until = until;
    this.options = options;
    const lists = {
      workloads: [],
      leftOut: [],
      unvisited: [],
      entries: [],
      results: [],
      skipped: [],
    };
    const progress = { step: 'copying', done: 0 } as const;
    this.state = {
      report: { isFinished: false, progress, ...lists, findings: [], unavoidable: [] },
      runs: [],
    };
  }

  *run(): Work {
    const first = yield* this.open(unchanged);
    if ('reason' in first) return this.finish(first);
    const { workloads, entries, leftOut } = first;
    const wanted = experimentKinds.filter((kind) => this.options.kinds?.includes(kind) ?? true);
    this.publish({
      leftOut,
      workloads: workloads.map(({ name }) => name),
      unvisited: workloads.flatMap((each) =>
        entries.some((entry) => reaches(entry, each)) ? [] : each.name,
      ),
      entries: entries.map(({ target }) => target),
      skipped: wanted.flatMap((kind) => {
        const reason = reasonToSkip(first, kind);
        return reason ? { kind, reason } : [];
      }),
    });
    const kinds = order.filter((kind) => wanted.includes(kind));
    yield* this.performAll(
      first,
      unchanged,
      kinds,
      (planned, share) => this.report('experiment', planned, share / 2),
      (planned, trial) => this.findings.add(planned.experiment, trial),
    );
    const rounds = kinds.filter((kind) =>
      this.findings.all.some((each) => each.experiment.kind === kind),
    );
    for (const [index, kind] of rounds.entries())
      yield* this.tryRemedies(kind, (share) => 0.5 + (index + share) / rounds.length / 2);
    this.finish();
  }

  private *open({ commands }: Variant, base?: ClusterCopy): Work<Application | Obstacle> {
    const copy = base ?? (yield* this.newCopy());
    for (const command of commands) yield* copy.run(command);
    return yield* findApplication(copy, this.options.entries);
  }

  private *newCopy(): Work<ClusterCopy> {
    this.saveRun();
    this.copy = undefined;
    const copy = yield* ClusterCopy.of(this.history, this.until);
    this.copy = copy;
    this.runs.push({ inputs: [], until: copy.now });
    return copy;
  }

  /** Performs the experiments in turn. It takes a new copy if the last one has not recovered, or its Pods have moved. */
  private *performAll(
    first: Application,
    variant: Variant,
    kinds: readonly ExperimentKind[],
    onStart: (experiment: Experiment, share: number) => void,
    onEnd: (planned: PlannedExperiment, trial: Trial) => void,
  ): Work {
    const plan = kinds.flatMap((kind) => {
      const subjects = variant.subjectsOf(first, kind);
      return planExperiments(
        first,
        kind,
        subjects,
        subjects.filter((each) => variant.drainsTogether(each)),
      );
    });
    let application: Application | Obstacle = first;
    let last: PlannedExperiment | undefined;
    const lostNodes = new Map<string, Trial>();
    for (const [index, planned] of plan.entries()) {
      const { kind, nodes, experiment } = planned;
      onStart(experiment, index / plan.length);
      const same = kind === 'lose-zone' ? lostNodes.get(`${nodes}`) : undefined;
      if (same !== undefined) {
        onEnd(planned, same);
        continue;
      }
      if (
        last !== undefined &&
        (movesPods(last, planned) || !(yield* recover(application as Application)))
      )
        application = yield* this.open(variant);
      if ('reason' in application) return;
      const workloads =
        nodes.length > 0
          ? workloadsOn(application, kind, nodes)
          : application.workloads.filter(({ id }) =>
              planned.workloads.some((each) => each.id === id),
            );
      const trial = yield* perform(application, { kind, nodes, workloads }, this.runs.length - 1);
      if (kind === 'lose-node') lostNodes.set(`${nodes}`, trial);
      onEnd(planned, trial);
      last = planned;
    }
  }

  /** Tests the remedies for the findings that were first seen in one kind of experiment. */
  private *tryRemedies(kind: ExperimentKind, doneAt: (share: number) => number): Work {
    const findings = this.findings.all.filter(({ experiment }) => experiment.kind === kind);
    this.report('remedy', findings[0]?.experiment, doneAt(0));
    const before = yield* this.open(unchanged);
    const candidates = 'reason' in before ? [] : this.candidatesFor(before, findings);
    const candidateOf = ({ id }: Workload): Candidate | undefined =>
      candidates.find(({ result }) => idOf(result) === id);
    const needs = (candidate: Candidate | undefined, wanted: ExperimentKind): boolean =>
      candidate?.findings.some((each) =>
        (each.weakness === 'no-controller' ? [kind] : kindsOf(each)).includes(wanted),
      ) === true;
    const variant: Variant = {
      commands: candidates.flatMap(({ change }) => change.commands),
      subjectsOf: ({ workloads }, wanted) =>
        workloads.filter((each) => needs(candidateOf(each), wanted)),
      drainsTogether: (each) =>
        candidateOf(each)?.findings.some(({ weakness }) => weakness === 'no-budget') === true,
    };
    const diffs = new Map(candidates.map((each) => [each, each.change.diffs]));
    const after = candidates.length > 0 ? yield* this.open(variant, this.copy) : undefined;
    const judge = ({ kind: repeated }: PlannedExperiment, trial: Trial): void => {
      const tested = repeated === 'load' ? trial.application.workloads : trial.workloads;
      for (const candidate of tested.flatMap((each) => candidateOf(each) ?? []))
        if (repeated === kind)
          candidate.passed ??= { run: trial.run, at: trial.startedAt, sent: trial.sent };
      for (const { blame } of trial.losses) {
        const candidate = blame.workload && candidateOf(blame.workload);
        if (candidate === undefined || !('weakness' in blame)) continue;
        // Another weakness of the workload may still show in an experiment of another kind.
        if (
          repeated === kind ||
          candidate.findings.some(({ weakness }) => weakness === blame.weakness)
        )
          candidate.hasFailed = true;
      }
    };
    if (after !== undefined && !('reason' in after)) {
      const kinds = order.filter((each) => candidates.some((candidate) => needs(candidate, each)));
      yield* this.performAll(
        after,
        variant,
        kinds,
        (experiment, share) => this.report('remedy', experiment, doneAt(share)),
        judge,
      );
    }
    for (const finding of findings) {
      const candidate = candidates.find((each) => each.findings.includes(finding));
      const { passed, hasFailed, change } = candidate ?? {};
      this.findings.conclude(
        finding,
        candidate && change && passed && !hasFailed
          ? { remedy: { diffs: diffs.get(candidate) ?? [], commands: change.commands, passed } }
          : { noRemedy: candidate ? 'failed' : 'none-known' },
      );
    }
  }

  /** An experiment passes only if all weaknesses that it shows in a workload are gone, so they share a change. */
  private candidatesFor(application: Application, findings: readonly Finding[]): Candidate[] {
    const kind = findings[0]?.experiment.kind;
    return application.workloads.flatMap((workload) => {
      const isOwn = (finding: Finding): boolean => idOf(finding.workload) === workload.id;
      const own = findings.filter(
        (each) => isOwn(each) && proposeRemedy(application, workload, [each]),
      );
      const shown = this.findings.all.filter(
        (each) => isOwn(each) && kindsOf(each).some((one) => one === kind),
      );
      const remedy = own.length > 0 && proposeRemedy(application, workload, shown);
      return remedy ? { change: remedy.change, result: remedy.result, findings: own } : [];
    });
  }

  private saveRun(): void {
    const { copy, runs } = this;
    if (copy !== undefined) runs[runs.length - 1] = { inputs: [...copy.added], until: copy.now };
  }

  private report(
    step: 'experiment' | 'remedy',
    experiment: Experiment | undefined,
    done: number,
  ): void {
    this.publish({ progress: { step, ...(experiment && { experiment }), done } });
  }

  private finish(obstacle?: Obstacle): void {
    const progress = { step: this.state.report.progress.step, done: 1 };
    this.publish({ isFinished: true, progress, ...(obstacle && { obstacle }) });
  }

  private publish(change: Partial<TestReport>): void {
    this.saveRun();
    const { all: findings, unavoidable, results } = this.findings;
    const report = {
      ...this.state.report,
      ...change,
      findings,
      unavoidable,
      results: [...results],
    };
    this.state = { report, runs: [...this.runs] };
  }
}

/** Whether an experiment leaves the Pods on other nodes than the next one was planned for. */
const movesPods = (last: PlannedExperiment, next: PlannedExperiment): boolean =>
  next.nodes.length > 0 &&
  (last.nodes.length === 0 || (last.kind === 'drain' && last.nodes.length > 1));

/**
 * Yields after each slice of work. The state is the same object until something has changed.
 * @param until the time of the history at which the cluster is copied.
 */
export function* testApplication(
  history: History,
  until: Ms,
  options: TestOptions = {},
): Generator<TestState, TestState> {
  const test = new ApplicationTest(history, until, options);
  for (const _ of test.run()) yield test.state;
  return test.state;
}
