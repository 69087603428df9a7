/** The limits of a session. They are checked when one is read from a file, a link or a store. */
import { isTooDeep, maxDepth } from '../lib/depth.ts';
import type { Json } from '../lib/json.ts';
import type { SavedBranch, SessionFile, SessionProblem } from './session-file.ts';

/** At the highest speed, 1000×, ten years take 87 hours of playing without a pause. */
export const maxYears = 10;
const maxSessionMs = maxYears * 365 * 86_400_000;
/** The time at which playing ends. The rest is for inputs that are entered there. */
export const maxPlayedMs = maxSessionMs - 86_400_000;

const maxInputs = 100_000;
const maxBranches = 10_000;
/** Requests of real clients are inputs, and earlier releases accepted twice today's depth. */
const maxSessionDepth = 2 * maxDepth + 20;

const units = {
  years: 'years of simulated time',
  inputs: 'inputs',
  branches: 'branches',
  levels: 'levels of nesting',
  workers: 'workers in nodes-N; for a larger cluster, use fleet-N',
  fleet: 'workers in fleet-N',
};

export interface SessionLimit {
  readonly unit: keyof typeof units;
  readonly most: number;
}

export const exceededLimit = (most: number, unit: SessionLimit['unit']): SessionProblem => ({
  error: 'too-large',
  detail: `the limit is ${most} ${units[unit]}`,
  limit: { unit, most },
});

/** Refuses data that is too deep to copy or print. Check this before anything else. */
export const depthProblem = (value: unknown): SessionProblem | undefined =>
  isTooDeep(value as Json, maxSessionDepth) ? exceededLimit(maxSessionDepth, 'levels') : undefined;

/** Refuses a well-formed session that is too long or too large. */
export function sizeProblem(session: SessionFile): SessionProblem | undefined {
  const { branches = [], lesson, at = 0, openAt = 0 } = session;
  if (branches.length > maxBranches) return exceededLimit(maxBranches, 'branches');
  const histories = [{ ...session, moves: lesson?.moves ?? [] }, ...branches];
  if (histories.some(({ inputs }) => inputs.length > maxInputs))
    return exceededLimit(maxInputs, 'inputs');
  const times = [at, openAt, ...histories.flatMap(lastTimesOf)];
  const isTooLong = times.some((time) => Math.abs(time) > maxSessionMs);
  return isTooLong ? exceededLimit(maxYears, 'years') : undefined;
}

const lastTimesOf = ({
  until,
  inputs,
  moves,
  record: savedState,
}: Pick<SavedBranch, 'until' | 'inputs' | 'moves' | 'record'>): readonly number[] => [
  until,
  inputs.at(-1)?.at ?? 0,
  moves?.at(-1)?.at ?? 0,
  savedState?.mark.at ?? 0,
];
