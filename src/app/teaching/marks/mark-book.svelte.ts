/** The open gradebook: its files with their marks, its table, and the teacher's decisions. */
import {
  buildTable,
  type Cell,
  copiesOf,
  countedEntry,
  entryOf,
  groupByWork,
  type ListedLearner,
  localDayOf,
  problemOf,
  rosterOfRecords,
  type WorkEntry,
} from '../../../worker/for-gradebook.ts';
import { type ExamEntry, sanitize } from '../../../worker/for-lessons.ts';
import type { LessonModule } from '../../../worker/protocol.ts';
import { books, findPlan } from './books.svelte.ts';
import {
  ownMarks,
  readText,
  type StoredFile,
  type StoredMark,
  stores,
  valuesIn,
  verifiedScoreOf,
} from './store.ts';
import { subjects } from './subjects.svelte.ts';

export interface MarkEntry extends WorkEntry {
  /** Its record, and the learner's duplicates of it. */
  readonly files: readonly StoredFile[];
  /** Its stored mark, unless that is from another release or version of the lesson. */
  readonly current: StoredMark | undefined;
  /** `new`: its mark is not read yet. `read`: the mark is only the file's claim. */
  readonly state: 'new' | 'read' | 'done';
  readonly module: LessonModule | undefined;
  /** Set instead of `module` for the file of an exam. */
  readonly exam: ExamEntry | undefined;
  /** Returns the work as a file of its own. Rejects if there is none. */
  readonly readText: () => Promise<string>;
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

  readonly #overrides = $derived(
    valuesIn(stores.overrides, this.id).toSorted((a, b) => a.changedAt - b.changedAt),
  );

  readonly roster = $derived(
    rosterOfRecords(
      this.files,
      this.#list,
      valuesIn(stores.owners, this.id),
      this.#overrides.map(({ learner }) => learner),
    ),
  );

  readonly #copies = $derived(copiesOf(this.files, this.roster));
  readonly #work = $derived(groupByWork(this.files, this.roster));

  /** One for each piece of a learner's work, and for each file without any. */
  readonly entries: readonly MarkEntry[] = $derived(
    this.#work.map((same) => countedEntry(same.map((file) => this.#entryOf(file, same)))),
  );

  readonly table = $derived(
    buildTable({
      plan: this.plan,
      roster: this.roster,
      files: this.entries,
      overrides: this.#overrides,
      titleOf: (lesson) => subjects.titleOf(lesson) ?? sanitize(lesson),
      dayOf: localDayOf,
      today: localDayOf(Date.now()),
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

  #entryOf(stored: StoredFile, files: readonly StoredFile[]): MarkEntry {
    const { id, sender, lesson, seed, digest = '' } = stored;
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
    const outcome =
      subject && !module && !exam
        ? { problem: problemOf(unknown, sender.path, sanitize(lesson ?? '')) }
        : (current ?? {});
    const title = subjects.titleOf(lesson ?? '');
    const entry = entryOf(stored, outcome, { title, copies: this.#copies.get(id) ?? [] });
    return {
      ...{ ...entry, files, current, module, exam },
      state: entry.isDone ? 'done' : current ? 'read' : 'new',
      earlierScore: saved && (current ? current.earlierScore : verifiedScoreOf(saved)),
      readText: () => readText(book, digest),
    };
  }
}

export const markBook = new MarkBook();
