/** Remembers the values that a comparison has drawn, since a machine keeps no earlier version of a file. */
import type { Ms } from '../../../../kernel/index.ts';
import type { ComparedValue } from '../../../../lesson/subject/forms/compare.ts';
import type { ChangeLog } from '../../change-log.ts';
import type { Comparison } from '../../form.ts';

interface Sample {
  readonly at: Ms;
  readonly text: string;
  readonly isSecret: boolean;
}

export interface EarlierValue extends Omit<Sample, 'at'> {
  /** When the present value was first seen. */
  readonly changedAt: Ms;
}

const keptSamples = 8;
const logs = new WeakMap<ChangeLog, Map<string, readonly Sample[]>>();

/** Notes a value. Returns the first one of the step that differs from it. */
export function earlierValueOf(
  value: ComparedValue,
  { whole: { observer, now }, since }: Comparison,
  seen: Readonly<{ text: string | undefined; atStart: string | undefined; isSecret: boolean }>,
): EarlierValue | undefined {
  const { text, atStart, isSecret } = seen;
  const log = logs.get(observer.changeLog) ?? new Map<string, readonly Sample[]>();
  const key = JSON.stringify(value);
  const samples = (log.get(key) ?? []).filter(({ at }) => at >= since && at <= now);
  if (samples.length === 0 && atStart !== undefined)
    samples.push({ at: since, text: atStart, isSecret });
  if (text !== undefined && samples.at(-1)?.text !== text)
    samples.push({ at: now, text, isSecret });
  if (samples.length > keptSamples) samples.splice(1, 1);
  logs.set(observer.changeLog, log.set(key, samples));
  const earlier = samples.find((sample) => sample.text !== text);
  const changedAt = text === undefined ? now : (samples.at(-1)?.at ?? now);
  return earlier && { text: earlier.text, isSecret: earlier.isSecret || isSecret, changedAt };
}
