/** A gradebook: the marks of learners by tasks, on the page and in the terminal. */
import { groupFiles } from '../../lib/import/listing.ts';
import { latenessOf } from '../plan/lateness.ts';
import { type CoursePlan, isWorkOfTask, type PlanTask, type WorkName } from '../plan/plan.ts';
import { type ResultRow, statusOfRow } from '../results/result-row.ts';
import type { ListedLearner } from './learner.ts';
import type { Roster } from './table-learners.ts';

export interface Score {
  readonly points: number;
  readonly maxPoints: number;
}

/** One result that somebody handed in, alone or in a submission. */
export interface GradedFile {
  readonly id: string;
  readonly row: ResultRow;
  /** Set for an exam. */
  readonly seed?: number | undefined;
  /** Which of the learner's attempts at an exam it is, if a submission says so. */
  readonly attempt?: number | undefined;
  /** The score that an earlier replay gave. It replaces the file's claim while no replay confirms that. */
  readonly earlierScore?: Score | undefined;
}

/** A mark that the teacher gave by hand. It is scaled if the task's points change. */
export interface Override extends Score {
  readonly learner: ListedLearner;
  readonly column: string;
  /** Finds the column again after another plan was chosen. */
  readonly work: WorkName;
  readonly note: string;
}

export interface Column {
  readonly id: string;
  readonly title: string;
  readonly work: WorkName;
  /** The points of a full mark. */
  readonly points: number;
  /** Only a `required` task adds to the total. An `extra` one is no longer in the plan, or never was. */
  readonly kind: 'required' | 'optional' | 'extra';
  readonly task?: PlanTask | undefined;
  /** Its week, counted from 0. */
  readonly week?: number | undefined;
  readonly due?: string | undefined;
}

export interface Cell<File extends GradedFile = GradedFile> {
  readonly column: Column;
  /** Oldest first. */
  readonly files: readonly File[];
  /** The file whose mark counts, unless there is an override. */
  readonly counted: File | undefined;
  readonly override: Override | undefined;
  /** In the column's points. Undefined without a mark. */
  readonly points: number | undefined;
  /** `unmarked`: there are files, but none has a mark. `open`: there is none, and the task is optional or not due yet. */
  readonly state: 'verified' | 'unverified' | 'overridden' | 'unmarked' | 'missing' | 'open';
  readonly isLate: boolean;
  /** Whether the files cannot show if the mark was earned in time. */
  readonly isTimeUnknown: boolean;
  /** Whether another learner has the same history. */
  readonly isCopy: boolean;
}

export interface TableRow<File extends GradedFile = GradedFile> {
  readonly learner: ListedLearner;
  readonly isUnlisted: boolean;
  readonly hasFiles: boolean;
  /** The learner's files that name no task. */
  readonly unreadable: readonly File[];
  readonly cells: readonly Cell<File>[];
  readonly total: number;
}

export interface Table<File extends GradedFile = GradedFile> {
  readonly columns: readonly Column[];
  readonly rows: readonly TableRow<File>[];
  readonly maxTotal: number;
}

export interface TableInput<File extends GradedFile> {
  readonly plan: CoursePlan | undefined;
  readonly roster: Roster;
  readonly files: readonly File[];
  /** A later one replaces an earlier one of the same cell. */
  readonly overrides?: readonly Override[];
  /** Returns the title of a lesson or an exam. */
  readonly titleOf: (lesson: string) => string;
  /** Returns the day of a time in ISO 8601, in the class's time zone: `2027-03-14`. */
  readonly dayOf: (at: string) => string;
  readonly today: string;
}

const roundPoints = (points: number): number => Math.round(100 * points) / 100;

/** Returns points as they are shown in a column. Without a full mark, nothing can be scaled. */
function pointsIn(column: Column, score: Score | undefined): number | undefined {
  if (score === undefined) return undefined;
  const { points, maxPoints } = score;
  return roundPoints(column.points && maxPoints ? (column.points * points) / maxPoints : points);
}

