/**
 * Judges a task. It follows the history to learn when each goal was met and lost, but only the state
 * after the hand-in earns points.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import type { World } from '../../world/index.ts';
import type { GoalView, Lesson, LessonView } from '../lesson.ts';
import { Progress } from '../progress/progress.ts';
import { LessonScope } from '../goals/scope.ts';
import { type CommandTest, type Task, type TaskGoal, taskInEdition, taskStep } from './exam.ts';
import { examine } from './finding/examine.ts';
import type { Finding } from './finding/finding.ts';
import type { GoalScore, Moment, TaskScore } from './score.ts';

/** A state counts once it has lasted this long, so a crashing Pod is not ready by chance. */
const stableMs: Ms = 5_000;
const commandLimitMs: Ms = 60_000;
const pollMs: Ms = 100;
/** The run number of the first test command; far above those of any session. */
const firstRun = 1_000_000;
/** The exit code of `timeout`, for a command that does not end. */
const timedOut = 124;
const maxOutputLength = 400;

/** The latest changes of a goal. */
interface GoalHistory {
  readonly view: GoalView;
  /** Since when it has been met, or has been wrong in this way. */
  readonly since: Ms;
  readonly lostAt: Ms | undefined;
}

/** Returns the task's lesson with its goals. One more is never met, so the step is never solved. */
export function judgedLesson({ module, goals }: Task): Lesson {
  const states = goals.flatMap(({ test }) => ('state' in test ? [test.state] : []));
  const step = { id: taskStep, goals: [...states, { id: '', cel: 'false' }], hints: [] };
  return { ...module.lesson, steps: [step] };
}

export class TaskJudge {
  readonly progress: Progress;
  private readonly task: Task;
  /** Whether release 0.1.0 began the task. It is then judged by that release's rules. */
  private readonly isLegacy: boolean;
  private readonly cluster = new ClusterState();
  private readonly histories = new Map<string, GoalHistory>();
  private lastView: LessonView | undefined;
  private scope: LessonScope | undefined;
  private begunAt: Ms = 0;
  private running = { run: firstRun, output: '', code: undefined as number | undefined };

  /** @param edition that of the session's `begin` move. */
  constructor(task: Task, edition: number | undefined) {
    this.task = taskInEdition(task, edition);
    this.isLegacy = edition === undefined;
    this.progress = new Progress(judgedLesson(this.task), this.cluster);
  }

  handleEntry(entry: TraceEntry): void {
    const { at, record } = entry;
    this.progress.advanceTo(at);
    this.cluster.apply(entry);
    this.progress.handleEntry(entry);
    this.observe(at);
    if (record['run'] !== this.running.run) return;
    if (record.type === 'output') this.running.output += String(record['text']);
    else if (record.type === 'ran') this.running.code = Number(record['code']);
  }

  /** Marks the end of the setup. */
  begin(at: Ms): void {
    this.begunAt = at;
    const { edition } = this.task;
    this.progress.move(at, { do: 'begin', step: taskStep, ...(!this.isLegacy && { edition }) });
    this.observe(at);
  }

  /** Lets the cluster settle, runs the test commands, and returns the score. */
  judge(world: World): TaskScore {
    const handedInAt = world.now;
    world.runUntil(handedInAt + this.task.settleMs);
    // Read the state first: the commands may change it.
    const { goals: all } = this.task;
    const states = all.map((goal) => this.scoreState(goal, handedInAt, world.now));
    const goals: GoalScore[] = [];
    for (const [i, goal] of all.entries()) {
      const { id, test, needs, points } = goal;
      const own =
        'command' in test ? this.scoreCommand(id, test.command, world, handedInAt) : states[i];
      const unmet = goals.find(
        (other) => needs.includes(other.id) && (!other.isMet || other.blockedBy !== undefined),
      );
      const blockedBy = own?.isMet ? unmet && (unmet.blockedBy ?? unmet.id) : undefined;
      goals.push({
        ...(own as GoalScore),
        points: own?.isMet && blockedBy === undefined ? points : 0,
        ...(blockedBy !== undefined && { blockedBy }),
      });
    }
    return { points: goals.reduce((sum, { points }) => sum + points, 0), goals };
  }

  private observe(at: Ms): void {
    const { view } = this.progress;
    if (view === this.lastView) return;
    this.lastView = view;
    for (const goal of view.goals) {
      const before = this.histories.get(goal.id);
      if (before?.view.isMet === goal.isMet && before.view.why?.actual === goal.why?.actual) {
        this.histories.set(goal.id, { ...before, view: goal });
        continue;
      }
      // A state that only passes by was never met. One that the task began with was.
      const isLost =
        before?.view.isMet === true &&
        (before.since === this.begunAt || at - before.since >= stableMs / 5);
      this.histories.set(goal.id, { view: goal, since: at, lostAt: isLost ? at : before?.lostAt });
    }
  }

  private scoreState({ id, test }: TaskGoal, handedInAt: Ms, now: Ms): GoalScore | undefined {
    const history = this.histories.get(id);
    if (history === undefined) return undefined;
    const { view, since, lostAt } = history;
    if (view.isMet && now - since >= stableMs) return { id, points: 0, isMet: true };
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
    const finding = why && 'state' in test && this.examine(test.state.cel);
    return {
      id,
      points: 0,
      isMet: false,
      moment,
      ...(why && { why }),
      ...(finding && { finding }),
    };
  }

  private examine(expression: string | undefined): Finding | undefined {
    const lookUp = this.progress.stepLookUp;
    if (expression === undefined || lookUp === undefined) return undefined;
    const scope = (this.scope ??= new LessonScope([]));
    return examine(expression, (part) => scope.compile(part).value(lookUp));
  }

  private scoreCommand(id: string, test: CommandTest, world: World, handedInAt: Ms): GoalScore {
    const run = this.running.run + 1;
    const running = (this.running = { run, output: '', code: undefined as number | undefined });
    const end = world.now + commandLimitMs;
    world.enter({ at: world.now + 1, input: { type: 'script', run, script: test.run } });
    while (running.code === undefined && world.now < end) world.runUntil(world.now + pollMs);
    const { code = timedOut } = running;
    const output = running.output.trim();
    const isPrinted = new RegExp(test.prints ?? '').test(output);
    const isMet =
      isPrinted && (test.mustFail ? code !== 0 : test.prints !== undefined || code === 0);
    if (isMet) return { id, points: 0, isMet };
    const ran = { command: test.run, output: output.slice(0, maxOutputLength), code };
    return { id, points: 0, isMet, ran, moment: { is: 'end', at: handedInAt } };
  }
}
