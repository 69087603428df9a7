/** The messages that the lesson's author wrote for particular mistakes. */
import type { NoteState } from '../../lesson/progress/hints/automatic-hints.ts';
import { isAttempt, isChange } from './attempts.ts';
import { isLost } from './goal-messages.ts';
import type { HelpMessage } from './message.ts';
import type { Situation } from './situation.ts';

/** Offers a restart once a goal is lost, or a note without a button has outlasted a correction. */
function messageOf(
  { goals, actions, request, exception }: Situation,
  note: NoteState | undefined,
): HelpMessage | undefined {
  if (note === undefined) return undefined;
  const { id, firstShownAt = Infinity } = note;
  const wasCorrected = actions.some(
    (each) => each.at > firstShownAt && isAttempt(each) && !/save|visit/.test(each.type),
  );
  const hasButton = request.text?.hints[id]?.some(
    (block) => 'command' in block || 'visit' in block || 'fault' in block,
  );
  const isRestartOptional = wasCorrected && !hasButton && !goals.some(isLost);
  const action = isRestartOptional || goals.some(isLost) ? ({ do: 'restart' } as const) : undefined;
  return {
    is: 'note',
    id: `note/${id}`,
    note: id,
    action,
    ...(exception && { exception: `${exception.name}:${exception.line}: ${exception.error}` }),
    ...(isRestartOptional && { isRestartOptional }),
  };
}

/** The note that the last action set off. After a failed command it needs no delay, since nothing is changing. */
export function noteOnAction(situation: Situation): HelpMessage | undefined {
  const { notes, command, actions } = situation;
  const last = actions.at(-1);
  // Saving a file, and the same command that fails on it again, are one attempt.
  const isSameAttempt = ({ type, state, text }: Situation['actions'][number]): boolean =>
    type === 'save' || (state === 'failed' && text === last?.text);
  const first = command?.hasFailed
    ? actions[actions.findLastIndex((each) => !isSameAttempt(each)) + 1]
    : undefined;
  const since = (first ?? last)?.at ?? Infinity;
  return messageOf(
    situation,
    notes.findLast(
      ({ appliesSince = -1, isShown }) => appliesSince >= since && (isShown || command?.hasFailed),
    ),
  );
}

/** A note that the last change set off. An older one may be about a mistake that no longer matters. */
export function noteOnAttempt(situation: Situation): HelpMessage | undefined {
  const { notes, actions } = situation;
  const since = actions.findLast(isChange)?.at ?? 0;
  return messageOf(
    situation,
    notes.findLast(({ appliesSince = since, isShown }) => isShown && appliesSince >= since),
  );
}

export const noteOnState = (situation: Situation): HelpMessage | undefined =>
  shownNotes(situation)[0];

/** Returns all notes that still hold, the newest first. */
export const shownNotes = (situation: Situation): HelpMessage[] =>
  situation.notes
    .toReversed()
    .flatMap((note) => (note.isShown ? (messageOf(situation, note) ?? []) : []));
