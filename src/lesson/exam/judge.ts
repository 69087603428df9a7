/**
 * Judges a task. It follows the history to learn when each goal was met and lost, but only the state
 * after the hand-in earns points.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import type { TimedInput, World } from '../../world/index.ts';
import type { GoalView, Lesson, LessonView } from '../lesson.ts';
import { Progress } from '../progress/progress.ts';
import { judgeScript } from './condition-setup.ts';
import { type CommandTest, type Task, type TaskGoal, taskInEdition, taskStep } from './exam.ts';
import type { Finding } from '../goals/finding/finding.ts';
import { valuesOf } from '../goals/finding/finding-values.ts';
import { firstWrongValue } from './named-values.ts';
import { RecoveryTracker } from './recovery.ts';
import type { GoalScore, Moment, TaskScore } from './score.ts';
import { RequestJudge } from './request-judge.ts';
import { revisionOf, startedWith } from '../../lib/corrections.ts';
import type { Relapse } from '../review/review.ts';
import { probeThresholdMs, replacePods } from '../review/trials.ts';
import { finish } from '../../lib/work.ts';
import { ScriptedUser } from '../../session/scripted-user.ts';

/** A state counts once it has lasted this long, so a crashing Pod is not ready by chance. */
const stableMs: Ms = 5_000;
/** The same for a goal that is met late or after a restart, as a crash loop would meet it too. */
const minConfirmMs: Ms = 2 * 60_000;
/** The time between two looks at a cluster that runs on. */
const recheckMs: Ms = 5_000;
const commandLimitMs: Ms = 60_000;
/** After a trial's script, its goal has this long to be met again, and must then hold. */
const trialLimitMs: Ms = 3 * 60_000;
const trialHoldMs: Ms = 40_000;
const pollMs: Ms = 100;
/** The run number of the first test command; far above those of any session. */
const firstRun = 1_000_000;
/** The exit code of `timeout`, for a command that does not end. */
const timedOut = 124;
const maxOutputLength = 400;

/** The latest changes of a goal. */
interface GoalHistory {
  readonly view: GoalView;
  /** The wrong value, while it is not met. */
  readonly actual: string | undefined;
  /** Since when it has been met, or has been wrong in this way. */
  readonly since: Ms;
  readonly lostAt: Ms | undefined;
  /** Whether it has ever changed from missed to met. */
  readonly wasEarned: boolean;
}

/** Returns the task's lesson with its goals. One more is never met, so the step is never solved. */
export function judgedLesson({ module, goals }: Task): Lesson {
  const states = goals.flatMap(({ test }) => ('state' in test ? [test.state] : []));
  const step = { id: taskStep, goals: [...states, { id: '', cel: 'false' }], hints: [] };
  // An incident's setup names its visitors.
  const { setup } = module.lesson.steps[0] ?? {};
  return { ...module.lesson, steps: [{ ...step, ...(setup && { setup }) }] };
}

/** Whether an input does more than open the console and log in. */
const isWork = ({ input }: TimedInput): boolean =>
  input.type === 'line'
    ? !/^(ssh [\w-]+|exit)?$/.test(input.text.trim())
    : input.type !== 'resize' && input.type !== 'revision' && !('hangsUp' in input);

/** The judge's own deletions must not break a goal about side effects, or about the past. */
const mustOutlastPods = ({ about, test }: TaskGoal): boolean =>
  (about === undefined || about === 'cause') &&
  !('state' in test && (test.state.always ?? test.state.never ?? test.state.history));

/** Gives each met goal its points, unless it needs one that is missed. */
function withPoints(all: readonly TaskGoal[], tested: readonly GoalScore[]): TaskScore {
  const goals: GoalScore[] = [];
  for (const [i, { needs, points }] of all.entries()) {
    const own = tested[i] as GoalScore;
    const unmet = goals.find(
      (other) => needs.includes(other.id) && (!other.isMet || other.blockedBy !== undefined),
    );
    const blockedBy = own.isMet ? unmet && (unmet.blockedBy ?? unmet.id) : undefined;
    goals.push({
      ...own,
      points: own.isMet && blockedBy === undefined ? points : 0,
      ...(blockedBy !== undefined && { blockedBy }),
    });
  }
  return { points: goals.reduce((sum, { points }) => sum + points, 0), goals };
}