/** Whether a replay gave a file's mark. Questions need none. */
export function isVerified({ row }: GradedFile): boolean {
  const status = statusOfRow(row);
  return status === 'verified' || status === 'contradicted' || row.exam?.certification === 'KCNA';
}

export function scoreOf(file: GradedFile): Score | undefined {
  const score = file.row.mark?.score ?? file.row.exam;
  const own = score && { points: score.points, maxPoints: score.maxPoints };
  return isVerified(file) ? own : (file.earlierScore ?? own);
}

/** Returns the part of the full mark that a file has, or -1 if it has no mark. */
export function shareOf(file: GradedFile): number {
  const score = scoreOf(file);
  return score === undefined ? -1 : score.points / (score.maxPoints || 1);
}

export function buildTable<File extends GradedFile>(input: TableInput<File>): Table<File> {
  const { roster, files, overrides = [], dayOf, today } = input;
  const columns = columnsOf(input);
  const ofLearner = groupFiles(files, ({ id }) => [roster.owners.get(id)]);
  const overridden = new Map(
    overrides.map((override) => [
      `${roster.rowOfMarked(override.learner)}\n${columnOfOverride(columns, override)?.id}`,
      override,
    ]),
  );
  const places = new Map(files.map((file) => [file, columnsWith(columns, workOf(file))]));
  const begun = new Set([...places.values()].flat());
  // Without a date, a task is due once somebody has handed it in.
  const isDue = (column: Column): boolean =>
    column.kind === 'required' && (column.due ? column.due < today : begun.has(column));
  const rows = roster.learners.map((learner): TableRow<File> => {
    const own = (ofLearner.get(learner.key) ?? []).toSorted(byTime);
    const ofColumn = groupFiles(own, (file) => places.get(file) ?? []);
    const cells = columns.map((column) => {
      const override = overridden.get(`${learner.key}\n${column.id}`);
      return cellOf(column, ofColumn.get(column) ?? [], override, { dayOf, isDue: isDue(column) });
    });
    return {
      learner,
      isUnlisted: roster.unlisted.has(learner.key),
      hasFiles: own.length > 0,
      unreadable: own.filter(({ row }) => !row.lesson),
      cells,
      total: totalOf(cells),
    };
  });
  const maxTotal = totalOf(columns.map((column) => ({ column, points: column.points })));
  return { columns, rows, maxTotal };
}

const totalOf = (cells: readonly Pick<Cell, 'column' | 'points'>[]): number =>
  roundPoints(
    cells.reduce(
      (sum, { column, points = 0 }) => sum + (column.kind === 'required' ? points : 0),
      0,
    ),
  );

const workOf = ({ row, seed }: GradedFile): WorkName => ({ lesson: row.lesson ?? '', seed });

/** A file without a time comes last. */
function byTime({ row: a }: GradedFile, { row: b }: GradedFile): number {
  const [first, second] = [a.at || '~', b.at || '~'];
  return first === second ? 0 : first < second ? -1 : 1;
}

/** A plan may set one lesson twice. Work that fits no task has a column for all its seeds. */
function columnsWith(columns: readonly Column[], work: WorkName): Column[] {
  const planned = columns.filter(({ task }) => task && isWorkOfTask(task, work));
  return planned.length > 0
    ? planned
    : columns.filter((column) => !column.task && column.work.lesson === work.lesson);
}

/** An assignment or an exam keeps its task's id when it is edited. Another plan uses that id for another task. */
function columnOfOverride(
  columns: readonly Column[],
  { column, work }: Override,
): Column | undefined {
  const fitting = columnsWith(columns, work);
  const isEdited = ({ id, task }: Column): boolean =>
    id === column &&
    (task?.kind === 'exam'
      ? task.exam === work.lesson
      : [task?.lesson, work.lesson].every((lesson) => lesson?.startsWith('assignment-')));
  return (
    fitting.find(({ id }) => id === column) ??
    fitting.find(({ task }) => task) ??
    columns.find(isEdited) ??
    fitting[0]
  );
}

