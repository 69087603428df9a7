/** `kubarium lesson results`: lists each learner's solved steps or exam points, from the files they handed in. */
import { writeFile } from 'node:fs/promises';
import { carriedPack } from '../../lesson/assignment/assignment-id.ts';
import { readPack } from '../../lesson/pack.ts';
import type { LessonReplay } from '../../lesson/results/compare-result.ts';
import { needsAttention } from '../../lesson/results/comparison.ts';
import { CopyGroups, typedLinesOf } from '../../lesson/results/copied-sessions.ts';
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import { examMarkOf, typedLinesOfExam, unjudgedTasks } from '../../lesson/exam/exam-mark.ts';
import type { LessonModule } from '../../lesson/course.ts';
import { moduleOf, solutionsOf } from '../../lesson/page-parts.ts';
import type { MarkReview } from '../../lesson/results/mark-review.ts';
import { type Mark, markOf } from '../../lesson/results/marks.ts';
import { strugglesOf } from '../../lesson/struggle/struggle.ts';
import { struggleCsv } from '../../lesson/struggle/struggle-csv.ts';
import type { SessionFile } from '../../session/session-file.ts';
import { reviewResult } from '../../worker/sessions/review-result.ts';
import { type LessonSource, readLesson } from '../../lesson/read/index.ts';
import { resultOf } from '../../lesson/results/result.ts';
import {
  comparisonNote,
  marksCsv,
  oneLine,
  type ResultRow,
  sanitize,
  setGroupsOf,
  withFailedReplay,
  withProblem,
} from '../../lesson/results/result-row.ts';
import { replayResult } from '../../worker/sessions/verify-result.ts';
import { UsageError } from '../command.ts';
import { descriptions } from '../descriptions.ts';
import { describeSystemError } from '../files.ts';
import { readerOf } from '../lesson/folder.ts';
import { announceLongReplay, sessionInText } from '../open-world.ts';
import { examFileIn, examOf, judgeExam } from './exam-results.ts';
import { expandPattern } from './expand-patterns.ts';
import { separatePacks } from './packs.ts';
import { rowFormatter, tableCells, tableHeader } from './table.ts';
import { withinTimeLimit } from './time-limit.ts';
import { WorkFiles } from './work-files.ts';

export interface ResultsOptions {
  /** The folders in which lessons are looked up, in order. */
  readonly folders: readonly string[];
  readonly isVerified: boolean;
  /** The CSV file to write. With `-`, CSV is printed instead of the table. */
  readonly csv?: string | undefined;
  /** The CSV file for the counts of each step. It needs `isVerified`. */
  readonly struggles?: string | undefined;
}

/**
 * Prints one row per file, as soon as it is verified. Returns 1 if a file cannot be marked or has
 * steps or points that this release does not confirm.
 */
export async function printResults(
  paths: readonly string[],
  { folders, isVerified, csv, struggles }: ResultsOptions,
): Promise<number> {
  const { files, packed } = separatePacks(paths.flatMap(expandPattern));
  for (const [id, { file }] of packed) console.error(`found the lesson ${id} in ${oneLine(file)}`);
  const marker = new Marker(folders, files.length > 1, (id) => packed.get(id)?.source);
  const claims: ResultRow[] = [];
  for (const path of files)
    for (const file of await marker.files.namesIn(path)) claims.push(await marker.read(file));

  const sets = setGroupsOf(claims);
  const format = rowFormatter([tableHeader, ...claims.map((claim) => tableCells(claim, sets))]);
  const print = (cells: readonly string[]): void =>
    void (csv === '-' || process.stdout.write(format(cells)));
  print(tableHeader);
  const rows: ResultRow[] = [];
  for (const claim of claims) {
    const needsReplay = claim.problem === undefined && (isVerified || marker.lacksClaim(claim));
    const marked = needsReplay ? await marker.verify(claim) : claim;
    const row = { ...marked, copies: marker.copies.groupOf(claim.file) };
    rows.push(row);
    print(tableCells(row, sets));
  }

  const summary = sets.summary();
  if (summary !== undefined) console.error(summary);
  const problems = rows.flatMap(problemsOf);
  for (const problem of problems) console.error(problem);
  if (csv !== undefined) await writeCsv(csv, marksCsv(rows));
  if (struggles !== undefined) {
    const works = rows.map((row) => ({ row, module: marker.moduleOf(row.lesson ?? '') }));
    await writeCsv(struggles, struggleCsv(strugglesOf(works)));
  }
  return problems.length === 0 ? 0 : 1;
}

function problemsOf(row: ResultRow): string[] {
  if (row.problem !== undefined) return [row.problem];
  const comparison = (row.mark ?? row.exam)?.comparison;
  return comparison && needsAttention(comparison)
    ? [`${oneLine(row.file)}: ${comparisonNote(row)}`]
    : [];
}

async function writeCsv(file: string, text: string): Promise<void> {
  if (file === '-') return void process.stdout.write(text);
  try {
    await writeFile(file, text);
  } catch (problem) {
    throw new UsageError(`cannot write ${file}: ${describeSystemError(problem)}`, 1);
  }
  console.error(`wrote ${file}`);
}

