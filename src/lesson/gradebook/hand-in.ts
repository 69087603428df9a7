/** A gradebook has one record for each result, and for each file without one. */
import { hexIdFrom } from '../../kernel/fnv.ts';
import type { ClassFile } from '../../lib/import/class-files.ts';
import type { Submission } from '../plan/submission.ts';
import type { TypedLines } from '../results/copied-sessions.ts';
import type { Sender } from './learner.ts';
import { nameInPath } from './match-learner.ts';
import { type Problem, problemOf } from './work-problem.ts';

export interface HandIn {
  readonly id: string;
  readonly sender: Sender;
  readonly lesson?: string | undefined;
  /** Set for an exam. */
  readonly seed?: number | undefined;
  readonly attempt?: number | undefined;
  readonly at?: string | undefined;
  /** The key of its text and its mark, which equal files share. Absent with a `problem`. */
  readonly digest?: string | undefined;
  /** See `workIdOf`. Release 1.2.0 stored none. */
  readonly workId?: string | undefined;
  readonly lines?: TypedLines | undefined;
  readonly problem?: Problem | undefined;
}

export interface HandedInFile {
  /** The plan that a submission names. */
  readonly plan?: Submission['plan'] | undefined;
  readonly records: readonly HandIn[];
  /** Each piece of work as a file of its own, by digest. */
  readonly texts: ReadonlyMap<string, string>;
}

type FoundFile = Omit<ClassFile<unknown>, 'source'>;

/** Whether a file is the teacher's pack or class list. A learner's pack could replace the lessons that mark everyone. */
export const isTeachersFile = ({ kind, path, depth }: FoundFile): boolean =>
  (kind === 'pack' || kind === 'list') && depth <= 1 && nameInPath(path) === undefined;

export const withoutWork = ({ path, size }: FoundFile, problem: Problem): HandedInFile => ({
  records: [{ id: hexIdFrom(`${path} ${size}`), sender: { path }, problem }],
  texts: new Map(),
});

/** Returns why a file has no work, if that is known without parsing it. */
export function refusalOf(file: FoundFile): HandedInFile | undefined {
  const reason = file.kind === 'pack' ? 'learnersPack' : file.problem;
  return reason && withoutWork(file, problemOf(reason, file.path));
}