/** Every task of the plan has a column, and so has all other work with a file or a mark by hand. */
function columnsOf({ plan, files, overrides = [], titleOf }: TableInput<GradedFile>): Column[] {
  const most = (scores: readonly (Score | undefined)[]): number =>
    scores.reduce((points, score) => Math.max(points, score?.maxPoints ?? 0), 0);
  const fullMark = (isOfColumn: (work: WorkName) => boolean): number =>
    most(files.filter((file) => isOfColumn(workOf(file))).map(scoreOf)) ||
    most(overrides.filter(({ work }) => isOfColumn(work)));
  const columnOf = (task: PlanTask, kind: Column['kind']): Column => {
    const work =
      task.kind === 'exam' ? { lesson: task.exam, seed: task.seed } : { lesson: task.lesson };
    const points = task.points || fullMark((each) => isWorkOfTask(task, each));
    return { id: task.id, title: titleOf(work.lesson), work, points, kind, task };
  };
  const current = (plan?.weeks ?? []).flatMap(({ tasks, due }, week) =>
    tasks
      .filter(({ kind }) => kind !== 'demo')
      .map((task) => ({ ...columnOf(task, task.points > 0 ? 'required' : 'optional'), week, due })),
  );
  const unplanned = [
    ...files.map(workOf).filter((work) => work.lesson && columnsWith(current, work).length === 0),
    ...overrides.flatMap((each) => (columnOfOverride(current, each) ? [] : each.work)),
  ];
  const retired = (plan?.retired ?? [])
    .filter((task) => unplanned.some((work) => isWorkOfTask(task, work)))
    .map((task) => columnOf(task, 'extra'));
  const others = unplanned.filter((work) => columnsWith(retired, work).length === 0);
  return [
    ...current,
    ...retired,
    ...[...new Set(others.map(({ lesson }) => lesson))].toSorted().map((lesson): Column => ({
      id: `work:${lesson}`,
      title: titleOf(lesson),
      work: { lesson },
      points: fullMark((work) => work.lesson === lesson),
      kind: plan ? 'extra' : 'required',
    })),
  ];
}

function cellOf<File extends GradedFile>(
  column: Column,
  files: readonly File[],
  override: Override | undefined,
  { dayOf, isDue }: { readonly dayOf: (at: string) => string; readonly isDue: boolean },
): Cell<File> {
  const { due } = column;
  const counted = countedFile(files);
  const withMark = files.filter((file) => counted && shareOf(file) >= shareOf(counted));
  const lateness = latenessOf(
    withMark.map(({ row }) => row),
    due,
    dayOf,
  );
  const stateOf = (): Cell['state'] => {
    if (override) return 'overridden';
    if (counted) return isVerified(counted) ? 'verified' : 'unverified';
    if (files.length > 0) return 'unmarked';
    return isDue ? 'missing' : 'open';
  };
  return {
    column,
    files,
    counted,
    override,
    points: pointsIn(column, override ?? (counted && scoreOf(counted))),
    state: stateOf(),
    isLate: lateness === 'late',
    isTimeUnknown: lateness === 'unknown',
    isCopy: files.some(({ row }) => (row.copies?.length ?? 0) > 1),
  };
}

/**
 * Returns the best result of a lesson; of equal ones a verified one, and then the oldest. Of an exam
 * it returns the first attempt, because the review after it shows the solutions.
 */
function countedFile<File extends GradedFile>(files: readonly File[]): File | undefined {
  const first = files.find(({ seed }) => seed !== undefined);
  return files
    .filter((file) => scoreOf(file) && (first === undefined || file.row.at === first.row.at))
    .toSorted(
      (a, b) => shareOf(b) - shareOf(a) || Number(isVerified(b)) - Number(isVerified(a)),
    )[0];
}
