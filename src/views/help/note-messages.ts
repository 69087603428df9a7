/** The messages that the lesson's author wrote for particular mistakes. */
import type { NoteState } from '../../lesson/progress/hints/automatic-hints.ts';
import { isChange } from './attempts.ts';
import { isLost } from './goal-messages.ts';
import type { HelpMessage } from './message.ts';
import type { Situation } from './situation.ts';

/** Once a goal is lost, the note's own remedy cannot solve the step. */
const messageOf = (
  goals: Situation['goals'],
  note: NoteState | undefined,
): HelpMessage | undefined =>
  note && {
    is: 'note',
    id: `note/${note.id}`,
    note: note.id,
    action: goals.some(isLost) ? { do: 'restart' } : undefined,
  };

/** The note that the last action set off. After a failed command it needs no delay, since nothing is changing. */
export function noteOnAction({
  goals,
  notes,
  command,
  actions,
}: Situation): HelpMessage | undefined {
  const last = actions.at(-1);
  // Saving a file, and the same command that fails on it again, are one attempt.
  const isSameAttempt = ({ type, state, text }: Situation['actions'][number]): boolean =>
    type === 'save' || (state === 'failed' && text === last?.text);
  const first = command?.hasFailed
    ? actions[actions.findLastIndex((each) => !isSameAttempt(each)) + 1]
    : undefined;
  const since = (first ?? last)?.at ?? Infinity;
  return messageOf(
    goals,
    notes.findLast(
      ({ appliesSince = -1, isShown }) => appliesSince >= since && (isShown || command?.hasFailed),
    ),
  );
}

/** A note that the last change set off. An older one may be about a mistake that no longer matters. */
export function noteOnAttempt({ goals, notes, actions }: Situation): HelpMessage | undefined {
  const since = actions.findLast(isChange)?.at ?? 0;
  return messageOf(
    goals,
    notes.findLast(({ appliesSince = since, isShown }) => isShown && appliesSince >= since),
  );
}

export const noteOnState = ({ goals, notes }: Situation): HelpMessage | undefined =>
  messageOf(
    goals,
    notes.findLast(({ isShown }) => isShown),
  );
