/** Proves a lesson by playing it, and says what does not come out as the lesson has it. */
import type { LessonSource } from '../read/index.ts';
import type { Findings } from './findings.ts';
import { checkMutants } from './gates/mutants.ts';
import { checkClicking, clickingWays } from './gates/own-task.ts';
import { checkPace } from './gates/pace.ts';
import { checkNarrative } from './gates/prose.ts';
import { checkCues, checkProven } from './gates/proven.ts';
import { checkClicks, checkRejects, offeredWays } from './gates/rejects.ts';
import { checkSandbox } from './gates/sandbox.ts';
import { checkSolutions } from './gates/solutions.ts';
import { noCache, type PlayCache } from './play-cache.ts';
import { mutantsOf } from './mutants.ts';
import { type Plays, rehearse } from './rehearse.ts';

/** How thoroughly. */
export interface CheckOptions {
  /** In how many clusters a solution is played twice, each with another chance. Every one is played once. */
  readonly seeds: number;
  /** Whether mutants are played, and all that needs them. */
  readonly hasMutants: boolean;
  /** Plays of earlier checks. Without it, everything is played. */
  readonly cache?: PlayCache;
  /** Whether the lesson is in a built-in course. */
  readonly isBuiltIn?: boolean;
}

export function playLesson(
  source: LessonSource,
  findings: Findings,
  { seeds, cache = noCache, ...options }: CheckOptions,
): void {
  if (source.lesson.kind === 'sandbox') return checkSandbox(source, findings);
  // Nobody can make a mistake in what plays itself.
  const hasMutants = options.hasMutants && source.lesson.kind !== 'demo';
  const mutants = hasMutants ? mutantsOf(source) : [];
  const ways = [
    ...offeredWays(source).values(),
    ...mutants.map(({ way }) => way),
    ...(options.isBuiltIn === true ? clickingWays(source) : []),
  ];
  // A broken cluster is a command or two: the lessons show better whether histories repeat.
  const least = hasMutants && source.lesson.kind !== 'challenge' ? 1 : 0;
  const plays = rehearse(source, ways, Math.max(seeds, least), cache);
  cache.save();
  checkPlays(source, plays, findings, hasMutants);
  if (options.isBuiltIn === true) checkClicking(source, plays, findings);
}

/** All gates that look at what was played. */
export function checkPlays(
  source: LessonSource,
  plays: Plays,
  findings: Findings,
  hasMutants: boolean,
): void {
  checkSolutions(source, plays, findings);
  checkRejects(source, plays, findings);
  checkClicks(source, plays, findings);
  checkNarrative(source, plays, findings);
  if (findings.found.length > 0) return;
  checkPace(source, plays, findings);
  checkCues(source, plays, findings);
  if (!hasMutants) return;
  const mutants = mutantsOf(source);
  checkMutants(source, mutants, plays, findings);
  checkProven(source, mutants, plays, findings);
}
