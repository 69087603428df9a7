/** The reasons why a handed-in file is not counted, or why its mark is not verified. */
import { maxHandedInMegabytes } from '../../lib/import/class-files.ts';
import type { SessionProblem } from '../../session/session-file.ts';

/** The message is in English, for the terminal and the CSV file. */
export type Problem = { readonly message: string } & (
  | { readonly is: 'refused'; readonly refusal: SessionProblem }
  | { readonly is: 'failed'; readonly detail: string }
  | { readonly is: PlainProblem }
);

export type PlainProblem = keyof typeof reasons;

const reasons = {
  notResult: () => ' is not a result',
  tooLarge: () => ` is too large: the limit is ${maxHandedInMegabytes} MB`,
  notUnpacked: () =>
    ' was not unpacked: its zip is damaged, has a password, or is too large; unpack it yourself',
  otherArchive: () => ' is an archive, but not a zip; unpack it yourself',
  unreadable: () => ' cannot be read',
  tooLong: () => ' was not verified: its replay has too many simulated events',
  noLesson: () => ' is a session without a lesson',
  noWork: () => ' is a submission without results',
  learnersPack: () =>
    ' is a course plan or a lesson pack among the learners’ files; if it is yours, add it by itself',
  unknownLesson: (id: string) => `: unknown lesson "${id}"; add its pack to the files`,
  unknownExam: (id: string) => `: unknown exam "${id}"`,
};

export const isPlainProblem = (value: unknown): value is PlainProblem =>
  typeof value === 'string' && Object.hasOwn(reasons, value);

export const problemOf = (is: PlainProblem, file: string, id = ''): Problem => ({
  is,
  message: file + reasons[is](id),
});

export const problemOfError = (file: string, error: unknown): Problem => ({
  is: 'failed',
  detail: String(error),
  message: `${file} cannot be replayed: ${String(error)}`,
});
