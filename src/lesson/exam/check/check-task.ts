/** Proves the scoring of a task, by playing its solutions and wrong attempts. */
import { equalSides } from '../../check/gates/rejects.ts';
import { hasEqualSides, valuesOf } from '../../goals/finding/finding-values.ts';
import type { Verdict } from '../../check/check.ts';
import { Findings, type Gate } from '../../check/findings.ts';
import { checkHabits, type Habit, type MissedGoal } from '../../check/gates/habits.ts';
import type { ReadFile, SourceLocation } from '../../read/index.ts';
import { drillSet, type TaskName, taskStep } from '../exam.ts';
import { valueOf } from '../read/read-exam.ts';
import { readTask, readTaskToCheck, type TaskAttempt, type TaskSource } from '../read/read-task.ts';
import type { GoalScore, TaskScore } from '../score.ts';
import { Candidate } from './candidate.ts';
import { checkTaskTexts } from './task-texts.ts';

export interface TaskCheckOptions {
  /** The number of further seeds to play everything with. */
  readonly seeds: number;
  /** Plays one cluster only: doing nothing, the first solution, and undoing it. */
  readonly isBrief: boolean;
  /** Whether house rules give only warnings. */
  readonly isOwn?: boolean;
}

/** The files are read with this many seeds, which is quick, so that every value is tried. */
const readSeeds = 8;

export function checkTask(
  read: ReadFile,
  name: Pick<TaskName, 'set' | 'id'>,
  options: TaskCheckOptions,
): Verdict {
  const { seeds, isBrief, isOwn } = options;
  const sources: TaskSource[] = [];
  for (let seed = 1; seed <= Math.max(isBrief ? 1 : readSeeds, seeds + 2); seed++) {
    const { value, problems } = readTaskToCheck(read, { ...name, seed });
    if (value === undefined) return { problems, solutions: 0, rejects: 0 };
    if (value.cause) return checkCauses(read, name, value.cause.seeds, options);
    sources.push(value);
  }
  const first = sources[0] as TaskSource;
  const findings = new Findings(first.waivers, isOwn);
  for (const breach of first.breaches) findings.addBreach(breach, breach.cause);
  checkTaskTexts(read, first, findings);
  checkCounts(first, name.set === drillSet ? 1 : 2, findings);
  for (let round = 0; round <= seeds && findings.found.length === 0; round++) {
    const prover = new TaskProver(findings);
    prover.playFirstSolution(sources[round] as TaskSource, round + 1);
    if (isBrief) break;
    // Another seed shows that the solutions do not depend on one set of values.
    prover.playOthers(sources[round + 1] as TaskSource, round + 2);
  }
  if (!isBrief && findings.found.length === 0) {
    if (first.task.conditions.length > 0)
      new TaskProver(findings).playRelaxed(valueOf(readTask(read, { ...name, seed: 1 })), 1);
    checkHabits((habits) => missedWithHabits(first, habits), findings);
    findings.checkWaivers();
  }
  return { ...findings.outcome, solutions: first.solutions.length, rejects: first.wrong.length };
}

/** Reads and plays a task with each of its causes. A brief check plays only the first and the last. */
function checkCauses(
  read: ReadFile,
  name: Pick<TaskName, 'set' | 'id'>,
  seeds: ReadonlyMap<string, number>,
  { isBrief, isOwn }: TaskCheckOptions,
): Verdict {
  const sources: (TaskSource & { readonly seed: number })[] = [];
  for (const seed of seeds.values()) {
    const { value, problems } = readTaskToCheck(read, { ...name, seed });
    if (value === undefined) return { problems, solutions: 0, rejects: 0 };
    sources.push({ ...value, seed });
  }
  const first = sources[0] as TaskSource;
  const findings = new Findings(first.waivers, isOwn);
  for (const breach of first.breaches) findings.addBreach(breach, breach.cause);
  for (const source of sources) checkTaskTexts(read, source, findings);
  const played = isBrief ? sources.toSpliced(1, sources.length - 2) : sources;
  const prover = new TaskProver(findings);
  for (const source of findings.found.length === 0 ? played : []) {
    const { seed, task } = source;
    prover.playFirstSolution(source, seed);
    if (isBrief) continue;
    prover.playOthers(source, seed);
    if (source === first && task.conditions.length > 0)
      prover.playRelaxed(valueOf(readTask(read, { ...name, seed })), seed);
  }
  return {
    ...findings.outcome,
    solutions: sources.flatMap(({ solutions }) => solutions).length,
    rejects: sources.flatMap(({ wrong }) => wrong).length,
  };
}

/** Returns the goals that the first solution misses with these habits. */
function missedWithHabits(source: TaskSource, habits: readonly Habit[]): MissedGoal[] {
  const candidate = new Candidate(source.task);
  candidate.setUp();
  candidate.logIn();
  const stuck = candidate.act(source.solutions[0]?.actions ?? [], habits);
  const missed = candidate.handIn().goals.filter(({ isMet }) => !isMet);
  return missed.map((goal) => ({
    id: goal.id,
    place: source.places.get(`${taskStep}/goal/${goal.id}`) as SourceLocation,
    detail:
      stuck === undefined ? `: it ${describeGoal(goal)}` : `: this command does not exit: ${stuck}`,
  }));
}

