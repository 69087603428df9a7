/** Words the inputs of a branch, and what happened to them on another. */
import type { InputNote, ListedInput } from '../../../worker/protocol.ts';
import { messages } from './messages.ts';

export const letterOf = (side: number): string => (side === 0 ? 'A' : 'B');

export const secondsOf = (ms: number): number => Math.round(ms / 1_000);

export function inputLabel({ what, isScripted }: Pick<ListedInput, 'what' | 'isScripted'>): string {
  if (isScripted) return messages.current.scripted;
  return what.startsWith('> ') ? messages.current.save(what.slice(2)) : what;
}

export const isNotApplied = ({ is }: InputNote): boolean =>
  ['target-gone', 'program-gone', 'forbidden', 'failed', 'unfinished'].includes(is);

export const isOverwrite = ({ is }: InputNote): boolean =>
  is === 'overwrote-file' || is === 'overwrote-field';

/** Returns a note's sentence, and the output or the value that goes with it. */
export function describeNote(note: InputNote): readonly [text: string, detail?: string] {
  const words = messages.current;
  switch (note.is) {
    case 'target-gone':
      return [words.targetGone(note.target)];
    case 'program-gone':
      return [words.programGone(note.program)];
    case 'forbidden':
      return [words.forbidden];
    case 'not-needed':
      return [words.notNeeded];
    case 'failed':
      return [words.failedOnB, note.output];
    case 'unfinished':
      return [words.unfinished(secondsOf(note.ms)), note.output];
    case 'succeeded':
      return [words.succeeded];
    case 'adapted':
      return [words.adapted, note.original];
    case 'delayed':
      return [words.delayed(secondsOf(note.ms))];
    case 'overwrote-file':
      return [words.overwroteFile(note.path)];
    case 'overwrote-field': {
      const { object, path, before = words.unset, after = words.unset } = note.field;
      return [words.overwroteField(object), `${path || object}: ${before} → ${after}`];
    }
  }
}
