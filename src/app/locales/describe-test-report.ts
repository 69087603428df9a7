/** Turns the report of experiments into sentences, for the page and the command line. Text in backticks is code. */
import type { AssumedField } from '../../lib/assumptions.ts';
import {
  type Experiment,
  type FailedVisits,
  type Finding,
  type Moment,
  type ObjectName,
  type Obstacle,
  type Premise,
  type TestReport,
  type Weakness,
  weaknessLessons,
} from '../../lib/experiments/report.ts';
import type { messages } from './en/test-report.ts';

export type ReportWords = typeof messages;

export interface PremiseText {
  readonly text: string;
  /** The image and the part of its description that corrects the premise. No field corrects one about data. */
  readonly image: string;
  readonly field?: AssumedField | 'calls';
}

export interface FindingText {
  readonly finding: Finding;
  readonly title: string;
  /** The failed requests or the lost data, and their experiment. */
  readonly loss: string;
  /** The other experiments with a loss. Empty if there are none. */
  readonly alsoIn: string;
  /** The mechanism, which is the same for the whole group. */
  readonly why: string;
  /** The cluster's own field or message. May be empty. */
  readonly detail: string;
  /** If there are none, show `words.noPremises`. */
  readonly premises: readonly PremiseText[];
  /** The sentences before `finding.remedy`'s diff, or why there is none. */
  readonly remedy: string;
  /** The lesson's id. */
  readonly lesson: string;
}

/** The findings with one weakness. */
export interface GroupText {
  readonly weakness: Weakness;
  readonly name: string;
  readonly why: string;
  readonly lesson: string;
  readonly findings: readonly FindingText[];
}

export interface UnavoidableText {
  readonly why: string;
  readonly losses: readonly { readonly text: string; readonly moment: Moment }[];
}

/** A sentence, and the list that follows it. */
export interface ListText {
  readonly text: string;
  readonly items: readonly string[];
}

export interface ReportText {
  readonly summary: string;
  /** The current step. Empty when the report is finished. */
  readonly progress: string;
  readonly obstacle?: ListText;
  /** In the order of their first findings. */
  readonly groups: readonly GroupText[];
  readonly unavoidable: readonly UnavoidableText[];
  readonly leftOut?: ListText;
  /** The tested and untested parts, and the meaning of the numbers. Empty with an obstacle. */
  readonly scope: readonly string[];
}

const maxAlsoIn = 4;
const maxUnvisited = 12;

const code = (text: string): string => `\`${text.replaceAll('`', "'") || '""'}\``;

const sentences = (texts: readonly (string | false)[], words: ReportWords): string =>
  texts.filter(Boolean).join(words.space);

function list(items: readonly string[], limit: number, words: ReportWords): string {
  if (items.length <= limit + 1) return items.join(words.separator);
  return words.more(items.slice(0, limit).join(words.separator), items.length - limit);
}

function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): [Key, Item[]][] {
  return [...new Set(items.map(keyOf))].map((key) => [
    key,
    items.filter((item) => keyOf(item) === key),
  ]);
}

function describeDuration(ms: number, words: ReportWords): string {
  const seconds = Math.max(1, Math.round(ms / 1000));
  return seconds < 120 ? words.seconds(seconds) : words.minutes(Math.round(seconds / 60));
}

/** Returns an object's kind and name, and its namespace if the application has several. */
function describeObject(
  { kind, namespace, name }: ObjectName,
  { workloads }: Pick<TestReport, 'workloads'>,
  words: ReportWords,
): string {
  const subject = `${kind} ${code(name)}`;
  const isClear = namespace === '' || workloads.every((each) => each.namespace === namespace);
  return isClear ? subject : words.inNamespace(subject, code(namespace));
}

const describeTarget = ({ target }: Experiment, words: ReportWords): string =>
  target.split(', ').map(code).join(words.and);

