/** The messages that the lesson's author wrote for particular mistakes. */
import type { NoteState } from '../../lesson/progress/hints/automatic-hints.ts';
import { isChange } from './attempts.ts';
import type { HelpMessage } from './message.ts';
import type { Situation } from './situation.ts';

const messageOf = (note: NoteState | undefined): HelpMessage | undefined =>
  note && { is: 'note', id: `note/${note.id}`, note: note.id };

/** The note that the last action set off. After a failed command it needs no delay, since nothing is changing. */
export function noteOnAction({ notes, command, actions }: Situation): HelpMessage | undefined {
  const since = actions.at(-1)?.at ?? Infinity;
  return messageOf(
    notes.findLast(
      ({ appliesSince = -1, isShown }) => appliesSince >= since && (isShown || command?.hasFailed),
    ),
  );
}

/** A note that the last change set off. An older one may be about a mistake that no longer matters. */
export function noteOnAttempt({ notes, actions }: Situation): HelpMessage | undefined {
  const since = actions.findLast(isChange)?.at ?? 0;
  return messageOf(
    notes.findLast(({ appliesSince = since, isShown }) => isShown && appliesSince >= since),
  );
}

export const noteOnState = ({ notes }: Situation): HelpMessage | undefined =>
  messageOf(notes.findLast(({ isShown }) => isShown));
