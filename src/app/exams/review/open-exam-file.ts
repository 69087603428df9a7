/** Opens the review of an exam's file that was dropped or imported. */
import { navigate } from '../../route/address.ts';
import { can } from '../../route/capabilities.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { addressOfResult, getResult, keyOfResult, saveResult } from '../sitting/attempts.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { runTask } from '../../state/connection/run-task.ts';
import { refusalText } from '../../session/refusals.ts';
import { reviewMessages } from './messages.ts';

/** Returns false if the text is not an exam's file. Any other problem gets a notice. */
export async function openExamText(text: string): Promise<boolean> {
  const file = await runTask('readExam', [text]).catch((problem: unknown) => ({
    error: 'damaged' as const,
    detail: String(problem),
  }));
  if (file === undefined) return false;
  const words = reviewMessages.current;
  if ('error' in file) {
    const isOther = file.error !== 'damaged';
    notify(isOther ? refusalText(file, 'file') : words.damaged(file.detail), 'bad');
  } else if (!examEntries.some(({ id }) => id === file.exam))
    notify(words.unknownExam(file.exam), 'bad');
  // The host page would get its score as this learner's.
  else if (!can.importExams && can.handIn) notify(words.notInFrame, 'bad');
  else {
    // Its scores are only a claim, so the review judges it again.
    if (!(await getResult(keyOfResult(file)))) await saveResult({ ...file, isImported: true });
    navigate(addressOfResult(file));
  }
  return true;
}
