/** Reads what an uploaded file says about its own result. Only a replay verifies that. */
import { createHash } from 'node:crypto';
import { relaxedConditions } from '../../lesson/exam/conditions.ts';
import { setCodeOf } from '../../lesson/exam/draw.ts';
import { isPaper } from '../../lesson/exam/paper.ts';
import { resultOf } from '../../lesson/results/result.ts';
import type { HandedInExam } from '../../lib/classroom.ts';
import { isObject } from '../../lib/json.ts';
import type { StepScore } from '../../lib/step-score.ts';
import type { TimedMove } from '../../session/session-file.ts';

export interface SessionClaim extends StepScore {
  readonly reached: { readonly length: number };
  readonly isGivenUp: boolean;
  /** The number of the learner's moves in the lesson, and their hash. */
  readonly moves: number;
  readonly movesHash: string;
}

/** Returns the claim of a session, with at most `maxMoves` moves. A damaged one solves nothing. */
export function readSessionClaim(content: Buffer, maxMoves = Infinity): SessionClaim {
  try {
    const session = JSON.parse(String(content)) as {
      lesson?: { moves: (Partial<TimedMove> | null)[] };
    };
    const moves = session.lesson?.moves.slice(0, maxMoves) ?? [];
    const result = resultOf(session);
    return {
      reached: { length: new Set(result?.reached).size },
      grade: result?.grade && { points: result.grade.points },
      edition: result?.edition,
      stepCounts: result?.stepCounts,
      isGivenUp: moves.some((entry) => entry?.move?.do === 'give-up'),
      moves: moves.length,
      movesHash: createHash('sha256').update(JSON.stringify(moves)).digest('base64'),
    };
  } catch {
    return { reached: { length: 0 }, isGivenUp: false, moves: 0, movesHash: '' };
  }
}

/** Returns undefined if the content is not an exam's file. */
export function readExamClaim(content: Buffer): HandedInExam | undefined {
  try {
    const file: unknown = JSON.parse(String(content));
    if (!isObject(file) || file['format'] !== 'kubarium-exam') return undefined;
    const { exam, at, isPractice, percent, paper, seed } = file;
    if (typeof exam !== 'string' || typeof at !== 'string') return undefined;
    const isRelaxed = isPaper(paper) && relaxedConditions(paper.conditions).length > 0;
    const taskIds = isPaper(paper) ? paper.tasks.map(({ id }) => id) : [];
    return {
      exam: exam.slice(0, 80),
      at: new Date(at).toISOString(),
      isPractice: isPractice === true,
      ...(isRelaxed && { isRelaxed }),
      ...(typeof seed === 'number' && taskIds.length > 0 && { setCode: setCodeOf(seed, taskIds) }),
      percent: typeof percent === 'number' ? percent : undefined,
    };
  } catch {
    return undefined;
  }
}
