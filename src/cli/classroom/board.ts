/** Computes what the teacher's board shows from the learners' reports. */
import { type BoardRow, type BoardState, classTimes } from '../../lib/classroom.ts';
import type { Learner } from './store.ts';

const maxLessons = 200;

export function rowOf({ id, stored, work }: Learner, now: number): BoardRow {
  const { name, seenAt, report } = stored;
  const silentMs = Math.max(0, now - seenAt);
  const waitedMs = report.waitedMs + (silentMs < classTimes.offline ? silentMs : 0);
  const { answers: _, ...shown } = report;
  const bestSolved = report.position ? work.solvedIn(report.position.lesson) : 0;
  const bestSteps = report.position && work.stepsIn(report.position.lesson);
  return { ...shown, id, name, waitedMs, silentMs, bestSolved, bestSteps, handedIn: work.handedIn };
}

/** @param asked the lesson whose predictions are counted. */
export function boardOf(
  learners: readonly Learner[],
  asked: string | undefined,
  now: number,
): Omit<BoardState, 'joinAddresses'> {
  const reports = learners.map(({ stored }) => stored.report);
  const answers = reports.flatMap((report) => report.answers);
  const present = new Map(answers.map(({ lesson }) => [lesson, 0]));
  for (const { position } of reports) {
    if (position) present.set(position.lesson, (present.get(position.lesson) ?? 0) + 1);
  }
  const lessons = [...present]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, maxLessons)
    .map(([id]) => id);
  const lesson = lessons.find((id) => id === asked) ?? lessons[0];

  const counts = new Map<
    string,
    { prediction: string; option: string; chosen: number; cameTrue: number }
  >();
  const countOf = (prediction: string, option: string) => {
    const key = `${prediction} ${option}`;
    const count = counts.get(key) ?? { prediction, option, chosen: 0, cameTrue: 0 };
    counts.set(key, count);
    return count;
  };
  for (const { prediction, option, outcome } of answers.filter((one) => one.lesson === lesson)) {
    countOf(prediction, option).chosen += 1;
    if (outcome !== undefined) countOf(prediction, outcome).cameTrue += 1;
  }
  const rows = learners.map((learner) => rowOf(learner, now));
  return { learners: rows, lessons, lesson, counts: [...counts.values()] };
}