export class TaskJudge {
  readonly progress: Progress;
  private readonly task: Task;
  /** Whether release 0.1.0 began the task. It is then judged by that release's rules. */
  private readonly isLegacy: boolean;
  readonly cluster = new ClusterState();
  private readonly recovery = new RecoveryTracker(this.cluster);
  private readonly requests = new RequestJudge(this.cluster);
  private readonly histories = new Map<string, GoalHistory>();
  private lastView: LessonView | undefined;
  private begunAt: Ms = 0;
  private confirmMs = minConfirmMs;
  /** The workloads whose new Pods did not become ready. Undefined unless the Pods were replaced. */
  notReplaced: readonly Relapse[] | undefined;
  private lastRun = firstRun;
  /** Runs the goals' commands, once the task is handed in. */
  private user: ScriptedUser | undefined;

  /** @param edition that of the session's `begin` move. */
  constructor(task: Task, edition: number | undefined) {
    this.task = taskInEdition(task, edition);
    this.isLegacy = edition === undefined;
    this.progress = new Progress(judgedLesson(this.task), this.cluster);
  }

  handleEntry(entry: TraceEntry): void {
    const { at } = entry;
    this.progress.advanceTo(at);
    this.cluster.apply(entry);
    this.recovery.handleEntry(entry);
    this.progress.handleEntry(entry);
    this.requests.handleEntry(entry);
    this.observe(at);
    this.user?.handleEntry(entry);
  }

  /** Marks the end of the setup. */
  begin(at: Ms): void {
    this.begunAt = at;
    const { edition } = this.task;
    this.progress.move(at, { do: 'begin', step: taskStep, ...(!this.isLegacy && { edition }) });
    this.observe(at);
  }

  /**
   * Lets the cluster settle and its back-offs run out, and returns the score of one moment.
   * @param inputs those of the session.
   * @param onSettled is called before a test changes the cluster.
   */
  judge(world: World, inputs: readonly TimedInput[], onSettled?: () => void): TaskScore {
    const handedInAt = world.now;
    const hasWorked = inputs.some((timed) => timed.at >= this.begunAt && isWork(timed));
    // Outside an exam, the learner sees the goals, and has already waited for the back-offs.
    const isChallenge = this.task.module.lesson.kind !== 'task';
    const mustLast =
      isChallenge || startedWith({ startRevision: revisionOf(world.plan.book) }, 'lastingRepairs');
    world.runUntil(handedInAt + this.task.settleMs);
    if (mustLast && hasWorked) this.outlastProbes(world, handedInAt);
    const moments =
      this.isLegacy || !hasWorked || isChallenge
        ? [this.metSince(world.now - stableMs)]
        : this.runOn(world, handedInAt);
    const score = this.bestScore(world, handedInAt, moments, onSettled);
    // A remaining fault has already cost its points. With new Pods, it could break the repaired parts too.
    const isRepaired = this.task.goals.every(
      (goal, i) => score.goals[i]?.isMet === true || !mustOutlastPods(goal),
    );
    const needsNewPods = isChallenge || (this.task.isRepair && isRepaired);
    if (!hasWorked) return score;
    const lasting =
      mustLast && needsNewPods ? this.scoreWithNewPods(world, handedInAt, score) : score;
    return this.scoreTrials(world, handedInAt, lasting);
  }

  /** Sends the goals' requests now, and returns the ids of the goals that are met. */
  answeredRequests(world: World): string[] {
    const goals = this.task.goals.filter(({ test }) => 'request' in test);
    return this.testGoals(goals, world, world.now, []).flatMap(({ id, isMet }) =>
      isMet ? id : [],
    );
  }

  /** Lets the cluster settle as after a hand-in, and tests nothing. */
  settle(world: World): void {
    const handedInAt = world.now;
    world.runUntil(handedInAt + this.task.settleMs);
    Array.from(this.runOn(world, handedInAt));
  }

  private outlastProbes(world: World, handedInAt: Ms): void {
    const thresholdMs = probeThresholdMs(world, this.cluster, this.begunAt);
    this.confirmMs = Math.max(minConfirmMs, thresholdMs);
    world.runUntil(Math.max(world.now, handedInAt + thresholdMs));
  }

