/** Adds the work of a learner's own submission to this browser, as on a new computer. */
import { markTimeIn } from '../../session/mark-time.ts';
import { resultOf } from '../../../worker/for-lessons.ts';
import type { ReadSubmission } from '../../../worker/for-plans.ts';
import type { ResultFile } from '../../../worker/protocol.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { LESSON_KEY_PREFIX } from '../../session/session-keys.ts';
import { addSessions } from '../../session/store.ts';
import { usedHelp } from '../help/used-help.ts';
import { learningParts } from '../parts.ts';
import { markFinished } from '../progress/finished.svelte.ts';
import { progress } from '../progress/progress.svelte.ts';
import { planHistory } from './plan-history.ts';
import { entryOf } from './task-facts.ts';

/** Replaces nothing. Returns the number of results that were added. */
export async function restoreSubmission({
  name,
  learnerId,
  work,
}: ReadSubmission): Promise<number> {
  progress.name ||= name;
  planHistory.learnerId ||= learnerId;
  let added = 0;
  for (const { kind, lesson, text, problem } of work) {
    if (problem !== undefined) continue;
    const json: unknown = JSON.parse(text);
    const restoring = kind === 'exam' ? restoreAttempt(json) : restoreResult(lesson, json);
    if (await restoring.catch(() => false)) added += 1;
  }
  return added;
}

const restoreAttempt = async (json: unknown): Promise<boolean> =>
  (await learningParts.current.examStore()).importResult(json);

async function restoreResult(lesson: string, json: unknown): Promise<boolean> {
  const { result: _, ...rest } = json as ResultFile;
  const [session, result] = [checkSession(rest), resultOf(json)];
  if (isRefusal(session) || result === undefined) return false;
  const { reached, grade, edition, stepCounts, release, help } = result;
  const savedAt = Math.min(Date.parse(result.at) || 0, Date.now());
  const counted = {
    session,
    reached,
    grade,
    edition,
    stepCounts,
    release,
    earned: markTimeIn(result),
  };
  await addSessions(
    new Map([[LESSON_KEY_PREFIX + lesson, { ...counted, savedAt, workedAt: savedAt }]]),
  );
  usedHelp.add(lesson, help);
  for (const step of reached) progress.markSolved(lesson, step);
  if (entryOf(lesson)?.steps.every((step) => reached.includes(step))) markFinished(lesson);
  return true;
}