function checkCounts(source: TaskSource, minWrong: number, findings: Findings): void {
  const { task, solutions, wrong, places } = source;
  const at = (key: string): SourceLocation => places.get(key) as SourceLocation;
  if (solutions.length === 0) findings.report('G3', at('solutions'), 'a task needs a solution');
  else if (new Set(solutions.map(({ actions }) => JSON.stringify(actions))).size < 2)
    findings.reportBreach('G3', at('solutions'), 'a task needs two different solutions');
  if (wrong.length < minWrong)
    findings.reportBreach('G5', at('wrong'), `this task needs ${minWrong} wrong attempts`);
  for (const { name, place, points } of wrong) {
    if (points >= task.points) findings.report('G5', place, `"${name}" must lose points`);
  }
}

class TaskProver {
  private readonly findings: Findings;
  /** The goals that some attempt has missed. */
  private readonly missed = new Set<string>();

  constructor(findings: Findings) {
    this.findings = findings;
  }

  /** In one cluster: doing nothing earns 0, the first solution all, and undoing it 0 again. */
  playFirstSolution(source: TaskSource, seed: number): void {
    const candidate = this.start(source, seed);
    if (candidate === undefined) return;
    const place = source.places.get('goals') as SourceLocation;
    const idle = { name: 'nothing', place, actions: [], points: 0 };
    if (!this.play('G2', candidate, idle, seed)) return;
    if (this.play('G3', candidate, source.solutions[0] as TaskAttempt, seed) && source.undo)
      this.play('G4', candidate, source.undo, seed);
  }

  /** The review also plays solutions for an attempt without exam conditions. */
  playRelaxed(source: TaskSource, seed: number): void {
    const candidate = this.start(source, seed);
    const attempt = { ...(source.solutions[0] as TaskAttempt), name: 'relaxed' };
    if (candidate !== undefined) this.play('G3', candidate, attempt, seed);
  }

  playOthers(source: TaskSource, seed: number): void {
    const attempts = [
      ...source.solutions.slice(1).map((attempt) => ['G3', attempt] as const),
      ...source.wrong.map((attempt) => ['G5', attempt] as const),
    ];
    for (const [gate, attempt] of attempts) {
      const candidate = this.start(source, seed);
      if (candidate === undefined) return;
      this.play(gate, candidate, attempt, seed);
    }
    // A cause's goals are proven by the check of its challenge or incident.
    if (source.cause) return;
    for (const { id } of source.task.goals) {
      const place = source.places.get(`${taskStep}/goal/${id}`) as SourceLocation;
      if (!this.missed.has(id)) this.findings.report('G9', place, `no attempt misses "${id}"`);
    }
  }

  private start({ task, places }: TaskSource, seed: number): Candidate | undefined {
    const candidate = new Candidate(task);
    if (candidate.setUp()) {
      candidate.logIn();
      return candidate;
    }
    const printed = candidate.transcript.trim().split('\n').at(-1);
    const cause = `with seed ${seed}, the setup fails or "until" stays false; it printed: ${printed}`;
    this.findings.add(places.get('until') as SourceLocation, cause);
    return undefined;
  }

  /** Returns whether the attempt earns its points. */
  private play(gate: Gate, candidate: Candidate, attempt: TaskAttempt, seed: number): boolean {
    const { name, place, actions, points, mayEarnLess } = attempt;
    const stuck = candidate.act(actions);
    const score = stuck === undefined ? candidate.handIn() : undefined;
    for (const { id, isMet } of score?.goals ?? []) if (!isMet) this.missed.add(id);
    for (const { id } of score?.goals.filter(showsNoDifference) ?? [])
      this.findings.report('G5', place, equalSides(name, id), undefined, `${name} --seed ${seed}`);
    if (score && (mayEarnLess ? score.points <= points : score.points === points)) return true;
    const cause =
      score === undefined
        ? `this command does not exit: ${stuck}`
        : `"${name}" earns ${score.points} points instead of ${mayEarnLess ? 'at most ' : ''}${points}: ${describeScore(score)}`;
    this.findings.report(
      gate,
      place,
      `with seed ${seed}, ${cause}`,
      undefined,
      `${name} --seed ${seed}`,
    );
    return false;
  }
}

const showsNoDifference = ({ finding, wrongValue }: GoalScore): boolean =>
  wrongValue ? wrongValue.actual === wrongValue.want : hasEqualSides(finding);

export const describeScore = ({ goals }: TaskScore, separator = '; '): string =>
  goals.map((goal) => `${goal.id} ${describeGoal(goal)}`).join(separator);

function describeGoal({
  isMet,
  points,
  blockedBy,
  why,
  finding,
  ran,
  wrongValue,
  lostAfter,
}: GoalScore): string {
  if (lostAfter === 'new-pods') return 'is missed after the Pods are replaced';
  if (lostAfter === 'trial') return 'is missed after its trial';
  if (blockedBy !== undefined) return `needs ${blockedBy}`;
  if (isMet) return `earns ${points}`;
  if (wrongValue?.actual !== undefined)
    return `is missed (${wrongValue.name}: ${wrongValue.actual}, wanted ${wrongValue.want})`;
  if (ran !== undefined) return `is missed (exit code ${ran.code}, ${JSON.stringify(ran.output)})`;
  if (why === undefined) return 'is met only in the last seconds';
  const { actual, want } = valuesOf(why, finding);
  const { field, file, comparison } = finding?.is === 'value' ? finding.subject : {};
  const subject = field ?? file ?? comparison ?? finding?.is ?? why.is;
  return `is missed (${subject}: ${actual}, wanted ${want})`;
}
