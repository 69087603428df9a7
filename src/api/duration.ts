/**
 * Formats durations for people. All values are in milliseconds. The rules are those of apimachinery
 * pkg/util/duration/duration.go.
 */

const unitMs = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, y: 365 * 86_400_000 };
type Unit = keyof typeof unitMs;

/** The units of the ages below a limit. An age above all limits is in years. */
interface AgeFormat {
  readonly below: number;
  readonly units: readonly [Unit, Unit?];
}

const tableFormats: readonly AgeFormat[] = [
  { below: 2 * unitMs.m, units: ['s'] },
  { below: 10 * unitMs.m, units: ['m', 's'] },
  { below: 3 * unitMs.h, units: ['m'] },
  { below: 8 * unitMs.h, units: ['h', 'm'] },
  { below: 2 * unitMs.d, units: ['h'] },
  { below: 8 * unitMs.d, units: ['d', 'h'] },
  { below: 2 * unitMs.y, units: ['d'] },
  { below: 8 * unitMs.y, units: ['y', 'd'] },
];

const shortFormats: readonly AgeFormat[] = [
  { below: unitMs.m, units: ['s'] },
  { below: unitMs.h, units: ['m'] },
  { below: unitMs.d, units: ['h'] },
  { below: unitMs.y, units: ['d'] },
];

function formatAge(ms: number, formats: readonly AgeFormat[]): string {
  if (ms <= -2 * unitMs.s) return '<invalid>';
  const age = Math.max(ms, 0);
  const [large, small] = formats.find(({ below }) => age < below)?.units ?? (['y'] as const);
  const rest = small === undefined ? 0 : Math.floor((age % unitMs[large]) / unitMs[small]);
  return `${Math.floor(age / unitMs[large])}${large}${rest > 0 ? `${rest}${small}` : ''}`;
}

/**
 * Formats an age for tables: `45s`, `5m30s`, `3h`, `2d4h`, `400d`. A future time is `<invalid>`.
 */
export function humanDuration(ms: number): string {
  return formatAge(ms, tableFormats);
}

/** Formats an age with one unit only: `45s`, `5m`, `3h`, `2d`, `1y`. */
export function shortHumanDuration(ms: number): string {
  return formatAge(ms, shortFormats);
}
