/** The sentences that explain a mark, in the terminal, the CSV file and on the page. */
import { currentRelease } from '../../lib/release.ts';
import { relaxedConditions } from '../exam/conditions.ts';
import {
  type MarkComparison,
  type MarkDifference,
  marksDiffer,
  markStatusOf,
} from './comparison.ts';

/** The English sentences, which the page and the command line share. */
export const englishMarkNotes = {
  notVerified: 'Not verified',
  unverified: 'Not verified: a replay cannot confirm this stored mark of an earlier release.',
  replayFailed: 'The replay did not finish, so this mark is only the claim of the file.',
  firstDifference: {
    fails: (command: string): string => `First difference: “${command}” worked then and fails now.`,
    succeeds: (command: string): string =>
      `First difference: “${command}” failed then and works now.`,
    unfinished: (command: string): string => `First difference: “${command}” does not finish now.`,
    output: (command: string): string =>
      `First difference: “${command}” prints something else now.`,
  },
  replayed: (stored: number, counted: number): string =>
    `Stored mark: ${stored}. Replayed mark: ${counted}.`,
  recounted: (stored: number, counted: number): string =>
    `Stored mark: ${stored}. Recounted mark: ${counted}.`,
  withGoals: (item: string, goals: string): string => `${item} (goals: ${goals})`,
  lostSteps: (steps: string): string => `The replay does not solve ${steps}.`,
  gainedSteps: (steps: string): string => `The replay also solves ${steps}.`,
  taskPoints: (task: string, stored: number, counted: number): string =>
    `Points for ${task}: ${stored} stored, ${counted} now.`,
  otherRelease: (stored: string, current: string): string =>
    `The file is from release ${stored}, and this is ${current}.`,
  sameHistory: 'The replayed history of the cluster matches the recorded one.',
  otherHistory: 'The replayed history of the cluster differs from the recorded one.',
  noHistory: 'The file has no record with which to compare the history.',
  changedLesson: (release: string): string =>
    `The file is from this release (${release}), so the file or the lesson was changed.`,
  changedExam: (release: string): string =>
    `The file is from this release (${release}), so the file or the exam was changed.`,
  savedInPast: 'It may also have been saved while the timeline showed an earlier moment.',
  unknownGoals: (items: string): string =>
    `This release lacks the edition of the goals of ${items}. Mark the file with a newer release or lesson pack.`,
  conflictingGoals: (items: string): string =>
    `The file names two different editions of the goals of ${items}.`,
  earlierGoals: (items: string): string => `Judged by the earlier goals of ${items}.`,
  unconfirmed:
    'Marked with the questions or tasks that the file lists. This release cannot confirm that list.',
  rejected:
    'The questions, tasks or pass mark in the file do not match this exam and seed. Marked with those of this release.',
  relaxed: (conditions: readonly string[]): string =>
    `Relaxed exam conditions: ${conditions.join(', ')}.`,
  relaxedNames: {
    vim: 'ordinary editor allowed',
    ssh: 'kubectl on the base host',
    sudo: 'logged in as root',
  },
  noConditions: 'This attempt is of an earlier edition, without exam conditions.',
  missingConditions: (tasks: string): string =>
    `The replay of ${tasks} lacks exam conditions that the file names.`,
  copies: (files: string): string => `These files have the same history: ${files}.`,
  duplicates: (files: string): string => `Not counted again: the same work in ${files}.`,
  sameSet: (count: number, code: string): string =>
    `All ${count} results of practice sets are of the same set, ${code}.`,
  mixedSets: (sets: string): string =>
    `The results are of different practice sets, so their points cannot be compared: ${sets}.`,
  otherSet: (count: number, all: number): string =>
    `Different sets: this one has only ${count} of the ${all} results.`,
};

export type MarkNoteWords = typeof englishMarkNotes;

export interface MarkNote {
  readonly text: string;
  readonly isWarning: boolean;
}

const maxListed = 10;

/** Joins the first names, and counts the others. */
export const shortList = (names: readonly string[]): string =>
  names.slice(0, maxListed).join(', ') +
  (names.length > maxListed ? ` (+${names.length - maxListed})` : '');

/** Says where a stored mark and this release's differ, why, and which goals were used. */
export function markNotes(
  comparison: MarkComparison,
  words: MarkNoteWords = englishMarkNotes,
): MarkNote[] {
  const { counted, stored = counted, isReplayed, paperVerdict = 'confirmed' } = comparison;
  const warnings = [
    ...(markStatusOf(comparison) === 'unverified' ? [words.unverified] : []),
    ...(marksDiffer(comparison)
      ? [words[isReplayed ? 'replayed' : 'recounted'](stored, counted)]
      : []),
    ...(paperVerdict === 'confirmed' ? [] : [words[paperVerdict]]),
    ...about(comparison.unknownGoals, words.unknownGoals),
    ...about(comparison.conflictingGoals, words.conflictingGoals),
    ...about(comparison.conditions?.contradictedBy ?? [], words.missingConditions),
  ];
  const details = [
    ...(comparison.hasReplayFailed ? [words.replayFailed] : []),
    ...describeDifferences(comparison, words),
    ...(warnings.length > 0 ? describeCause(comparison, words) : []),
    ...about(comparison.earlierGoals, words.earlierGoals),
    ...describeConditions(comparison, words),
  ];
  return [...warnings, ...details].map((text, i) => ({ text, isWarning: i < warnings.length }));
}

const about = (items: readonly string[], sentence: (list: string) => string): string[] =>
  items.length === 0 ? [] : [sentence(shortList(items))];

function describeConditions({ conditions }: MarkComparison, words: MarkNoteWords): string[] {
  if (conditions === undefined) return [];
  if (conditions.kept === undefined) return [words.noConditions];
  const names = relaxedConditions(conditions.kept).map((each) => words.relaxedNames[each]);
  return names.length === 0 ? [] : [words.relaxed(names)];
}

const isGain = ({ stored, counted }: MarkDifference): boolean => counted > stored;

function describeDifferences(
  { differences, paperVerdict, isGraded }: MarkComparison,
  words: MarkNoteWords,
): string[] {
  const nameOf = ({ id, goals }: MarkDifference): string =>
    goals.length === 0 ? id : words.withGoals(id, shortList(goals));
  if (paperVerdict !== undefined || isGraded)
    return differences.map((task) => words.taskPoints(nameOf(task), task.stored, task.counted));
  return [
    ...about(differences.filter((step) => !isGain(step)).map(nameOf), words.lostSteps),
    ...about(differences.filter(isGain).map(nameOf), words.gainedSteps),
  ];
}

function describeCause(comparison: MarkComparison, words: MarkNoteWords): string[] {
  const { release, differences, isReplayed, isHistorySame, paperVerdict, unknownGoals } =
    comparison;
  if (release === undefined) return [];
  const doesReplayDiffer = isReplayed && differences.length > 0;
  if (release !== currentRelease) {
    const { firstDifference: first } = comparison;
    const history =
      isHistorySame === undefined ? 'noHistory' : isHistorySame ? 'sameHistory' : 'otherHistory';
    return [
      words.otherRelease(release, currentRelease),
      ...(doesReplayDiffer
        ? [first ? words.firstDifference[first.what](first.command) : words[history]]
        : []),
    ];
  }
  // A teacher's own lesson gets new editions without a new release.
  if (unknownGoals.length > 0) return [];
  if (paperVerdict !== undefined) return [words.changedExam(release)];
  const hasOnlyGains = doesReplayDiffer && differences.every(isGain);
  return [words.changedLesson(release), ...(hasOnlyGains ? [words.savedInPast] : [])];
}
