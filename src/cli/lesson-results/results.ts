/** `kubarium lesson results`: lists the steps that each learner solved, from their result files. */
import { editionOf, stepsOfEdition } from '../../lesson/editions.ts';
import type { LessonSource } from '../../lesson/read/index.ts';
import { readLesson } from '../../lesson/read/index.ts';
import { resultOf } from '../../lesson/result.ts';
import { UsageError } from '../command.ts';
import { readerOf } from '../lesson/folder.ts';
import { announceLongReplay, readSessionFile } from '../open-world.ts';
import { verifySolvedSteps, withinTimeLimit } from './verify.ts';
import { formatTable, sanitize } from './table.ts';

/**
 * Prints one line per file. Returns 1 if a file is unreadable or claims steps that it did not
 * solve.
 */
export async function printResults(
  files: readonly string[],
  folder: string,
  isVerified: boolean,
): Promise<number> {
  const read = readerOf(folder);
  const lessons = new Map<string, LessonSource | undefined>();
  const seen = new Map<string, string>();
  const rows = [['NAME', 'LESSON', 'REACHED', 'WHEN', 'FILE', 'NOTE']];
  const problems: string[] = [];
  for (const file of files) {
    try {
      const session = await readSessionFile(file);
      const id = session.lesson?.id;
      const result = resultOf(session);
      if (id === undefined || result === undefined) {
        throw new UsageError(`${file} is a session file, but contains no lesson result`, 1);
      }
      if (!lessons.has(id)) lessons.set(id, readLesson(read, id).value);
      const lesson = lessons.get(id)?.lesson;
      if (isVerified && lesson === undefined) {
        throw new UsageError(`${file}: unknown lesson "${sanitize(id)}" in ${folder}`, 1);
      }
      const { edition = 1 } = result;
      const steps = lesson ? stepsOfEdition(lesson, edition) : result.reached;
      let { reached } = result;
      if (isVerified && lesson) {
        announceLongReplay(file, session);
        const verify = () => verifySolvedSteps(session, lesson);
        reached = files.length > 1 ? withinTimeLimit(file, verify) : verify();
      }
      const missing = steps.filter((step) => !reached.includes(step));
      const invented = result.reached.filter(
        (step) => !reached.includes(step) && lesson?.steps.some((each) => each.id === step),
      );
      if (isVerified && invented.length > 0) {
        problems.push(
          `${file} claims steps that its replay does not solve: ${sanitize(invented.join(', '))}`,
        );
      }
      // Two learners never type the same commands at the same millisecond, so this is a copy.
      const history = JSON.stringify([session.inputs, session.lesson?.moves]);
      const twin = seen.get(history);
      if (twin === undefined) seen.set(history, file);
      const notes = [
        ...(lesson && edition < editionOf(lesson)
          ? [`edition ${edition} of the lesson; steps were added later`]
          : []),
        ...(missing.length === 0 ? [] : [`missing ${missing.join(', ')}`]),
        ...(twin === undefined ? [] : [`same history as ${twin}`]),
      ];
      rows.push([
        sanitize(result.name) || '-',
        sanitize(id),
        `${steps.length - missing.length} of ${steps.length}`,
        sanitize(result.at).slice(0, 16).replace('T', ' '),
        file,
        notes.join('; '),
      ]);
    } catch (problem) {
      // Whatever goes wrong with one file, the others still get their rows.
      const isExpected = problem instanceof UsageError;
      problems.push(
        isExpected ? problem.message : `${file} cannot be replayed: ${sanitize(String(problem))}`,
      );
    }
  }
  if (rows.length > 1) process.stdout.write(formatTable(rows));
  for (const problem of problems) console.error(problem);
  return problems.length === 0 ? 0 : 1;
}
