/** The lanes of a finding: its experiment as it failed, and as it ran with the remedy. */
import type { Ms } from '../kernel/index.ts';
import { lanes } from '../lesson/subject/forms/lanes.ts';
import type { ObjectName } from '../lib/experiments/object-name.ts';
import type { ExperimentKind, Finding, Moment } from '../lib/experiments/report.ts';
import type { Run } from '../lib/picture/lanes.ts';
import { thinRuns } from '../lib/picture/lanes/thin-runs.ts';
import { buildRun } from '../trace/lanes/build-run.ts';
import type { Application } from './application.ts';

/** The lanes of each workload in one run of an experiment. */
export interface TrialLanes {
  readonly start: Moment;
  readonly workloads: readonly { readonly name: ObjectName; readonly run: Run }[];
}

/** By a finding's id: its run, and that of its remedy if it has one. */
export type FindingLanes = Readonly<Record<string, readonly Run[]>>;

/** @param to when the visitors stopped. */
export function drawTrial(
  { copy, workloads }: Application,
  kind: ExperimentKind,
  start: Moment,
  to: Ms,
): TrialLanes {
  const isOnNodes = kind === 'drain' || kind === 'lose-node' || kind === 'lose-zone';
  const fields = new Set([...lanes.defaultFields, ...(isOnNodes ? ['node'] : [])]);
  // A rollout is repeated until it loses a request.
  const period = { from: start.at, to, startsAtLastAction: kind === 'rollout', endsAtRest: true };
  return {
    start,
    workloads: workloads.map(({ name, object, autoscaler }) => {
      const objects = kind === 'load' && autoscaler ? [object, autoscaler] : [object];
      return { name, run: buildRun(copy.tracks, { ...period, objects, fields }).run };
    }),
  };
}

/** A loss at rest and a loss of data are no matter of time, and have no lanes. */
export function lanesOfFindings(
  findings: readonly Finding[],
  trials: readonly TrialLanes[],
): FindingLanes {
  function runAt({ run, at }: Moment, { kind, namespace, name }: ObjectName): Run | undefined {
    const trial = trials.findLast(({ start }) => start.run === run && start.at <= at);
    const named = trial?.workloads.filter(
      (each) => each.name.namespace === namespace && each.name.name === name,
    );
    // A remedy may replace a workload by one of another kind.
    const found = (named?.find((each) => each.name.kind === kind) ?? named?.[0])?.run;
    return found?.lanes.length ? found : undefined;
  }
  return Object.fromEntries(
    findings.flatMap(({ id, loss, moment, workload, remedy }) => {
      const before = loss.is !== 'at-rest' && loss.is !== 'data' && runAt(moment, workload);
      const after = remedy && runAt(remedy.passed, workload);
      return before ? [[id, thinRuns(after ? [before, after] : [before])]] : [];
    }),
  );
}
