/** The document of `kubarium try --json`. docs/experiments.md describes it. Within a version, fields are only added. */
import {
  describeTestFinding,
  describeTestReport,
  type ReportWords,
} from '../../app/locales/describe-test-report.ts';
import type { Finding, TestReport } from '../../lib/experiments/report.ts';
import { currentRelease } from '../../lib/release.ts';
import { exitCodes, resultOf, type TryOutcome } from './outcome.ts';

function findingAsJson(
  finding: Finding,
  report: TestReport,
  session: string | undefined,
  words: ReportWords,
) {
  const { id, weakness, workload, detail, experiment, loss, alsoIn, premises, remedy } = finding;
  const text = describeTestFinding(finding, report, words);
  return {
    id,
    weakness,
    workload,
    detail,
    experiment,
    loss,
    alsoIn,
    assumptions: premises,
    remedy: remedy ? { diffs: remedy.diffs, commands: remedy.commands } : null,
    noRemedy: finding.noRemedy ?? null,
    lesson: text.lesson,
    session: session ?? null,
    text: {
      title: text.title,
      loss: text.loss,
      why: text.why,
      assumptions: text.premises.map((each) => each.text),
      remedy: text.remedy,
    },
  };
}

export function reportAsJson(outcome: TryOutcome, words: ReportWords): object {
  const { world, plan, placeholders, report, sessions, problem } = outcome;
  const result = resultOf(outcome);
  const text = report && describeTestReport(report, words);
  const obstacle = report?.obstacle && { ...report.obstacle, message: text?.obstacle?.text };
  return {
    format: 'kubarium-test',
    version: 1,
    release: currentRelease,
    result,
    exitCode: exitCodes[result],
    summary: text?.summary ?? words.summary.untested,
    problem: problem ? { ...problem, subjects: [] } : (obstacle ?? null),
    world: world?.name ?? null,
    seed: world?.seed ?? null,
    deployment: plan
      ? { kind: plan.kind, path: plan.path, commands: plan.commands, placeholders }
      : null,
    workloads: report?.workloads ?? [],
    visited: report?.entries ?? [],
    unvisited: report?.unvisited ?? [],
    leftOut: report?.leftOut ?? [],
    experiments: (report?.results ?? []).map(({ experiment, sent, failed, findings }) => ({
      ...experiment,
      sent,
      failed,
      findings,
    })),
    skipped: report?.skipped ?? [],
    findings:
      report?.findings.map((each) => findingAsJson(each, report, sessions?.get(each.id), words)) ??
      [],
    unavoidable: (report?.unavoidable ?? []).map(
      ({ reason, workload = null, experiment, loss, alsoIn }) => ({
        reason,
        workload,
        experiment,
        loss,
        alsoIn,
      }),
    ),
  };
}
