/** Tests an application: it checks it at rest, runs the experiments, proves the causes, and verifies the remedies. */
import type { Ms } from '../kernel/index.ts';
import { idOf } from '../lib/experiments/object-name.ts';
import { type Omission, omissionEffects } from '../lib/experiments/omissions.ts';
import type { Remark } from '../lib/experiments/remarks.ts';
import {
  type Check,
  type ExperimentKind,
  experimentKinds,
  type TestReport,
} from '../lib/experiments/report.ts';
import type { VisitorTarget } from '../lib/traffic/visitors.ts';
import type { Work } from '../lib/work.ts';
import type { Application } from './application.ts';
import { assembleReport, sortRemarks } from './assemble-report.ts';
import { CauseFinder } from './causes/proofs.ts';
import type { History } from './cluster-copy.ts';
import { type FindingLanes, lanesOfFindings } from './finding-lanes.ts';
import { type ExperimentRun, Lab, type OnStep, type Variant } from './lab.ts';
import { reasonToSkip } from './plan.ts';
import { RemedyTester } from './remedies/verify.ts';

export type { History };

export interface TestOptions {
  readonly kinds?: readonly ExperimentKind[] | undefined;
  /** The only targets that get visitors. */
  readonly entries?: readonly VisitorTarget[] | undefined;
  /** The parts of the user's files that the deployment has left out. */
  readonly omissions?: readonly Omission[] | undefined;
  /** The names of the gaps and findings with which the test may pass. */
  readonly accepted?: readonly string[] | undefined;
}

export interface TestState {
  readonly report: TestReport;
  readonly runs: readonly ExperimentRun[];
  /** Set when the test has finished. */
  readonly lanes?: FindingLanes | undefined;
}

/** The share of the work at which each step starts, and its own share. */
const shares = { experiment: [0, 0.35], cause: [0.35, 0.3], remedy: [0.65, 0.34] } as const;

class ApplicationTest {
  state: TestState;
  private readonly lab: Lab;
  private readonly kinds: readonly ExperimentKind[];
  private readonly checks: readonly Check[];
  private readonly accepted: readonly string[];
  private readonly remarks: readonly Remark[];
  private causes: CauseFinder | undefined;
  private remedies: RemedyTester | undefined;

  constructor(history: History, until: Ms, options: TestOptions) {
    const { entries, omissions = [], accepted = [] } = options;
    const isIncomplete = omissions.some(({ reason }) => omissionEffects[reason] === 'incomplete');
    this.lab = new Lab(history, until, { entries, isIncomplete });
    this.kinds = experimentKinds.filter((kind) => options.kinds?.includes(kind) ?? true);
    this.checks = ['at-rest', ...this.kinds];
    this.accepted = accepted;
    const others = experimentKinds.filter((kind) => !this.kinds.includes(kind)).join(', ');
    this.remarks = [
      ...omissions,
      ...(others ? [{ reason: 'not-chosen', subject: '', detail: others } as const] : []),
    ];
    const report: TestReport = {
      ...{ isFinished: false, outcome: 'untested', progress: { step: 'copying', done: 0 } },
      ...{ checks: this.checks, workloads: [], entries: [], experiments: [], results: [] },
      ...{ ...sortRemarks(omissions, accepted), findings: [], unavoidable: [] },
    };
    this.state = { report, runs: [] };
  }

  *run(): Work {
    const { lab, checks } = this;
    const application = yield* lab.openFirst();
    if (typeof application === 'string') {
      const progress = { step: 'copying', done: 1 } as const;
      const report = { ...this.state.report, isFinished: true, obstacle: application, progress };
      this.state = { report, runs: [] };
      return;
    }
    const reporter =
      (step: keyof typeof shares): OnStep =>
      (experiment, share) => {
        const [start, size] = shares[step];
        const done = Math.max(this.state.report.progress.done, start + share * size);
        this.publish(application, { step, experiment, done });
      };
    const variant = this.unchanged(application);
    this.noteSkipped(application);
    const { observations } = yield* lab.performAll(application, variant, reporter('experiment'));
    this.causes = new CauseFinder(observations);
    yield* this.causes.run(lab, reporter('cause'));
    this.remedies = new RemedyTester(lab, { application, variant, checks });
    yield* this.remedies.run(this.causes.explanations, reporter('remedy'));
    this.publish(application, { step: 'remedy', done: 1 });
  }

  private unchanged({ workloads }: Application): Variant {
    const unprotected = workloads
      .filter(({ budgets }) => budgets.every((each) => (each.status?.disruptionsAllowed ?? 0) > 1))
      .map(({ id }) => id);
    return {
      isSubject: (_, kind) => this.kinds.includes(kind),
      drainsTogether: ({ id }) => unprotected.includes(id),
    };
  }

  /** Adds the gaps for the experiments that this cluster cannot run. */
  private noteSkipped(application: Application): void {
    const { observed } = application;
    const workloads = observed.workloads.map(idOf);
    for (const kind of this.kinds) {
      const reason = reasonToSkip(application, kind);
      if (reason)
        observed.remarks.push({ reason, subject: '', detail: kind, workloads, checks: [kind] });
    }
  }

  private publish(application: Application, progress: TestReport['progress']): void {
    const { checks, accepted, remarks, causes, remedies } = this;
    const isFinished = progress.done === 1;
    const sources = {
      ...{ application, checks, accepted, remarks, hasResults: causes !== undefined },
      explanations: causes?.explanations ?? [],
      pending: causes?.pending ?? application.observed.observations,
      conclusions: remedies?.conclusions,
    };
    const report = { isFinished, progress, checks, ...assembleReport(sources, isFinished) };
    const lanes = isFinished ? lanesOfFindings(report.findings, this.lab.lanes) : undefined;
    this.state = { report, runs: this.lab.runs, lanes };
  }
}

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
