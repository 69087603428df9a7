/** `lesson coverage`: the path, and the lessons for each exam bullet and each subject of the articles. */
import { byCourseOrder } from '../../../lesson/course.ts';
import { exams } from '../../../lesson/exams-data.ts';
import { readArticles } from '../../../lesson/read/articles.ts';
import { type LessonSource, readCourse } from '../../../lesson/read/index.ts';
import { type FolderContents, LessonFolder, readerOf } from '../folder.ts';
import { loadLesson } from './playthrough.ts';

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

const table = (columns: readonly string[], rows: readonly (readonly string[])[]): string =>
  [row(columns), `|${'---|'.repeat(columns.length)}`, ...rows.map(row)].join('\n');

const listOf = (ids: readonly string[]): string => ids.map((id) => `\`${id}\``).join(', ');

/** Returns the coverage tables as Markdown. */
export function coverageOf(folder: string, contents: FolderContents): string {
  const index = new LessonFolder(folder);
  const all = inOrder(folder, contents).filter(({ lesson }) => lesson.kind !== 'demo');
  const lessons = all
    .filter(({ lesson }) => lesson.teaches ?? lesson.curriculum ?? lesson.bullets)
    .map(({ lesson: { id, teaches = [], requires = [] }, words }) => [
      index.has(id)
        ? `[${listOf([id])}](${encodeURI(index.nameOf(index.locate(id)))})`
        : listOf([id]),
      words.en.title,
      teaches.join(', '),
      listOf(requires),
    ]);
  const parts = [
    '# What the lessons cover',
    'Printed by `npx kubarium lesson coverage`. The exam topics are unofficial summaries of the curricula.',
    '## Lessons',
    table(['Lesson', 'Title', 'Teaches', 'Builds on'], lessons),
    ...examTables(all),
    ...articleTable(folder),
  ];
  return `${parts.join('\n\n')}\n`;
}

function examTables(all: readonly LessonSource[]): string[] {
  const idsWhere = (isMatch: (lesson: LessonSource['lesson']) => boolean | undefined): string[] =>
    all.filter(({ lesson }) => isMatch(lesson)).map(({ lesson }) => lesson.id);
  return Object.entries(exams).flatMap(([exam, domains]) => {
    const bullets = domains.flatMap((domain) =>
      Object.entries(domain.bullets).map(([id, { en }]) => ({
        cells: [id, en],
        lessons: idsWhere((lesson) => lesson.bullets?.includes(id)),
      })),
    );
    const taught = bullets.filter(({ lessons }) => lessons.length > 0).length;
    return [
      `## ${exam}`,
      `${taught} of ${bullets.length} bullets have a lesson.`,
      table(
        ['Bullet', 'Subject', 'Lessons'],
        bullets.map(({ cells, lessons }) => [...cells, listOf(lessons) || '*none*']),
      ),
      table(
        ['Domain', 'Weight', 'Lessons'],
        domains.map(({ id, weight }) => [
          id,
          `${weight}%`,
          `${idsWhere((lesson) => lesson.curriculum?.[exam]?.includes(id)).length}`,
        ]),
      ),
    ];
  });
}

function articleTable(folder: string): string[] {
  const subjects = readArticles(readerOf(folder)).value ?? [];
  if (subjects.length === 0) return [];
  const rows = subjects.map(({ id, subject, lessons, missing = '' }) => [
    id,
    subject,
    listOf(lessons) || '*none*',
    missing,
  ]);
  return ['## The articles', table(['Row', 'Subject', 'Lessons', 'Not taught'], rows)];
}

/** Returns the lessons in course order, followed by those that are in no course. */
function inOrder(folder: string, { courses, lessons }: FolderContents): LessonSource[] {
  const listed = courses
    .flatMap((id) => readCourse(readerOf(folder), id).value ?? [])
    .toSorted(byCourseOrder)
    .flatMap((course) => course.lessons);
  return [...new Set([...listed.map(({ id }) => id), ...lessons])].map((id) =>
    loadLesson(folder, id),
  );
}