/** Marks the files of one class. Whatever goes wrong with a file only affects its own row. */
class Marker {
  readonly copies = new CopyGroups<string>();
  readonly files = new WorkFiles();
  private readonly folders: readonly string[];
  private readonly hasTimeLimit: boolean;
  private readonly fromPack: (id: string) => LessonSource | undefined;
  private readonly lessons = new Map<string, LessonSource | undefined>();
  /** The exam files that were saved before all their tasks were judged. */
  private readonly unjudged = new Set<string>();

  constructor(folders: readonly string[], hasTimeLimit: boolean, fromPack: Marker['fromPack']) {
    this.fromPack = fromPack;
    this.folders = folders;
    this.hasTimeLimit = hasTimeLimit;
  }

  /** Returns what a file claims. */
  async read(file: string): Promise<ResultRow> {
    try {
      const text = await this.files.textOf(file);
      const examFile = examFileIn(file, text);
      if (examFile !== undefined) return this.readExam(file, examFile);
      const session = sessionInText(file, text);
      const lesson = session.lesson?.id;
      if (lesson === undefined) throw new UsageError(`${file} is a session without a lesson`);
      const { name, at } = resultOf(session) ?? {};
      this.copies.add(file, lesson, typedLinesOf(session));
      const source = this.sourceOf(lesson) ?? this.openCarried(lesson, text);
      const mark = markOf(session, source?.lesson);
      const title = source && moduleOf(source).words.en.title;
      return { file, name, lesson, title, at, mark };
    } catch (problem) {
      return withError({ file }, problem);
    }
  }

  /** Whether only a replay can mark a file. An exported session, for example, claims nothing. */
  lacksClaim({ file, name }: ResultRow): boolean {
    return name === undefined || this.unjudged.has(file);
  }

  /** Replays a file. It is read again, so that only one session is in memory at a time. */
  async verify(claim: ResultRow): Promise<ResultRow> {
    const { file, lesson: id = '' } = claim;
    try {
      if (claim.exam !== undefined) return await this.verifyExam(claim);
      const source = this.sourceOf(id);
      if (source === undefined) {
        const where = this.folders.join(' or ');
        return withProblem(
          claim,
          `${file}: unknown lesson "${sanitize(id)}" in ${where}; if it is from a pack, add the pack to the files`,
        );
      }
      const session = sessionInText(file, await this.files.textOf(file));
      announceLongReplay(oneLine(file), session);
      const replay = (): LessonReplay => replayResult(session, source.lesson, descriptions);
      const replayed = this.hasTimeLimit ? withinTimeLimit(file, replay) : replay();
      const mark = markOf(session, source.lesson, replayed);
      return { ...claim, mark: { ...mark, review: reviewOf(file, session, mark, source) } };
    } catch (problem) {
      return withError(claim, problem);
    }
  }

  moduleOf(id: string): LessonModule | undefined {
    const source = this.sourceOf(id);
    return source && moduleOf(source);
  }

  private readExam(file: string, handedIn: ExamFile): ResultRow {
    const { name, exam: lesson, at } = handedIn;
    this.copies.add(file, lesson, typedLinesOfExam(handedIn));
    const row = { file, name, lesson, at };
    try {
      const exam = examOf(file, handedIn, this.folders);
      if (unjudgedTasks(handedIn, exam).length > 0) this.unjudged.add(file);
      return { ...row, title: exam.title.en, exam: examMarkOf(handedIn, exam) };
    } catch (problem) {
      return withError(row, problem);
    }
  }

  private async verifyExam(claim: ResultRow): Promise<ResultRow> {
    const { file } = claim;
    const handedIn = examFileIn(file, await this.files.textOf(file));
    if (handedIn === undefined) throw new UsageError(`${file} has changed while it was marked`);
    const exam = examOf(file, handedIn, this.folders);
    const scores = judgeExam(file, handedIn, exam, this.hasTimeLimit);
    return { ...claim, exam: examMarkOf(handedIn, exam, scores) };
  }

  /** Returns the assignment whose files are in a result. It then serves the other results too. */
  private openCarried(id: string, result: string): LessonSource | undefined {
    const contents = readPack(carriedPack(result, id) ?? '');
    this.lessons.set(id, 'lessons' in contents ? contents.lessons[0] : undefined);
    return this.lessons.get(id);
  }

  private sourceOf(id: string): LessonSource | undefined {
    // The id comes from a learner's file, and becomes part of a path.
    if (!this.lessons.has(id) && /^[\w-]+$/.test(id)) {
      const found = this.folders.map((folder) => readLesson(readerOf(folder), id).value);
      this.lessons.set(id, found.find((source) => source !== undefined) ?? this.fromPack(id));
    }
    return this.lessons.get(id);
  }
}

/** A review has a time limit of its own, and its failure leaves the mark as it is. */
function reviewOf(
  file: string,
  session: SessionFile,
  mark: Mark,
  source: LessonSource,
): MarkReview | undefined {
  const solved = { module: moduleOf(source), solutions: solutionsOf(source) };
  try {
    return withinTimeLimit(file, () => reviewResult(session, mark, solved, descriptions));
  } catch {
    return 'failed';
  }
}

function withError(row: ResultRow, problem: unknown): ResultRow {
  const message =
    problem instanceof UsageError
      ? problem.message
      : `${row.file} cannot be replayed: ${String(problem)}`;
  return withFailedReplay(row, message);
}
