/** The lessons, exams and plans by which `lesson results` marks: from folders, packs and the results themselves. */
import { isDeepStrictEqual } from 'node:util';
import { decodeTextFile } from '../../api/text-file.ts';
import { carriedPack } from '../../lesson/assignment/assignment-id.ts';
import type { ExamFile } from '../../lesson/exam/exam-file.ts';
import type { Exam } from '../../lesson/exam/exam.ts';
import { examFile, readExam } from '../../lesson/exam/read/read-exam.ts';
import { moduleOf } from '../../lesson/page-parts.ts';
import { readPack } from '../../lesson/pack.ts';
import type { CoursePlan } from '../../lesson/plan/plan.ts';
import { type LessonSource, readLesson } from '../../lesson/read/index.ts';
import { formatProblem } from '../../lesson/read/problems.ts';
import { oneLine } from '../../lesson/results/result-row.ts';
import { UsageError } from '../command.ts';
import { readerOf } from '../lesson/folder.ts';

export class Subjects {
  /** The highest revision of each plan, by id. */
  readonly plans = new Map<string, CoursePlan>();
  readonly packed = new Map<string, { readonly file: string; readonly source: LessonSource }>();
  private readonly folders: readonly string[];
  private readonly lessons = new Map<string, LessonSource | undefined>();

  /** @param folders where lessons and exams are looked up, in order. */
  constructor(folders: readonly string[]) {
    this.folders = folders;
  }

  /** Throws a UsageError if the pack is invalid, or contradicts another. */
  addPack(file: string, bytes: Uint8Array): void {
    const text = decodeTextFile(bytes);
    const contents =
      typeof text === 'string' ? readPack(text) : { problem: 'it is not Unicode text' };
    if ('problem' in contents)
      throw new UsageError(oneLine(`cannot read the pack ${file}: ${contents.problem}`), 1);
    for (const source of contents.lessons) {
      const { lesson } = source;
      const other = this.packed.get(lesson.id);
      // One of them may be a learner's easier copy.
      if (other !== undefined && !isDeepStrictEqual(other.source.lesson, lesson)) {
        const both = oneLine(`${other.file} and ${file}`);
        throw new UsageError(`${both} have different versions of "${lesson.id}": give only one`, 1);
      }
      this.packed.set(lesson.id, { file, source });
    }
    const { plan } = contents;
    if (plan && plan.revision > (this.plans.get(plan.id)?.revision ?? -1))
      this.plans.set(plan.id, plan);
  }

  /** Takes an unknown assignment from one of its results. It then serves the other results too. */
  addCarried(id: string, result: string): void {
    if (this.lesson(id) !== undefined) return;
    const contents = readPack(carriedPack(result, id) ?? '');
    this.lessons.set(id, 'lessons' in contents ? contents.lessons[0] : undefined);
  }

  lesson(id: string): LessonSource | undefined {
    // The id comes from a learner's file, and becomes part of a path.
    if (!this.lessons.has(id) && /^[\w-]+$/.test(id)) {
      const found = this.folders.map((folder) => readLesson(readerOf(folder), id).value);
      this.lessons.set(id, found.find(Boolean) ?? this.packed.get(id)?.source);
    }
    return this.lessons.get(id);
  }

  /** Returns an exam with a file's seed and paper, or undefined if it is unknown. Throws if it is invalid. */
  exam({ exam, seed, paper }: Pick<ExamFile, 'exam' | 'seed' | 'paper'>): Exam | undefined {
    let reason: string | undefined;
    for (const read of this.folders.map((folder) => readerOf(folder))) {
      const { value, problems } = readExam(read, exam, seed, { paper });
      if (value !== undefined) return value;
      if (problems[0] && read(examFile(exam))) reason ??= formatProblem(problems[0]);
    }
    if (reason !== undefined) throw new Error(reason);
    return undefined;
  }

  titleOf(id: string): string | undefined {
    const source = this.lesson(id);
    return source && moduleOf(source).words.en.title;
  }
}
