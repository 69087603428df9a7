/** Reads the lessons that get a page, grouped and ordered as in the catalogue. */
import { type Bilingual, byCourseOrder } from '../../lesson/course.ts';
import {
  type LessonSource,
  type ParseResult,
  readCourse,
  readLesson,
} from '../../lesson/read/index.ts';
import { UsageError } from '../command.ts';
import { LessonFolder } from '../lesson/folder.ts';
import { texts } from './texts.ts';

export interface Section {
  readonly id: string;
  readonly title: Bilingual;
  /** A course numbers its lessons, and continues with the next course. */
  readonly isCourse: boolean;
  readonly lessons: readonly LessonSource[];
}

const levelOf = ({ lesson }: LessonSource): number =>
  ['beginner', 'intermediate', 'advanced'].indexOf(lesson.difficulty ?? 'intermediate');

/** @param added the lessons of the site's packs. A built-in lesson hides one with the same id. */
export function readSections(root: string, added: readonly LessonSource[]): Section[] {
  const folder = new LessonFolder(root);
  function valueOf<Value>({ value, problems }: ParseResult<Value>): Value {
    if (value !== undefined) return value;
    throw new UsageError(problems.map((problem) => folder.describe(problem)).join('\n'), 1);
  }
  const read = ({ id }: { readonly id: string }) => valueOf(readLesson(folder.read, id));
  const courses = folder
    .ids('courses')
    .map((id) => valueOf(readCourse(folder.read, id)))
    .toSorted(byCourseOrder);
  const challenges = folder
    .ids('challenges')
    .map((id) => read({ id }))
    .toSorted((a, b) => levelOf(a) - levelOf(b) || a.lesson.minutes - b.lesson.minutes);
  const distinct = new Map(added.map((source) => [source.lesson.id, source]));
  const own = [...distinct.values()].filter(({ lesson }) => !folder.has(lesson.id));
  return [
    collection('added', own),
    ...courses.map(({ id, title, lessons }) => ({
      id,
      title,
      isCourse: true,
      lessons: lessons.map(read),
    })),
    collection('challenges', challenges),
    collection('demos', courses.flatMap(({ demos }) => demos).map(read)),
    collection('sandboxes', courses.flatMap(({ sandboxes }) => sandboxes).map(read)),
  ].filter(({ lessons }) => lessons.length > 0);
}

function collection(id: keyof typeof texts.en.sections, lessons: readonly LessonSource[]): Section {
  const title = { en: texts.en.sections[id], zh: texts.zh.sections[id] };
  return { id, title, isCourse: false, lessons };
}
