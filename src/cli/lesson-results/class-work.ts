/** A class's work in `lesson results`. The marker and the gradebook's rules are those of the page. */
import type { Roster } from '../../lesson/gradebook/table-learners.ts';
import {
  copiesOf,
  countedEntry,
  entryOf,
  groupByWork,
  rosterOfRecords,
  type WorkEntry,
  type WorkMark,
} from '../../lesson/gradebook/work-entries.ts';
import { problemOf, problemOfError } from '../../lesson/gradebook/work-problem.ts';
import {
  type HandedInFile,
  refusalOf,
  withoutWork,
  type HandIn,
} from '../../lesson/gradebook/hand-in.ts';
import { moduleOf, solutionsOf } from '../../lesson/page-parts.ts';
import { sanitize } from '../../lesson/results/result-row.ts';
import type { ClassFile } from '../../lib/import/class-files.ts';
import type { MarkedBy, Marker } from '../../worker/sessions/marker.ts';
import { contentOf } from './find-files.ts';
import type { Subjects } from './subjects.ts';

interface Marking {
  readonly by?: MarkedBy;
  outcome: WorkMark & { readonly isDone?: boolean };
}

export class ClassWork {
  readonly files: readonly HandedInFile[];
  readonly roster: Roster;
  /** The records of each piece of work. */
  readonly pieces: readonly (readonly HandIn[])[];
  private readonly marker: Marker;
  private readonly subjects: Subjects;
  private readonly texts: ReadonlyMap<string | undefined, string>;
  private readonly copies: ReadonlyMap<string, readonly string[]>;
  /** The records that are parts of a submission. Each is named `FILE#LESSON`. */
  private readonly submitted: ReadonlySet<HandIn>;
  private readonly markings = new Map<string | undefined, Marking>();

  constructor(files: readonly ClassFile<string>[], marker: Marker, subjects: Subjects) {
    this.marker = marker;
    this.subjects = subjects;
    this.files = files.map((file) => refusalOf(file) ?? this.read(file));
    const records = this.files.flatMap((file) => file.records);
    this.texts = new Map(this.files.flatMap(({ texts }) => [...texts]));
    this.submitted = new Set(this.files.flatMap((file) => (file.plan ? file.records : [])));
    this.roster = rosterOfRecords(records, []);
    this.copies = copiesOf(records, this.roster);
    this.pieces = groupByWork(records, this.roster);
    for (const { lesson, digest } of records)
      if (lesson && digest) subjects.addCarried(lesson, this.texts.get(digest) ?? '');
  }

  /** Returns a piece of work with the mark that is known so far. */
  entryOf(piece: readonly HandIn[]): WorkEntry {
    return countedEntry(piece.map((record) => this.entryOfRecord(record)));
  }

  /** Replays and reviews a piece of work. */
  verify(piece: readonly HandIn[]): WorkEntry {
    for (;;) {
      const entry = this.entryOf(piece);
      const marking = this.markings.get(entry.record.digest);
      if (entry.isDone || marking?.by === undefined) return entry;
      const text = this.texts.get(entry.record.digest) ?? '';
      const { mark, ...others } = this.marker.verify(entry.row.file, text, marking.by);
      const source = mark && this.subjects.lesson(entry.record.lesson ?? '');
      const solved = source && { module: moduleOf(source), solutions: solutionsOf(source) };
      const reviewed = mark &&
        solved && { ...mark, review: this.marker.reviewResult(text, mark, solved) };
      marking.outcome = {
        ...marking.outcome,
        ...others,
        ...(reviewed && { mark: reviewed }),
        isDone: true,
      };
    }
  }

  private read(file: ClassFile<string>): HandedInFile {
    try {
      return this.marker.read(file.path, contentOf(file));
    } catch (error) {
      return withoutWork(file, problemOfError(file.path, error));
    }
  }

  private entryOfRecord(record: HandIn): WorkEntry {
    const { id, sender, lesson = '', digest } = record;
    const file = this.submitted.has(record) && lesson ? `${sender.path}#${lesson}` : sender.path;
    const marking = digest === undefined ? undefined : this.markingOf(record, file);
    const title =
      marking?.by && 'exam' in marking.by
        ? marking.by.exam.title.en
        : this.subjects.titleOf(lesson);
    const entry = entryOf(record, marking?.outcome ?? {}, {
      title,
      copies: this.copies.get(id) ?? [],
    });
    return { ...entry, row: { ...entry.row, file } };
  }

  private markingOf(record: HandIn, file: string): Marking {
    const marking = this.markings.get(record.digest) ?? this.readClaim(record, file);
    // Without a lesson there is nothing to share, and the problem names its own file.
    if (marking.by !== undefined) this.markings.set(record.digest, marking);
    return marking;
  }

  private readClaim({ lesson = '', seed, digest }: HandIn, file: string): Marking {
    const text = this.texts.get(digest) ?? '';
    try {
      const by = seed === undefined ? this.byLesson(lesson) : this.byExam(text);
      if (by !== undefined) return { by, outcome: this.marker.readClaim(file, text, by) };
      const unknown = seed === undefined ? 'unknownLesson' : 'unknownExam';
      return { outcome: { problem: problemOf(unknown, file, sanitize(lesson)) } };
    } catch (error) {
      return { outcome: { problem: problemOfError(file, error) } };
    }
  }

  private byLesson(id: string): MarkedBy | undefined {
    const source = this.subjects.lesson(id);
    return source && { lesson: source.lesson };
  }

  private byExam(text: string): MarkedBy | undefined {
    const file = this.marker.readExam(text);
    const exam = file && !('error' in file) ? this.subjects.exam(file) : undefined;
    return exam && { exam };
  }
}
