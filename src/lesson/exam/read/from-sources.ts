/** Reads exams and drills for the page, which has their files as texts. */
import { bytesOf } from '../../../kernel/bytes.ts';
import type { ReadFile } from '../../read/text.ts';
import type { Exam, Task, TaskName } from '../exam.ts';
import type { StoredPaper } from '../paper.ts';
import { readExam, type SourceFiles, valueOf } from './read-exam.ts';
import { readTask } from './read-task.ts';

export const readerOf =
  (files: SourceFiles): ReadFile =>
  (path) =>
    Object.hasOwn(files, path) ? bytesOf(files[path] ?? '') : undefined;

export const openExam = (
  files: SourceFiles,
  id: string,
  seed: number,
  stored?: StoredPaper,
): Exam => valueOf(readExam(readerOf(files), id, seed, stored));

export const openTasks = (files: SourceFiles, names: readonly TaskName[]): Task[] =>
  names.map((name) => valueOf(readTask(readerOf(files), name)).task);
