/** Scores the session of an exam task or a drill, by replaying it. */
import type { Descriptions } from '../../api/open-api.ts';
import type { Task } from '../../lesson/exam/exam.ts';
import { TaskJudge } from '../../lesson/exam/judge.ts';
import { lastChange } from '../../lesson/exam/last-change.ts';
import { type GoalScore, notStarted, type TaskScore } from '../../lesson/exam/score.ts';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { migrateSession } from './migrate-session.ts';

/** A session of another task earns nothing, and neither does one in which a solution was shown. */
export function judgeSession(
  session: SessionFile,
  task: Task,
  descriptions: () => Descriptions,
): TaskScore {
  const { id, world } = task.module.lesson;
  const moves = session.lesson?.moves ?? [];
  const [begin] = moves.flatMap(({ at, move }) => (move.do === 'begin' ? { ...move, at } : []));
  const isOfTask =
    session.lesson?.id === id && session.world === world.name && session.seed === world.seed;
  if (!isOfTask || begin === undefined || moves.some(({ move }) => move.do === 'show'))
    return notStarted;
  const { at: begunAt, edition } = begin;
  const {
    engine,
    session: played,
    isHistorySame,
  } = migrateSession(session, (history) => {
    const judge = new TaskJudge(task, edition);
    let hasBegun = false;
    const opened = new HeadlessEngine({
      ...{ ...history, descriptions },
      sink: (entry) => {
        if (!hasBegun && entry.at > begunAt) judge.begin(begunAt);
        hasBegun ||= entry.at > begunAt;
        judge.handleEntry(entry);
      },
    });
    opened.world.watch(judge.progress.watch);
    return Object.assign(opened, { judge });
  });
  engine.advance(Math.max(session.until, begunAt, played.inputs.at(-1)?.at ?? 0, engine.now));
  const { points, goals } = engine.judge.judge(engine.world, played.inputs);
  return {
    points,
    goals: goals.map((goal) => withLine(goal, played)),
    ...(edition && { edition }),
    ...(isHistorySame !== undefined && { isHistorySame }),
  };
}

/** Adds the last command before a goal was lost or changed that can have caused it. */
function withLine(goal: GoalScore, { inputs }: SessionFile): GoalScore {
  const { moment } = goal;
  if (moment === undefined || moment.is === 'end') return goal;
  const line = lastChange(inputs, moment.at);
  return line === undefined ? goal : { ...goal, moment: { ...moment, line } };
}
