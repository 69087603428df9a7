/** The points that a session has earned in a graded assignment. */
import { isObject } from './json.ts';

export interface Grade {
  readonly points: number;
  readonly maxPoints: number;
  /** The goals and questions that earned them, as `STEP/ID`. */
  readonly earned: readonly string[];
}

export const gradeKey = (step: string, id: string): string => `${step}/${id}`;

const maxEarned = 5_000;

/** Returns a stored grade, or undefined if it is not valid. */
export function parseGrade(value: unknown): Grade | undefined {
  if (!isObject(value)) return undefined;
  const { points, maxPoints, earned } = value;
  const isCount = (each: unknown): each is number =>
    Number.isSafeInteger(each) && (each as number) >= 0;
  if (!isCount(points) || !isCount(maxPoints) || points > maxPoints) return undefined;
  if (!Array.isArray(earned) || earned.length > maxEarned) return undefined;
  const isKey = (each: unknown): each is string => typeof each === 'string' && each.length <= 1_000;
  return earned.every(isKey) ? { points, maxPoints, earned } : undefined;
}
