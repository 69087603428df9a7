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
import { incidentStep } from './incident.ts';
import type { CauseSource } from './read-cause.ts';
import { type IncidentSource, readIncident } from './read-incident.ts';
import { Rehearsal } from './rehearsal.ts';

/** Longer than the eviction from a lost node, and than the kubelet's longest back-off. */
const unattendedMs: Ms = 7 * minute;
/** Visitors are hurt if a request has failed within this time. */
const recentMs: Ms = 20_000;
/** How long no request may fail after the goals are met. */
const stableMs: Ms = 10_000;

/** @param isBrief pauses the visitors for most of the unattended time, which halves the work. */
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
  return { problems: found, solutions: 1, rejects: 0 };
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
    proveRepair(source, cause, rehearsal)
  );
}

function proveBreak(
  { places, shop }: IncidentSource,
  { locations }: CauseSource,
  rehearsal: Rehearsal,
): GateFinding | undefined {
  const { learner, requests } = rehearsal;
  const setup = places.get('setup') as SourceLocation;
  if (!learner.setUp()) return { ...setup, cause: 'the shop does not start' };
  const brokenAt = learner.now + shop.healthyMs;
  learner.begin(incidentStep);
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
  const isSolved = learner.until(() => learner.isSolved, end - learner.now);
  if (!isSolved && rehearsal.hasFailureSince(learner.now - recentMs)) return undefined;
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
  { repair, locations }: CauseSource,
  rehearsal: Rehearsal,
): GateFinding | undefined {
  const { learner } = rehearsal;
  const finding = { ...locations.repair, gate: 'G3', way: 'solutions/repair' } as const;
  if (learner.act(repair)) learner.until(() => learner.isSolved, proofs.waits[incidentStep] ?? 0);
  const { isSolved, missed, cause, at } = learner.checkpoint('repaired');
  if (!isSolved) return { ...finding, cause: cause ?? `the repair misses the goal "${missed[0]}"` };
  learner.wait(stableMs);
  return rehearsal.hasFailureSince(at)
    ? { ...finding, cause: 'requests fail again after the repair' }
    : undefined;
}
