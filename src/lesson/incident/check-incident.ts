/** Proves that the shop was healthy, and that each cause hurts visitors, lasts, and can be repaired. */
import { type Ms, minute } from '../../kernel/index.ts';
import { visitorTimeoutMs } from '../../lib/traffic/visitors.ts';
import type { Verdict } from '../check/check.ts';
import { clickButton, clicksIn } from '../check/click.ts';
import { checkExpressions } from '../check/expressions.ts';
import { type GateFinding, Findings } from '../check/findings.ts';
import { checkStyle, styleProblems } from '../check/gates/prose.ts';
import type { Learner } from '../check/learner.ts';
import { visitorsInput } from '../visitors-action.ts';
import { sentencesIn } from '../plain-text.ts';
import { challengeFile } from '../read/challenge.ts';
import type { ReadFile, SourceLocation } from '../read/index.ts';
import { causeGoal, incidentStep } from './incident.ts';
import type { CauseSource, NamedAttempt } from './read-cause.ts';
import { type IncidentSource, readIncident } from './read-incident.ts';
import { Rehearsal } from './rehearsal.ts';

/** Longer than the eviction from a lost node, and than the kubelet's longest back-off. */
const unattendedMs: Ms = 7 * minute;
/** Visitors are hurt if a request has failed within this time. */
const recentMs: Ms = 20_000;
/** How long no request may fail after the goals are met. */
const stableMs: Ms = 10_000;

/** @param isBrief pauses the visitors for most of the unattended time, and skips the named attempts. */
export function checkIncident(read: ReadFile, id: string, isBrief = false): Verdict {
  const { value: source, problems } = readIncident(read, id);
  if (source === undefined) return { problems, solutions: 0, rejects: 0 };
  const findings = new Findings();
  checkExpressions(source, findings);
  checkStyle(source, findings);
  for (const cause of source.causes) checkReport(read, cause, findings);
  const found =
    findings.all.length > 0
      ? findings.all
      : source.causes.flatMap((cause) => proveCause(source, cause, isBrief) ?? []);
  const [cause, second] = source.causes;
  if (isBrief || found.length > 0 || cause === undefined || second !== undefined)
    return { problems: found, solutions: 1, rejects: 0 };
  return checkAttempts(source, cause);
}

/** Plays a cause's other repairs and wrong attempts, each on a new cluster. */
export function checkAttempts(
  source: IncidentSource,
  { otherRepairs, wrong }: Pick<CauseSource, 'otherRepairs' | 'wrong'>,
): Verdict {
  const begin = (): Rehearsal => {
    const rehearsal = new Rehearsal(source.lesson);
    rehearsal.learner.setUp();
    rehearsal.learner.begin(incidentStep);
    return rehearsal;
  };
  const problems = [
    ...otherRepairs.flatMap((attempt) => proveRepair(source, attempt, begin()) ?? []),
    ...wrong.flatMap((attempt) => proveWorkaround(source, attempt, begin()) ?? []),
  ];
  return { problems, solutions: 1 + otherRepairs.length, rejects: wrong.length };
}

function checkReport(read: ReadFile, { report, locations }: CauseSource, findings: Findings): void {
  const { lesson, challenge, title, explanation } = report;
  if (read(`${lesson}/lesson.yaml`) === undefined)
    findings.add(locations.lesson, `"${lesson}" is not the id of a lesson`);
  if (challenge !== undefined && read(challengeFile(challenge)) === undefined)
    findings.add(locations.lesson, `"${challenge}" is not the id of a challenge`);
  for (const problem of styleProblems([title.zh, ...sentencesIn(explanation.zh).flat()]))
    findings.report('G12', locations.explanation, problem);
}

/** Plays the incident, and repairs this cause last. Returns the first proof that fails. */
function proveCause(
  source: IncidentSource,
  cause: CauseSource,
  isBrief: boolean,
): GateFinding | undefined {
  const rehearsal = new Rehearsal(source.lesson);
  return (
    proveBreak(source, cause, rehearsal) ??
    proveLasting(source, cause, rehearsal, isBrief) ??
    proveHints(cause, rehearsal.learner) ??
    proveRepair(
      source,
      { name: 'repair', run: cause.repair, location: cause.locations.repair },
      rehearsal,
    )
  );
}

