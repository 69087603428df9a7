/** Runs checks on copies of the cluster, as it is or with changes, and keeps each copy's inputs. */
import type { Ms } from '../kernel/index.ts';
import { idOf } from '../lib/experiments/object-name.ts';
import type { Experiment, ExperimentKind, Obstacle } from '../lib/experiments/report.ts';
import type { Work } from '../lib/work.ts';
import type { TimedInput } from '../world/index.ts';
import {
  type Application,
  type ApplicationOptions,
  findApplication,
  findObstacle,
} from './application.ts';
import { ClusterCopy, type History } from './cluster-copy.ts';
import type { TrialLanes } from './finding-lanes.ts';
import type { Observed } from './observed.ts';
import { perform } from './perform.ts';
import { planExperiments, type PlannedExperiment, workloadsOn } from './plan.ts';
import type { Trial } from './trial.ts';
import type { Workload } from './workloads.ts';

/** A copy's inputs after the tested time. With those of the history, they replay its experiments. */
export interface ExperimentRun {
  readonly inputs: readonly TimedInput[];
  readonly until: Ms;
}

/** The order of the experiments. A drain comes last, because it moves many Pods. */
const order: readonly ExperimentKind[] = [
  'delete-pod',
  'rollout',
  'load',
  'lose-node',
  'lose-zone',
  'drain',
];

/** A state of the cluster, and the experiments to run on it. */
export interface Variant {
  /** Changes each new copy. */
  prepare?(copy: ClusterCopy): Work;
  /** Runs after the check at rest of each new copy. */
  inspect?(application: Application): Work;
  isSubject(workload: Workload, kind: ExperimentKind): boolean;
  /** Whether two nodes of a subject are drained at the same time. */
  drainsTogether(workload: Workload): boolean;
}

/** Called before each experiment, with the share of them that is done. */
export type OnStep = (experiment: Experiment, share: number) => void;

export class Lab {
  /** The lanes of every experiment so far, in order. */
  readonly lanes: TrialLanes[] = [];
  private readonly history: History;
  private readonly until: Ms;
  private options: ApplicationOptions;
  private readonly finished: ExperimentRun[] = [];
  /** The copy that is in use. The others are dropped, since each is a whole world. */
  private copy: ClusterCopy | undefined;

  constructor(history: History, until: Ms, options: ApplicationOptions) {
    this.history = history;
    this.until = until;
    this.options = options;
  }

  get runs(): ExperimentRun[] {
    const { copy, finished } = this;
    return copy ? [...finished, { inputs: [...copy.added], until: copy.now }] : [...finished];
  }

  /** Opens the first copy, which decides the workloads that later ones wait for. */
  *openFirst(): Work<Application | Obstacle> {
    const copy = yield* this.newCopy();
    const obstacle = yield* findObstacle(copy);
    if (obstacle) return obstacle;
    const application = yield* findApplication(copy, this.options);
    const { workloads, atRest } = application.observed;
    const ids = workloads.map(idOf);
    this.options = { ...this.options, excluded: new Set(ids.filter((id) => !atRest.has(id))) };
    return application;
  }

  *open(variant: Variant): Work<Application> {
    const copy = yield* this.newCopy();
    yield* variant.prepare?.(copy) ?? [];
    const application = yield* findApplication(copy, this.options);
    yield* variant.inspect?.(application) ?? [];
    return application;
  }

  /**
   * Performs a variant's experiments in turn, and adds what they show to `first.observed`.
   * It takes a new copy if the last one has not recovered, or its Pods have moved.
   */
  *performAll(first: Application, variant: Variant, onStep: OnStep): Work<Observed> {
    const { observed } = first;
    const plan = order.flatMap((kind) => {
      const subjects = first.workloads.filter((each) => variant.isSubject(each, kind));
      const together = subjects.filter((each) => variant.drainsTogether(each));
      return planExperiments(first, kind, subjects, together);
    });
    let application = first;
    let last: { readonly planned: PlannedExperiment; readonly trial: Trial } | undefined;
    const lostNodes = new Map<string, Outcome>();
    for (const [index, planned] of plan.entries()) {
      const { kind, nodes, experiment } = planned;
      onStep(experiment, index / plan.length);
      const same = kind === 'lose-zone' ? lostNodes.get(`${nodes}`) : undefined;
      if (same !== undefined) {
        record(observed, experiment, same);
        continue;
      }
      if (last && (!last.trial.hasRecovered || movesPods(last.planned, planned)))
        application = yield* this.open(variant);
      const ids = planned.workloads.map(({ id }) => id);
      const workloads =
        nodes.length > 0
          ? workloadsOn(application, kind, nodes)
          : application.workloads.filter(({ id }) => ids.includes(id));
      const trial = yield* perform(application, { ...planned, workloads });
      this.lanes.push(trial.lanes);
      const { sent, failed, observations, measurements, unavoidable, remarks } = trial;
      const outcome = { sent, failed, observations, measurements, unavoidable, remarks };
      if (kind === 'lose-node') lostNodes.set(`${nodes}`, outcome);
      record(observed, experiment, outcome);
      last = { planned, trial };
    }
    return observed;
  }

  private *newCopy(): Work<ClusterCopy> {
    this.finished.push(...this.runs.slice(this.finished.length));
    this.copy = undefined;
    this.copy = yield* ClusterCopy.of(this.history, this.until, this.finished.length);
    return this.copy;
  }
}

type Outcome = Pick<
  Trial,
  'sent' | 'failed' | 'observations' | 'measurements' | 'unavoidable' | 'remarks'
>;

function record(observed: Observed, experiment: Experiment, outcome: Outcome): void {
  const named = <Item>(item: Item): Item => ({ ...item, experiment });
  observed.performed.push({ experiment, sent: outcome.sent, failed: outcome.failed });
  observed.observations.push(...outcome.observations.map(named));
  observed.measurements.push(...outcome.measurements.map(named));
  observed.unavoidable.push(...outcome.unavoidable.map(named));
  observed.remarks.push(...outcome.remarks);
}

/** Whether an experiment leaves the Pods on other nodes than the next one was planned for. */
const movesPods = (last: PlannedExperiment, next: PlannedExperiment): boolean =>
  next.nodes.length > 0 &&
  (last.nodes.length === 0 || (last.kind === 'drain' && last.nodes.length > 1));
