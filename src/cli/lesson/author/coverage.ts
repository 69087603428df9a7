/** `lesson coverage`: what each lesson teaches, and which domains and bullets of the exams have a lesson. */
import { type LessonSource, readCourse } from '../../../lesson/read/index.ts';
import { examBullets, examOfBullet } from '../../../lesson/read/exam-bullets-data.ts';
import { exams } from '../../../lesson/read/syllabus.ts';
import { type FolderContents, readerOf } from '../folder.ts';
import { loadLesson } from './playthrough.ts';

const row = (...cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
const titles = (sources: readonly LessonSource[]): string =>
  sources.map(({ words }) => words.en.title).join(' · ');

/** Returns the coverage tables as Markdown. */
export function coverageOf(folder: string, contents: FolderContents): string {
  const all = inOrder(folder, contents).filter(
    ({ lesson }) => lesson.teaches ?? lesson.curriculum ?? lesson.bullets,
  );
  const lessons = all.map(({ lesson: { teaches = [], requires = [] }, words }) =>
    row(words.en.title, teaches.join(', '), titles(requires.map((id) => loadLesson(folder, id)))),
  );
  const domains = Object.entries(exams).flatMap(([exam, names]) =>
    names.map((domain) => {
      const touching = all.filter(({ lesson }) => lesson.curriculum?.[exam]?.includes(domain));
      return row(exam, domain, titles(touching) || '*none*');
    }),
  );
  const bullets = Object.entries(examBullets).map(([id, text]) => {
    const teaching = all.filter(({ lesson }) => lesson.bullets?.includes(id));
    return row(examOfBullet(id), id, text, titles(teaching) || '*none*');
  });
  return [
    '# What the lessons cover\n',
    'Printed by `npx kubarium lesson coverage`. A lesson touches a domain; it does not prepare for the exam.\n',
    ...[row('Lesson', 'Teaches', 'Builds on'), '|---|---|---|', ...lessons, ''],
    ...[row('Exam', 'Domain', 'Lessons'), '|---|---|---|', ...domains, ''],
    ...[row('Exam', 'Bullet', 'Subject', 'Lessons'), '|---|---|---|---|', ...bullets, ''],
  ].join('\n');
}

/** Returns the lessons in course order, followed by those that are in no course. */
function inOrder(folder: string, { courses, lessons }: FolderContents): LessonSource[] {
  const listed = courses.flatMap((id) => readCourse(readerOf(folder), id).value?.lessons ?? []);
  return [...new Set([...listed.map(({ id }) => id), ...lessons])].map((id) =>
    loadLesson(folder, id),
  );
}
