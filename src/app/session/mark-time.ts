/** When a mark was earned, by the learner's clock. */
import { isObject } from '../../lib/json.ts';

export interface MarkTime {
  /** Real ms since 1970. */
  readonly at: number;
  /** Otherwise the mark may be older: releases up to 1.2.0 stored only the time of the last input. */
  readonly isExact: boolean;
}

export const isMarkTime = (value: unknown): value is MarkTime =>
  isObject(value) &&
  typeof value['at'] === 'number' &&
  !Number.isNaN(new Date(value['at']).getTime()) &&
  typeof value['isExact'] === 'boolean';

/** Returns the time of a mark that was reached twice. */
export const earlierOf = (a: MarkTime, b: MarkTime): MarkTime =>
  b.at < a.at || (b.at === a.at && b.isExact) ? b : a;

/** Returns the time in a result's fields, which may come from anyone. */
export function markTimeIn(result: unknown): MarkTime | undefined {
  if (!isObject(result)) return undefined;
  const at = Date.parse(String(result['at']));
  return Number.isNaN(at) ? undefined : { at, isExact: result['isTimeExact'] === true };
}