  private bestScore(
    world: World,
    handedInAt: Ms,
    moments: Iterable<readonly string[]>,
    onSettled?: () => void,
  ): TaskScore {
    // Test commands may change the cluster, so they run only at the last moment.
    if (this.hasCommands) {
      const met = [...moments].at(-1) ?? [];
      onSettled?.();
      return this.score(world, handedInAt, met);
    }
    const scores = Array.from(moments, (met) => this.score(world, handedInAt, met));
    onSettled?.();
    return scores.reduce((best, score) => (score.points > best.points ? score : best));
  }

  /** Replaces the Pods, and tests the met goals again. That can only lose points. */
  private scoreWithNewPods(world: World, handedInAt: Ms, first: TaskScore): TaskScore {
    const tested = this.task.goals.filter(
      (goal, i) => first.goals[i]?.isMet && mustOutlastPods(goal),
    );
    if (tested.length === 0 && this.task.isRepair) return first;
    const met = (): string[] => this.metSince(world.now - stableMs);
    this.notReplaced = replacePods(world, this.cluster, () =>
      tested.every(({ id, test }) => !('state' in test) || met().includes(id)),
    );
    if (this.notReplaced === undefined) return first;
    const lost = this.testGoals(tested, world, handedInAt, met()).filter(({ isMet }) => !isMet);
    const moment = { is: 'end', at: handedInAt } as const;
    const goals = first.goals.map((goal): GoalScore => {
      const again = lost.find(({ id }) => id === goal.id);
      return again ? { ...again, moment, lostAfter: 'new-pods' } : goal;
    });
    return withPoints(this.task.goals, goals);
  }

  /** Runs the trials of the met goals, and tests each goal again. That can only lose points. */
  private scoreTrials(world: World, handedInAt: Ms, first: TaskScore): TaskScore {
    const goals = [...first.goals];
    for (const [i, { id, trial }] of this.task.goals.entries()) {
      if (trial === undefined || goals[i]?.isMet !== true) continue;
      this.runScript(trial, world, trialLimitMs);
      const end = world.now + trialLimitMs;
      const hasHeld = (): boolean => this.metSince(world.now - trialHoldMs).includes(id);
      world.runUntil(world.now + trialHoldMs);
      while (!hasHeld() && world.now < end) world.runUntil(world.now + recheckMs);
      if (hasHeld()) continue;
      const lost = this.scoreState(id, handedInAt, false, this.progress.explainGoals()[id]);
      const moment = { is: 'end', at: handedInAt } as const;
      goals[i] = { ...lost, id, points: 0, isMet: false, moment, lostAfter: 'trial' };
      // The cluster may now be too broken for another trial.
      return withPoints(this.task.goals, goals);
    }
    return first;
  }

  private get hasCommands(): boolean {
    return this.task.goals.some(({ test }) => 'command' in test || 'request' in test);
  }

  /**
   * Runs the cluster while waiting can still earn points. Yields the ids of the state goals that
   * count: at the start, and whenever they change.
   */
  private *runOn(world: World, handedInAt: Ms): Generator<readonly string[]> {
    const trustedAt = Math.min(world.now - stableMs, ...this.recentRestarts(world));
    let previous: string | undefined;
    let limitMs = 0;
    for (; ; world.runUntil(world.now + recheckMs)) {
      const { now } = world;
      const met = this.metSince(Math.max(trustedAt, now - this.confirmMs));
      if (met.join() !== previous) yield met;
      previous = met.join();
      const open = this.task.goals
        .flatMap(({ id }) => this.histories.get(id)?.view ?? [])
        .filter(({ id, brokenAt }) => !met.includes(id) && brokenAt === undefined);
      const isConfirming =
        open.some(({ isMet }) => isMet) ||
        (this.hasCommands && this.recentRestarts(world).length > 0);
      const mayImprove =
        open.length > 0 || (this.hasCommands && this.recovery.isRecovering(handedInAt, now));
      if (!isConfirming && !mayImprove) return;
      limitMs = Math.max(limitMs, this.recovery.limitMs, this.task.settleMs);
      if (now >= handedInAt + limitMs + (isConfirming ? this.confirmMs : 0)) return;
    }
  }

  /** Returns the ids of the state goals that have been met without a break since a time. */
  private metSince(at: Ms): string[] {
    return [...this.histories].flatMap(([id, { view, since }]) =>
      view.isMet && since <= at ? id : [],
    );
  }

