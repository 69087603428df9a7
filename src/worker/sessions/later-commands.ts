/** Finds out whether a session went on after its mark was complete. */
import type { Progress } from '../../lesson/progress/progress.ts';
import { restoreOf } from '../../session/own-work.ts';
import type { SessionFile } from '../../session/session-file.ts';

/** Whether the learner typed a command after the last thing that may have earned something. The replay must have ended. */
export function hasLaterCommands(session: SessionFile, progress: Progress | undefined): boolean {
  const moves = session.lesson?.moves ?? [];
  const isGraded = progress?.view.grade !== undefined;
  const lastGain = Math.max(
    restoreOf(moves)?.at ?? 0,
    ...(progress?.begunSteps ?? []).map((step) =>
      isGraded ? step.advancedAt : (step.solvedAt ?? 0),
    ),
    (isGraded && moves.findLast(({ move }) => move.do === 'quiz')?.at) || 0,
  );
  return session.inputs.some(({ at, input }) => input.type === 'line' && at > lastGain);
}
