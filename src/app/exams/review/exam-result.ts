/** The result file of an exam, for a download and for a host page. */
import {
  type Exam,
  type ExamFile,
  type ExamScore,
  setCodeOfExam,
} from '../../../worker/for-lessons.ts';
import { fileNameParts } from '../../learning/progress/result-file.ts';
import { withNeededFiles } from '../../state/sharing/shared-files.ts';

/** The fields of the embedded page's `exam` message. */
export interface ExamResult
  extends
    Omit<ExamScore, 'isPassed'>,
    Pick<ExamFile, 'exam' | 'seed' | 'at' | 'isPractice' | 'seconds'> {
  /** A mock exam has `isPassed`, and a practice set has `setCode`. */
  readonly isPassed?: boolean;
  readonly setCode?: string;
  readonly fileName: string;
  readonly text: string;
}

/** Called when a review has the final score. */
export const examListeners = new Set<(result: ExamResult) => void>();

export const fileNameOf = ({ exam, name, at }: ExamFile): string =>
  `${[exam, ...fileNameParts(name), at.slice(0, 10)].join('-')}.json`;

/** The format comes first, where the marks page looks for it. */
export const withoutLocalFields = ({
  format,
  isImported: _isImported,
  replays: _replays,
  followUp: _followUp,
  ...rest
}: ExamFile): ExamFile => ({ format, ...rest });

export const textOf = async (file: ExamFile): Promise<string> =>
  JSON.stringify(await withNeededFiles(withoutLocalFields(file)));

export async function announceResult(
  file: ExamFile,
  drawn: Exam,
  { isPassed, ...score }: ExamScore,
): Promise<void> {
  const setCode = setCodeOfExam(drawn);
  const outcome = setCode === undefined ? { isPassed } : { setCode };
  const { exam, seed, at, isPractice, seconds } = file;
  for (const listener of examListeners) {
    const saved = { fileName: fileNameOf(file), text: await textOf(file) };
    listener({ exam, seed, at, isPractice, seconds, ...score, ...outcome, ...saved });
  }
}
