/** Validates the file of a handed-in exam, which may come from anyone. */
import { parseLenientJson } from '../../api/lenient-json.ts';
import { isObject } from '../../lib/json.ts';
import { isReleaseName } from '../../lib/release.ts';
import { readSession, type SessionFile, type SessionProblem } from '../../session/session-file.ts';
import { allConditions, isConditionList } from './conditions.ts';
import { type ExamFile, isTaskSeconds } from './exam-file.ts';
import { isPaper, maxItems } from './paper.ts';
import type { GoalScore, Points, TaskScore } from './score.ts';

const maxNameLength = 200;
/** A seed has at most nine digits, as in a task's lesson id. */
const maxSeed = 999_999_999;

/** Returns undefined if the text is not an exam's result. Invalid JSON is not. */
export function parseExamFile(text: string): ExamFile | SessionProblem | undefined {
  const found = text.includes('"kubarium-exam"') ? parseLenientJson(text) : undefined;
  const value = found && 'value' in found ? found.value : undefined;
  return isObject(value) && value['format'] === 'kubarium-exam' ? readExamFile(value) : undefined;
}

/** Returns only the known fields. */
export function readExamFile(value: Record<string, unknown>): ExamFile | SessionProblem {
  const { version, exam, seed, name, at, isPractice, seconds, release, paper, total } = value;
  if (version !== 1 && version !== '1') {
    const found = typeof version === 'object' ? 'no number' : `${version as number}`.slice(0, 20);
    return { error: 'other-version', detail: `expected version 1, found ${found}` };
  }
  if (typeof exam !== 'string' || !/^[a-z0-9-]{1,80}$/.test(exam))
    return damaged('"exam" must be the id of an exam');
  if (!isCount(seed) || !Number.isInteger(seed) || seed > maxSeed)
    return damaged('"seed" must be a whole number of at most nine digits');
  if (typeof name !== 'string') return damaged('"name" must be a string');
  if (typeof at !== 'string' || !/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,3})?Z$/.test(at))
    return damaged('"at" must be a date and time');
  if (typeof isPractice !== 'boolean') return damaged('"isPractice" must be true or false');
  if (!isCount(seconds)) return damaged('"seconds" must be a number');
  const { taskSeconds } = value;
  if (taskSeconds !== undefined && !isTaskSeconds(taskSeconds))
    return damaged('"taskSeconds" must have a number of seconds for each task');
  if (release !== undefined && !isReleaseName(release))
    return damaged('"release" must be the name of a release');
  if (isObject(paper) && !isConditionList(paper['conditions'] ?? []))
    return damaged(`"conditions" may only list ${allConditions.join(', ')}, in this order`);
  if (paper !== undefined && !isPaper(paper))
    return damaged('"paper" must have the minutes, the pass mark, the questions and the tasks');
  if (total !== undefined && !isPoints(total))
    return damaged('"total" must have "points" and "maxPoints"');
  const [sessions, answers, scores] = ['sessions', 'answers', 'scores'].map((key) =>
    entriesOf(value[key]),
  );
  if (!sessions || !answers || !scores)
    return damaged('"sessions", "answers" and "scores" must be maps by id');
  const read: [string, SessionFile][] = [];
  for (const [task, given] of sessions) {
    const session = readSession(given);
    if ('error' in session) return { ...session, detail: `task ${task}: ${session.detail}` };
    read.push([task, session]);
  }
  if (!answers.every(([, option]) => isCount(option))) return damaged('an answer is not a number');
  const claims: [string, TaskScore][] = [];
  for (const [task, score] of scores) {
    const claim = readClaim(score);
    if (claim === undefined) return damaged(`task ${task}: its points are not a number`);
    claims.push([task, claim]);
  }
  return {
    ...{ format: 'kubarium-exam', version: 1, exam, seed, at, isPractice, seconds },
    ...(release !== undefined && { release }),
    ...(paper && { paper }),
    ...(taskSeconds && { taskSeconds }),
    ...(total && { total }),
    name: name.slice(0, maxNameLength),
    sessions: Object.fromEntries(read),
    answers: Object.fromEntries(answers as [string, number][]),
    scores: Object.fromEntries(claims),
  };
}

/** Returns the points of a task and of its goals, without the reasons for a missed goal. */
function readClaim(score: unknown): TaskScore | undefined {
  if (!isObject(score)) return undefined;
  const { points, goals, edition, release } = score;
  if (!isCount(points)) return undefined;
  return {
    points,
    goals: Array.isArray(goals) ? goals.slice(0, maxItems).flatMap(readGoalClaim) : [],
    ...(isCount(edition) && { edition }),
    ...(isReleaseName(release) && { release }),
  };
}

function readGoalClaim(goal: unknown): GoalScore[] {
  if (!isObject(goal)) return [];
  const { id, points, isMet } = goal;
  return typeof id === 'string' && isCount(points) ? [{ id, points, isMet: isMet === true }] : [];
}

const isPoints = (value: unknown): value is Points =>
  isObject(value) && isCount(value['points']) && isCount(value['maxPoints']);

const damaged = (detail: string): SessionProblem => ({ error: 'damaged', detail });

const isCount = (value: unknown): value is number =>
  typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER;

function entriesOf(value: unknown): [string, unknown][] | undefined {
  if (!isObject(value)) return undefined;
  const entries = Object.entries(value);
  const areIds = entries.every(([id]) => /^[\w.-]{1,100}$/.test(id));
  return areIds && entries.length <= maxItems ? entries : undefined;
}
