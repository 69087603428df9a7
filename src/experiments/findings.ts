/** Turns the losses of experiments into findings: one for each weakness of a workload. */
import { defaultCpuCosts } from '../host/runtime/image.ts';
import type { AssumedField, Assumptions } from '../lib/assumptions.ts';
import type {
  Experiment,
  ExperimentResult,
  Finding,
  Premise,
  UnavoidableLoss,
  Weakness,
} from '../lib/experiments/report.ts';
import { formatGoDuration } from '../lib/go/duration.ts';
import { type Application, assumedStartSeconds } from './application.ts';
import type { Trial, TrialLoss } from './trial.ts';
import { idOf, type Workload } from './workloads.ts';

/** The assumptions about a stand-in that decide whether a weakness causes a loss. */
const fieldsByWeakness: Readonly<Partial<Record<Weakness, readonly AssumedField[]>>> = {
  'single-replica': ['startTime'],
  'no-readiness-probe': ['startTime'],
  'no-stop-delay': ['sigterm'],
  'rollout-strategy': ['startTime'],
  'liveness-probe': ['startTime'],
  'no-budget': ['startTime'],
  'cpu-limit': ['requestCpu'],
  overloaded: ['requestCpu'],
  unexplained: ['startTime', 'readiness', 'sigterm'],
};

function valueOf(field: AssumedField, assumptions: Assumptions): string {
  switch (field) {
    case 'startTime':
      return formatGoDuration(assumptions.startMs);
    case 'memory':
      return `${assumptions.memoryBytes}`;
    case 'requestCpu':
      return `${assumptions.requestCpuMs ?? defaultCpuCosts.requestMs}ms`;
    default:
      return assumptions[field];
  }
}

function premisesOf(
  { startingAssumptions, givenStartTime }: Application,
  workload: Workload,
  weakness: Weakness,
  { way, data }: TrialLoss,
): Premise[] {
  const fields = (startingAssumptions.get(workload) ?? []).flatMap((assumptions) =>
    (fieldsByWeakness[weakness] ?? []).map((field): Premise => {
      const { image, described } = assumptions;
      return field === 'startTime' && givenStartTime.has(image)
        ? { is: 'field', image, field, value: `${assumedStartSeconds}s`, isDescribed: false }
        : {
            is: 'field',
            image,
            field,
            value: valueOf(field, assumptions),
            isDescribed: described.includes(field),
          };
    }),
  );
  return [
    ...(way?.premises ?? []),
    ...fields,
    ...(data ? [{ is: 'data', image: data.image, directory: data.directory } as const] : []),
  ];
}

/** Adds an experiment to those in which a loss has occurred. */
function repeated<Item extends Pick<Finding, 'experiment' | 'alsoIn'>>(
  item: Item,
  experiment: Experiment,
): Item {
  const isKnown = [item.experiment, ...item.alsoIn].includes(experiment);
  return isKnown ? item : { ...item, alsoIn: [...item.alsoIn, experiment] };
}

export class Findings {
  readonly results: ExperimentResult[] = [];
  /** By the weakness and the workload's id. */
  private readonly found = new Map<string, Finding>();
  private readonly explained = new Map<string, UnavoidableLoss>();

  get all(): Finding[] {
    return [...this.found.values()];
  }

  get unavoidable(): UnavoidableLoss[] {
    return [...this.explained.values()];
  }

  add(experiment: Experiment, trial: Trial): void {
    const ids = new Set<string>();
    for (const each of trial.losses) {
      const { blame, loss, at } = each;
      const common = { experiment, moment: { run: trial.run, at }, alsoIn: [] };
      if ('weakness' in blame) {
        const { workload, weakness, detail } = blame;
        const key = `${weakness} ${workload.id}`;
        const finding = this.found.get(key) ?? {
          ...{
            id: this.newId(weakness, workload),
            weakness,
            workload: workload.name,
            detail,
            loss,
          },
          ...common,
          premises: premisesOf(trial.application, workload, weakness, each),
        };
        this.found.set(key, repeated(finding, experiment));
        ids.add(finding.id);
      } else if (loss.is === 'requests') {
        const { reason, workload } = blame;
        const key = `${reason} ${workload?.id}`;
        const known = this.explained.get(key) ?? {
          reason,
          loss,
          ...common,
          ...(workload && { workload: workload.name }),
        };
        const all = repeated(known, experiment);
        const alsoIn = [all.experiment, ...all.alsoIn].filter((other) => other !== experiment);
        const isWorse = loss.durationMs > known.loss.durationMs;
        this.explained.set(key, isWorse ? { ...known, ...common, loss, alsoIn } : all);
      }
    }
    this.results.push({ experiment, sent: trial.sent, failed: trial.failed, findings: [...ids] });
  }

  conclude(finding: Finding, outcome: Pick<Finding, 'remedy' | 'noRemedy'>): void {
    this.found.set(`${finding.weakness} ${idOf(finding.workload)}`, { ...finding, ...outcome });
  }

  private newId(weakness: Weakness, { name: { kind, namespace, name } }: Workload): string {
    const id = `${weakness}-${namespace}-${name}`;
    return this.all.some((each) => each.id === id) ? `${id}-${kind.toLowerCase()}` : id;
  }
}