/** Returns an experiment's name, such as "drain `worker-1`". */
export const describeExperiment = (experiment: Experiment, words: ReportWords): string =>
  words.experiments[experiment.kind](describeTarget(experiment, words));

const describeOccasion = (experiment: Experiment, words: ReportWords): string =>
  words.occasions[experiment.kind](describeTarget(experiment, words));

function describeAlsoIn(experiments: readonly Experiment[], words: ReportWords): string {
  const names = experiments.map((each) => describeExperiment(each, words));
  return names.length > 0 ? words.alsoIn(list(names, maxAlsoIn, words)) : '';
}

function countFailures(loss: FailedVisits, experiment: Experiment, words: ReportWords): string {
  const duration = loss.failed > 1 ? describeDuration(loss.durationMs, words) : '';
  return words.failedVisits(describeOccasion(experiment, words), loss.failed, loss.sent, duration);
}

function describeFirstFailure(
  { failed, status, problem }: FailedVisits,
  words: ReportWords,
): string {
  const outcome = status === undefined ? problem && words.problems[problem] : words.status(status);
  return outcome ? words.firstFailure(failed, outcome) : '';
}

function describeLoss({ loss, experiment, weakness }: Finding, words: ReportWords): string {
  const occasion = describeOccasion(experiment, words);
  switch (loss.is) {
    case 'requests':
      return sentences(
        [
          countFailures(loss, experiment, words),
          describeFirstFailure(loss, words),
          loss.path.length > 1 && words.path(loss.path.map(code).join(' → ')),
          loss.isLasting && words.lasting,
        ],
        words,
      );
    case 'data':
      return words.lostData(occasion, code(loss.directory), code(loss.container));
    case 'blocked': {
      const waited = describeDuration(loss.waitedMs, words);
      const target = describeTarget(experiment, words);
      if (weakness === 'blocking-budget') return words.blockedDrain(target, waited);
      if (weakness === 'autoscaler-stuck') return words.blockedAutoscaler(occasion, waited);
      if (experiment.kind === 'rollout') return words.blockedRollout(target, waited);
      return (weakness === 'unexplained' ? words.blocked : words.notReplaced)(occasion, waited);
    }
  }
}

function describePremise(premise: Premise, words: ReportWords): PremiseText {
  const { image } = premise;
  const name = code(image.replace(/@.*/, '').split('/').slice(-2).join('/'));
  switch (premise.is) {
    case 'call': {
      const { need, service, source, isDescribed } = premise.call;
      const origin =
        isDescribed || source.in === 'description'
          ? words.described
          : words.callSources[source.in](code(source.name));
      const claim = words.calls[need](code(premise.caller), code(service));
      return { image, field: 'calls', text: sentences([claim, origin], words) };
    }
    case 'field': {
      const { field, value, isDescribed } = premise;
      const claim =
        words.fieldValues[field]?.[value]?.(name) ?? words.fields[field](name, code(value));
      const origin = isDescribed ? words.described : words.guessed;
      return { image, field, text: sentences([claim, origin], words) };
    }
    case 'data':
      return { image, text: words.keepsData(name, code(premise.directory)) };
  }
}

function describeRemedy(finding: Finding, all: readonly Finding[], words: ReportWords): string {
  const { id, weakness, remedy, noRemedy } = finding;
  if (!remedy) return noRemedy ? words.noRemedy[noRemedy] : words.remedyPending;
  const isShared = all.some(
    (other) => other.id !== id && other.remedy?.commands.join('\n') === remedy.commands.join('\n'),
  );
  return sentences(
    [
      words.weaknesses[weakness].remedy,
      isShared && words.sharedRemedy,
      words.remedyPassed(remedy.passed.sent),
    ],
    words,
  );
}

