/** The results that `lesson results` reads. Each one in a submission counts as a file, named `FILE#LESSON`. */
import { parseSubmission, type ReadSubmission } from '../../lesson/plan/read-submission.ts';
import { describeSessionProblem } from '../../session/session-file.ts';
import { UsageError } from '../command.ts';
import { readText } from '../files.ts';

export class WorkFiles {
  /** The submission and the position of each result that is in one, by name. */
  private readonly parts = new Map<string, { readonly path: string; readonly index: number }>();
  /** Only the last file is kept in memory. */
  private last: { path: string; text: string; submission: ReadSubmission | undefined } | undefined;

  /** Returns the names of the results in a file. A file that cannot be read has one, whose text is an error. */
  async namesIn(path: string): Promise<readonly string[]> {
    const { submission } = (await this.load(path).catch(() => undefined)) ?? {};
    if (!submission?.work.length) return [path];
    return submission.work.map(({ lesson }, index) => {
      const isRepeated = submission.work.findIndex((each) => each.lesson === lesson) < index;
      const name = `${path}#${lesson}${isRepeated ? `#${index + 1}` : ''}`;
      this.parts.set(name, { path, index });
      return name;
    });
  }

  /** Returns the text of a result. Throws a UsageError if it cannot be read. */
  async textOf(name: string): Promise<string> {
    const { path = name, index = 0 } = this.parts.get(name) ?? {};
    const { text, submission } = await this.load(path);
    if (submission === undefined) return text;
    const work = submission.work[index];
    if (work === undefined) throw new UsageError(`${name} is a submission without any work`, 1);
    if (work.problem) throw new UsageError(describeSessionProblem(name, work.problem), 1);
    return work.text;
  }

  private async load(path: string): Promise<NonNullable<WorkFiles['last']>> {
    if (this.last?.path === path) return this.last;
    const text = await readText(path);
    const submission = parseSubmission(text);
    if (submission && 'error' in submission)
      throw new UsageError(describeSessionProblem(path, submission), 1);
    return (this.last = { path, text, submission });
  }
}
