/** Scores the session of an exam task or a drill, by replaying it. */
import type { Descriptions } from '../../api/open-api.ts';
import { missingConditions } from '../../lesson/exam/condition-setup.ts';
import type { Condition } from '../../lesson/exam/conditions.ts';
import { type Task, taskInEdition } from '../../lesson/exam/exam.ts';
import { HabitTracker } from '../../lesson/exam/habits/habit-tracker.ts';
import { TaskJudge } from '../../lesson/exam/judge.ts';
import { lastChange } from '../../lesson/exam/last-change.ts';
import { type GoalScore, notStarted, type TaskScore } from '../../lesson/exam/score.ts';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { migrateSession } from './migrate-session.ts';
import { isInLessonWorld } from '../../lesson/lesson-world.ts';
import { withEarlierValues } from '../../lesson/earlier-values.ts';
import { releaseOfWorld } from '../../lib/kubernetes/world-name.ts';
import { CommandHistory } from '../../trace/command-history.ts';
import { revisionOf } from '../../lib/corrections.ts';

/** A session of another task earns nothing, and neither does one in which a solution was shown. */
export function judgeSession(
  session: SessionFile,
  current: Task,
  descriptions: () => Descriptions,
): TaskScore {
  const { id, world } = current.module.lesson;
  const task = withEarlierValues(current, world, releaseOfWorld(session.world));
  const moves = session.lesson?.moves ?? [];
  const [begin] = moves.flatMap(({ at, move }) => (move.do === 'begin' ? { ...move, at } : []));
  const isOfTask = session.lesson?.id === id && isInLessonWorld(session, world);
  if (!isOfTask || begin === undefined || moves.some(({ move }) => move.do === 'show'))
    return notStarted;
  const { at: begunAt, edition } = begin;
  const {
    engine,
    session: played,
    isHistorySame,
  } = migrateSession(session, (history) => {
    const judge = new TaskJudge(task, edition);
    const tracker = new HabitTracker(taskInEdition(task, edition), session.inputs);
    judge.cluster.revision = revisionOf(history.book);
    const commands = new CommandHistory();
    const missing: Condition[] = [];
    let hasBegun = false;
    const opened: HeadlessEngine = new HeadlessEngine({
      ...{ ...history, descriptions },
      sink: (entry) => {
        if (!hasBegun && entry.at > begunAt) {
          hasBegun = true;
          judge.begin(begunAt);
          missing.push(...missingConditions(task.conditions, opened.world));
        }
        judge.handleEntry(entry);
        tracker.handleEntry(entry);
        if (hasBegun) commands.handleEntry(entry);
      },
    });
    const { watch } = judge.progress;
    opened.world.watch(watch && { ...watch, hasRootUse: true });
    return Object.assign(opened, { judge, tracker, missing, commands });
  });
  engine.advance(Math.max(session.until, begunAt, played.inputs.at(-1)?.at ?? 0, engine.now));
  engine.tracker.handIn();
  const { points, goals } = engine.judge.judge(engine.world, played.inputs);
  const habits = engine.tracker.habits({ points, goals }, engine.world);
  return {
    points,
    goals: goals.map((goal) => withLine(goal, engine.commands)),
    ...(edition && { edition }),
    ...(isHistorySame !== undefined && { isHistorySame }),
    ...(engine.missing.length > 0 && { missingConditions: engine.missing }),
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