function proveBreak(
  { places, surroundings }: IncidentSource,
  { locations }: CauseSource,
  rehearsal: Rehearsal,
): GateFinding | undefined {
  const { learner, requests } = rehearsal;
  const setup = places.get('setup') as SourceLocation;
  if (!learner.setUp()) return { ...setup, cause: 'the shop does not start' };
  learner.begin(incidentStep);
  const brokenAt = (requests[0]?.sentAt ?? 0) + surroundings.healthyMs;
  const before = requests.filter(({ sentAt }) => sentAt < brokenAt - visitorTimeoutMs);
  const failed = before.filter(({ isServed }) => !isServed).length;
  if (before.length === 0 || failed > 0)
    return {
      ...setup,
      cause: `the shop is not healthy before the break: ${failed} of ${before.length} requests fail`,
    };
  if (rehearsal.scriptError !== undefined)
    return { ...locations.break, cause: `a command fails: ${rehearsal.scriptError}` };
  if (rehearsal.hasFailureSince(brokenAt)) return undefined;
  return { ...locations.break, gate: 'G2', cause: 'this does not hurt visitors' };
}

function proveLasting(
  { causes, shop }: IncidentSource,
  cause: CauseSource,
  rehearsal: Rehearsal,
  isBrief: boolean,
): GateFinding | undefined {
  const { learner } = rehearsal;
  const others = causes.filter((each) => each !== cause);
  learner.act(others.flatMap(({ repair }) => repair));
  const end = learner.now + unattendedMs;
  if (isBrief) {
    learner.enter(visitorsInput({ ...shop.visitors, rate: 0 }), unattendedMs - recentMs);
    learner.enter(visitorsInput(shop.visitors), 0);
  }
  const seemsFixed = learner.until(() => rehearsal.isMet(causeGoal), end - learner.now);
  learner.wait(end - learner.now);
  if (!learner.isSolved && rehearsal.hasFailureSince(learner.now - recentMs))
    return seemsFixed
      ? { ...cause.locations.fixed, gate: 'G2', cause: 'this is true before the repair' }
      : undefined;
  const how =
    others.length === 0
      ? 'by itself'
      : `with the repair of ${others.map(({ report }) => report.id).join(' and ')}`;
  return { ...cause.locations.break, gate: 'G2', cause: `this heals ${how}` };
}

function proveHints({ hints }: CauseSource, learner: Learner): GateFinding | undefined {
  for (const click of hints.flatMap(({ en, location }) => clicksIn(en, location))) {
    const problem = clickButton(learner, click);
    if (problem !== undefined)
      return { ...click.place, gate: 'G11', cause: `\`${click.words}\` ${problem}` };
  }
  return undefined;
}

function proveRepair(
  { proofs }: IncidentSource,
  { name, run, location }: NamedAttempt,
  rehearsal: Rehearsal,
): GateFinding | undefined {
  const { learner } = rehearsal;
  const finding = { ...location, gate: 'G3', way: `solutions/${name}` } as const;
  if (learner.act(run)) learner.until(() => learner.isSolved, proofs.waits[incidentStep] ?? 0);
  const { isSolved, missed, cause, at } = learner.checkpoint('repaired');
  if (!isSolved) return { ...finding, cause: cause ?? `the repair misses the goal "${missed[0]}"` };
  learner.wait(stableMs);
  return rehearsal.hasFailureSince(at)
    ? { ...finding, cause: 'requests fail again after the repair' }
    : undefined;
}

function proveWorkaround(
  { shop }: IncidentSource,
  { name, run, location }: NamedAttempt,
  rehearsal: Rehearsal,
): GateFinding | undefined {
  const { learner } = rehearsal;
  const finding = { ...location, gate: 'G5', way: `rejects/${name}` } as const;
  const isServing = (): boolean => !rehearsal.hasFailureSince(learner.now - recentMs);
  if (!learner.act(run) || !learner.until(isServing, shop.waitMs))
    return {
      ...finding,
      cause: learner.checkpoint('tried').cause ?? `requests still fail after "${name}"`,
    };
  return learner.until(() => rehearsal.isMet(causeGoal), stableMs)
    ? { ...finding, cause: `"${name}" counts as a fix of the cause` }
    : undefined;
}
