/** Scores the session of an exam task or a drill, by replaying it. */
import type { Descriptions } from '../../api/open-api.ts';
import { missingConditions } from '../../lesson/exam/condition-setup.ts';
import type { Condition } from '../../lesson/exam/conditions.ts';
import { type Task, taskInEdition } from '../../lesson/exam/exam.ts';
import { HabitTracker } from '../../lesson/exam/habits/habit-tracker.ts';
import { lastChange } from '../../lesson/exam/last-change.ts';
import { type GoalScore, notStarted, type TaskScore } from '../../lesson/exam/score.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { isInLessonWorld } from '../../lesson/lesson-world.ts';
import { withEarlierValues } from '../../lesson/earlier-values.ts';
import { releaseOfWorld } from '../../lib/kubernetes/world-name.ts';
import { CommandHistory } from '../../trace/command-history.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import type { World } from '../../world/index.ts';
import { findFirstDifference } from './first-difference.ts';
import { beginningOf, type ReplayListener, replayTask } from './replay-task.ts';

/** Follows how the candidate worked, which does not change the points. */
class WorkLog implements ReplayListener {
  readonly tracker: HabitTracker;
  commands = new CommandHistory();
  missing: readonly Condition[] = [];
  private readonly conditions: readonly Condition[];

  constructor(task: Task, { inputs }: SessionFile) {
    this.tracker = new HabitTracker(task, inputs);
    this.conditions = task.conditions;
  }

  begin(world: World): void {
    this.commands = new CommandHistory();
    this.missing = missingConditions(this.conditions, world);
  }

  handleEntry(entry: TraceEntry): void {
    this.tracker.handleEntry(entry);
    this.commands.handleEntry(entry);
  }
}

/** A session of another task earns nothing, and neither does one in which a solution was shown. */
export function judgeSession(
  session: SessionFile,
  current: Task,
  descriptions: () => Descriptions,
): TaskScore {
  const { id, world } = current.module.lesson;
  const task = withEarlierValues(current, world, releaseOfWorld(session.world));
  const moves = session.lesson?.moves ?? [];
  const begin = beginningOf(session, task);
  const isOfTask = session.lesson?.id === id && isInLessonWorld(session, world);
  if (!isOfTask || begin === undefined || moves.some(({ move }) => move.do === 'show'))
    return notStarted;
  const { edition } = begin;
  const listen = (): WorkLog => new WorkLog(taskInEdition(task, edition), session);
  const replayed = replayTask(session, task, descriptions, listen);
  const { engine, session: played, isHistorySame } = replayed;
  const firstDifference = findFirstDifference(replayed);
  const log = engine.listener;
  log.tracker.handIn();
  const { points, goals } = engine.judge.judge(engine.world, played.inputs);
  const habits = log.tracker.habits({ points, goals }, engine.world);
  return {
    points,
    goals: goals.map((goal) => withLine(goal, log.commands)),
    ...(edition && { edition }),
    ...(isHistorySame !== undefined && { isHistorySame }),
    ...(firstDifference && { firstDifference }),
    ...(log.missing.length > 0 && { missingConditions: log.missing }),
    ...(habits.length > 0 && { habits }),
  };
}

/** Adds the last command before a goal was lost or changed that can have caused it. */
function withLine(goal: GoalScore, commands: CommandHistory): GoalScore {
  const { moment } = goal;
  if (moment === undefined || moment.is === 'end') return goal;
  const line = lastChange(commands, moment.at);
  return line === undefined ? goal : { ...goal, moment: { ...moment, line } };
}