export function describeTestFinding(
  finding: Finding,
  report: Pick<TestReport, 'workloads' | 'findings'>,
  words: ReportWords,
): FindingText {
  const { title, why } = words.weaknesses[finding.weakness];
  return {
    finding,
    title: title(describeObject(finding.workload, report, words)),
    loss: describeLoss(finding, words),
    alsoIn: describeAlsoIn(finding.alsoIn, words),
    why,
    detail: finding.detail && words.detail(code(finding.detail)),
    premises: finding.premises.map((each) => describePremise(each, words)),
    remedy: describeRemedy(finding, report.findings, words),
    lesson: weaknessLessons[finding.weakness],
  };
}

export function describeProgress({ progress }: TestReport, words: ReportWords): string {
  const { step, experiment } = progress;
  if (step === 'copying') return words.progress.copying;
  return words.progress[step](experiment ? describeExperiment(experiment, words) : '');
}

function describeSummary(report: TestReport, words: ReportWords): string {
  const { summary } = words;
  const { findings, results } = report;
  if (report.obstacle) return summary.untested;
  if (!report.isFinished) return summary.soFar(findings.length);
  if (findings.length > 0)
    return summary.findings(findings.length, new Set(findings.map((each) => each.weakness)).size);
  if (results.length === 0) return summary.untested;
  if (report.leftOut.length > 0) return summary.partial;
  const hasLosses = report.unavoidable.length > 0;
  return sentences([summary.clean(results.length), hasLosses && summary.unavoidable], words);
}

const describeSubjects = (
  subjects: Obstacle['subjects'],
  report: TestReport,
  words: ReportWords,
): string[] =>
  subjects.map(({ object, message }) => {
    const name = describeObject(object, report, words);
    return message ? words.subject(name, code(message)) : name;
  });

const describeUnavoidable = (report: TestReport, words: ReportWords): UnavoidableText[] =>
  groupBy(report.unavoidable, (each) => each.reason).map(([reason, group]) => ({
    why: words.unavoidable[reason],
    losses: group.map(({ workload, loss, experiment, moment, alsoIn }) => {
      const failures = countFailures(loss, experiment, words);
      const text = sentences([failures, describeAlsoIn(alsoIn, words)], words);
      return {
        text: workload ? words.subject(describeObject(workload, report, words), text) : text,
        moment,
      };
    }),
  }));

function describeScope(report: TestReport, words: ReportWords): string[] {
  const { results, workloads, entries, unvisited } = report;
  const names = (objects: readonly ObjectName[]): string =>
    list(
      objects.map((each) => describeObject(each, report, words)),
      maxUnvisited,
      words,
    );
  return [
    sentences(
      [
        results.length > 0 && words.tested(results.length, workloads.length),
        entries.length > 0 && words.entries(names(entries)),
      ],
      words,
    ),
    ...groupBy(report.skipped, (each) => each.reason).map(([reason, group]) =>
      words.skipped[reason](group.map(({ kind }) => words.kinds[kind]).join(words.separator)),
    ),
    unvisited.length > 0 ? words.unvisited(names(unvisited)) : '',
    words.limits,
  ].filter(Boolean);
}

export function describeTestReport(report: TestReport, words: ReportWords): ReportText {
  const { obstacle, leftOut } = report;
  return {
    summary: describeSummary(report, words),
    progress: report.isFinished ? '' : describeProgress(report, words),
    ...(obstacle && {
      obstacle: {
        text: words.obstacles[obstacle.reason],
        items: describeSubjects(obstacle.subjects, report, words),
      },
    }),
    groups: groupBy(report.findings, (each) => each.weakness).map(([weakness, findings]) => ({
      weakness,
      name: words.weaknesses[weakness].name,
      why: words.weaknesses[weakness].why,
      lesson: weaknessLessons[weakness],
      findings: findings.map((each) => describeTestFinding(each, report, words)),
    })),
    unavoidable: describeUnavoidable(report, words),
    ...(leftOut.length > 0 &&
      !obstacle && {
        leftOut: {
          text: words.leftOut,
          items: describeSubjects(leftOut, report, words),
        },
      }),
    scope: obstacle ? [] : describeScope(report, words),
  };
}
