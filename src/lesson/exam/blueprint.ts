/** An exam's blueprint: all that decides the paper of a seed. It also verifies a stored paper. */
import { exams } from '../exams-data.ts';
import type { ExamEntry, PaperVerdict, Question } from './exam.ts';
import type { Paper } from './paper.ts';
import { domainOf } from './score.ts';
import { shuffle } from './shuffle.ts';

export interface Blueprint extends Pick<ExamEntry, 'minutes' | 'pass'> {
  readonly tasks: readonly { readonly id: string; readonly points: number }[];
  readonly pools: readonly QuestionPool[];
}

/** The questions of one domain, and how many of them are drawn. */
export interface QuestionPool {
  readonly domain: string;
  readonly count: number;
  readonly ids: readonly string[];
}

/** Divides a bank into pools whose counts are in proportion to the domains' weights. */
export function poolsOf(
  { exam, questionCount }: ExamEntry,
  bank: readonly Question[],
): QuestionPool[] {
  if (questionCount === 0) return [];
  // Rounding the running total keeps the sum exact.
  let weights = 0;
  return exams[exam].map((domain) => {
    const before = Math.round((questionCount * weights) / 100);
    weights += domain.weight;
    return {
      domain: domain.id,
      count: Math.round((questionCount * weights) / 100) - before,
      ids: bank.filter(({ bullet }) => domainOf(exam, bullet) === domain).map(({ id }) => id),
    };
  });
}

/** Returns the ids of a seed's questions, in display order. Stored results depend on this draw. */
export function drawQuestions(pools: readonly QuestionPool[], seed: number): string[] {
  const drawn = pools.flatMap(({ ids, count }) => shuffle(ids, seed, (id) => id).slice(0, count));
  return shuffle(drawn, seed, (id) => `order/${id}`);
}

/** An exam as it is today, and as recorded releases had it. */
export interface ExamHistory {
  readonly entry: ExamEntry;
  /** All questions, also the retired ones. */
  readonly bank: readonly Question[];
  readonly current: Blueprint;
  readonly released: readonly (Blueprint & { readonly release: string })[];
}

/** Checks a paper that anyone may have edited. */
export function verifyPaper(paper: Paper, seed: number, history: ExamHistory): PaperVerdict {
  const tasks = paper.tasks.map(({ id }) => id);
  const isDrawnFrom = (pools: readonly QuestionPool[]): boolean =>
    paper.questions.length === questionCountOf(pools) &&
    drawQuestions(pools, seed).join() === paper.questions.join();
  const blueprints = [history.current, ...history.released].filter(
    ({ pass }) => pass === paper.pass,
  );
  const isKnown = blueprints.some(
    (each) => each.tasks.map(({ id }) => id).join() === tasks.join() && isDrawnFrom(each.pools),
  );
  if (isKnown) return 'confirmed';
  const isPossible =
    new Set(tasks).size === tasks.length &&
    (tasks.length === 0 || paper.questions.length === 0) &&
    blueprints.some((each) => pointsOf(each) <= pointsOf(paper)) &&
    isDrawnFrom(poolsOf(history.entry, smallestBank(paper, history)));
  return isPossible ? 'unconfirmed' : 'rejected';
}

/**
 * Returns the questions that any release with this paper must have had. A question's rank in the draw
 * depends on no other question, so a true paper is also the draw from these.
 */
function smallestBank({ questions }: Paper, { bank, released: [first] }: ExamHistory): Question[] {
  const original = new Set(first?.pools.flatMap(({ ids }) => ids));
  return bank.filter(
    ({ id, isRetired }) => questions.includes(id) || (original.has(id) && !isRetired),
  );
}

export const questionCountOf = (pools: readonly QuestionPool[]): number =>
  pools.reduce((sum, { count }) => sum + count, 0);

const pointsOf = ({ tasks }: Pick<Blueprint, 'tasks'>): number =>
  tasks.reduce((sum, { points }) => sum + points, 0);
