/** The open gradebook: its files with their marks, its table, and the teacher's decisions. */
import {
  buildTable,
  type Cell,
  type GradedFile,
  type ListedLearner,
  rosterOf,
} from '../../../worker/for-gradebook.ts';
import {
  CopyGroups,
  type ExamEntry,
  type ResultRow,
  sanitize,
  withFailedReplay,
} from '../../../worker/for-lessons.ts';
import type { LessonModule } from '../../../worker/protocol.ts';
import { books, findPlan } from './books.svelte.ts';
import { problemOf } from './problems.ts';
import {
  ownMarks,
  type Problem,
  readText,
  type StoredFile,
  type StoredMark,
  stores,
  valuesIn,
  verifiedScoreOf,
} from './store.ts';
import { subjects } from './subjects.svelte.ts';

export interface MarkEntry extends GradedFile {
  readonly stored: StoredFile;
  /** Its stored mark, unless that is from another release or version of the lesson. */
  readonly current: StoredMark | undefined;
  /** `new`: its mark is not read yet. `read`: the mark is only the file's claim. */
  readonly state: 'new' | 'read' | 'done';
  readonly module: LessonModule | undefined;
  /** Set instead of `module` for the file of an exam. */
  readonly exam: ExamEntry | undefined;
  readonly problem: Problem | undefined;
  /** Returns the work as a file of its own. Rejects if there is none. */
  readonly readText: () => Promise<string>;
}

const twoDigits = (number: number): string => String(number).padStart(2, '0');

/** The class is taken to be in the teacher's time zone. An invalid time has no day. */
function dayOf(at: string | number): string {
  const date = new Date(at);
  if (Number.isNaN(date.getTime())) return '';
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
}

class MarkBook {
  readonly id = $derived(books.open.id);
  readonly plan = $derived(findPlan(books.open.plan?.id));
  readonly #list = $derived(books.open.learners);

  /** By path. */
  readonly files = $derived(
    valuesIn(stores.files, this.id).toSorted((a, b) =>
      `${a.sender.path}\n${a.lesson}\n${a.at}` < `${b.sender.path}\n${b.lesson}\n${b.at}` ? -1 : 1,
    ),
  );

  readonly roster = $derived(
    rosterOf(
      this.files.map(({ id, sender, lesson }) => ({
        id,
        sender,
        isUnreadable: !lesson && !sender.name,
      })),
      this.#list,
      valuesIn(stores.owners, this.id),
    ),
  );

  readonly #groups = $derived.by(() => {
    const groups = new Map<string | undefined, CopyGroups<StoredFile>>();
    for (const file of this.files) {
      if (!groups.has(file.lesson)) groups.set(file.lesson, new CopyGroups());
      if (file.lines) groups.get(file.lesson)?.add(file, '', file.lines);
    }
    return groups;
  });

  /** The paths of each file's copies. A learner's later work continues their own history, and is none. */
  readonly #copies = $derived(
    new Map(
      this.files.flatMap((file) => {
        const group = this.#groups.get(file.lesson)?.groupOf(file) ?? [];
        const learners = new Set(group.map(({ id }) => this.roster.owners.get(id)));
        const paths = group.map(
          ({ id, sender }) =>
            [`${this.roster.owners.get(id)} ${sender.path}`, sender.path] as const,
        );
        return learners.size > 1 ? [[file.id, [...new Map(paths).values()]] as const] : [];
      }),
    ),
  );

  readonly entries: readonly MarkEntry[] = $derived(this.files.map((file) => this.#entryOf(file)));

  readonly table = $derived(
    buildTable({
      plan: this.plan,
      roster: this.roster,
      files: this.entries,
      overrides: valuesIn(stores.overrides, this.id).toSorted((a, b) => a.changedAt - b.changedAt),
      titleOf: (lesson) => subjects.titleOf(lesson) ?? sanitize(lesson),
      dayOf,
      today: dayOf(Date.now()),
    }),
  );

  /** Returns the name of a file's learner, as the class list has it. */
  nameOf({ id, row }: MarkEntry): string | undefined {
    const { learners, owners } = this.roster;
    return learners.find(({ key }) => key === owners.get(id))?.name ?? row.name;
  }

  /** Gives one file, or all files of a sender, to a learner. Undefined takes the decision back. */
  assign(of: string, learner: ListedLearner | undefined): void {
    const isUnlisted = !this.#list.some(({ key }) => key === learner?.key);
    void stores.owners.set([[`${this.id}/${of}`, learner && { of, learner, isUnlisted }]]);
  }

  /** Sets a mark by hand, in the column's points. Undefined restores the mark of the files. */
  override(
    learner: ListedLearner,
    { column, override }: Cell,
    mark: { readonly points: number; readonly note: string } | undefined,
  ): void {
    const [before] = stores.overrides.under(`${this.id}/`).find(([, it]) => it === override) ?? [];
    const cell = { learner, column: column.id, work: column.work, maxPoints: column.points };
    void stores.overrides.set([
      [
        before ?? `${this.id}/${column.id} ${learner.key}`,
        mark && { ...cell, ...mark, changedAt: Date.now() },
      ],
    ]);
  }

  #entryOf(stored: StoredFile): MarkEntry {
    const { id, sender, lesson, seed, attempt, at, digest = '' } = stored;
    const book = this.id;
    const subject = lesson && digest ? subjects.find(lesson, seed !== undefined) : undefined;
    const { module, exam } = subject ?? {};
    const saved = stores.marks.all.get(`${book}/${digest}`);
    const current =
      saved &&
      [saved, ownMarks.get(`${book}/${digest}`)].find(
        (each) => subject && each?.markedBy === subject.version,
      );
    const unknown = seed === undefined ? 'unknownLesson' : 'unknownExam';
    const problem =
      subject && !module && !exam
        ? problemOf(unknown, sender.path, sanitize(lesson ?? ''))
        : (stored.problem ?? current?.problem);
    const row: ResultRow = {
      ...{ file: sender.path, name: sender.name, at, copies: this.#copies.get(id) ?? [] },
      ...{ mark: current?.mark, exam: current?.exam },
      ...(lesson && { lesson, title: subjects.titleOf(lesson) }),
    };
    return {
      ...{ id, seed, attempt, stored, current, module, exam, problem },
      row: problem ? withFailedReplay(row, problem.message) : row,
      state: problem || current?.isDone ? 'done' : current ? 'read' : 'new',
      earlierScore: saved && (current ? current.earlierScore : verifiedScoreOf(saved)),
      readText: () => readText(book, digest),
    };
  }
}

export const markBook = new MarkBook();