  /** Returns when the containers that may be between two crashes were restarted. */
  private recentRestarts({ now, plan }: World): Ms[] {
    return this.recovery.restartTimes(plan.epoch).filter((at) => now - at < this.confirmMs);
  }

  /**
   * Runs the test commands, and returns the score of this moment.
   * @param met the ids of the state goals that count.
   */
  private score(world: World, handedInAt: Ms, met: readonly string[]): TaskScore {
    return withPoints(this.task.goals, this.testGoals(this.task.goals, world, handedInAt, met));
  }

  /** Returns whether each goal is met, without points. */
  private testGoals(
    goals: readonly TaskGoal[],
    world: World,
    handedInAt: Ms,
    met: readonly string[],
  ): GoalScore[] {
    // Read the state first: the commands may change it.
    const findings = this.progress.explainGoals();
    const states = goals.map(({ id }) =>
      this.scoreState(id, handedInAt, met.includes(id), findings[id]),
    );
    return goals.map(({ id, test }, i) => {
      if ('request' in test) return this.requests.score(id, test.request, world, handedInAt);
      if ('command' in test) return this.scoreCommand(id, test.command, world, handedInAt);
      return states[i] as GoalScore;
    });
  }

  private observe(at: Ms): void {
    const { view } = this.progress;
    if (view === this.lastView) return;
    this.lastView = view;
    for (const goal of view.goals) {
      const before = this.histories.get(goal.id);
      const actual = goal.why && valuesOf(goal.why, this.progress.findingOf(goal.id)).actual;
      if (before?.view.isMet === goal.isMet && before.actual === actual) {
        this.histories.set(goal.id, { ...before, view: goal });
        continue;
      }
      // A state that only passes by was never met. One that the task began with was.
      const isLost =
        before?.view.isMet === true &&
        (before.since === this.begunAt || at - before.since >= stableMs / 5);
      this.histories.set(goal.id, {
        view: goal,
        actual,
        since: at,
        lostAt: isLost ? at : before?.lostAt,
        wasEarned: before !== undefined && (before.wasEarned || goal.isMet),
      });
    }
  }

  private scoreState(
    id: string,
    handedInAt: Ms,
    isMet: boolean,
    finding: Finding | undefined,
  ): GoalScore | undefined {
    const history = this.histories.get(id);
    if (history === undefined) return undefined;
    const { view, since, lostAt, wasEarned } = history;
    if (isMet) return { id, points: 0, isMet };
    const changed: Moment | undefined =
      lostAt === undefined
        ? since > this.begunAt
          ? { is: 'changed', at: since }
          : undefined
        : { is: 'lost', at: lostAt };
    const moment: Moment = changed
      ? { ...changed, at: Math.min(changed.at, handedInAt) }
      : { is: 'end', at: handedInAt };
    const { why } = view;
    return {
      id,
      points: 0,
      isMet: false,
      moment,
      ...(wasEarned && (lostAt ?? 0) > handedInAt && { lostAfter: 'waiting' }),
      ...(why && { why }),
      ...(finding && { finding }),
    };
  }

  private runScript(text: string, world: World, limitMs: Ms): { code: number; output: string } {
    this.user = new ScriptedUser({
      now: () => world.now,
      enter: (input) => world.enter({ at: world.now + 1, input }),
      advance: (ms) => world.runUntil(world.now + ms),
      pollMs,
    });
    const script = judgeScript(text, this.task.conditions);
    const { code, output } = finish(this.user.runScript(++this.lastRun, script, limitMs));
    return { code: code ?? timedOut, output: output.trim() };
  }

  private scoreCommand(id: string, test: CommandTest, world: World, handedInAt: Ms): GoalScore {
    const { code, output } = this.runScript(test.run, world, commandLimitMs);
    const wrongValue = firstWrongValue(test.values ?? {}, output);
    const isPrinted = wrongValue === undefined && new RegExp(test.prints ?? '').test(output);
    const readsOutput = (test.prints ?? test.values) !== undefined;
    const isMet = isPrinted && (test.mustFail ? code !== 0 : readsOutput || code === 0);
    if (isMet) return { id, points: 0, isMet };
    const ran = { command: test.run, output: output.slice(0, maxOutputLength), code };
    const moment = { is: 'end', at: handedInAt } as const;
    return { id, points: 0, isMet, ran, ...(wrongValue && { wrongValue }), moment };
  }
}
